package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.schedule.BackgroundFaults;
import io.tidemark.chaos.schedule.FaultType;
import io.tidemark.chaos.schedule.Schedule;
import io.tidemark.errors.ClusterException;
import io.tidemark.evidence.Evidence;
import io.tidemark.state.NodeState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Plays faults behind tests and classes. */
class BackgroundFaultsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    @KafkaCluster(seed = 42, brokers = 3, topics = @Topic(name = "orders"))
    void aProducerSurvivesRandomFaults(Cluster cluster, Chaos chaos, Producer<String, String> producer)
            throws Exception {
        BackgroundFaults faults = BackgroundFaults.random(chaos); // or play(chaos, schedule)
        int sent = 0;
        do {
            producer.send(new ProducerRecord<>("orders", "order-" + sent++)).get();
        } while (faults.count() < 2);
        faults.close(); // heals; optional, because the end of the test does it too
        assertThat(cluster.topic("orders").committedRecords()).hasSize(sent);

        Schedule printed = Schedule.parse(faults.toString().split("\n", 2)[1]);
        assertThat(printed).isEqualTo(faults.schedule());
        // With this seed, the second round waits in vain for a commit. It is printed, but not counted.
        assertThat(printed.steps().get(2).faultType()).isEqualTo(FaultType.KILL_BEFORE_COMMIT);
        assertThat(faults.count()).isLessThan(printed.steps().size() / 2);
        assertThat(printed.toString()).startsWith("at 0 ms").endsWith("heal\n");
        assertThat(printed.steps()).allMatch(step -> step.isMaybe() || step.faultType() == FaultType.HEAL);
    }

    @Test
    void theThreadEndsWithItsChaosAndWithItsCluster() {
        Thread second;
        try (Cluster cluster = Cluster.builder().start()) {
            Thread first;
            try (Chaos chaos = Chaos.on(cluster)) {
                first = killInBackground(chaos);
                chaos.heal();
                assertThat(cluster.broker(1).state()).isEqualTo(NodeState.KILLED);
            }
            assertThat(first.isAlive()).isFalse();
            assertThat(cluster.broker(1).state()).isEqualTo(NodeState.RUNNING);
            second = killInBackground(Chaos.on(cluster));
        }
        assertThat(second.isAlive()).isFalse();
    }

    private static Thread killInBackground(Chaos chaos) {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        BackgroundFaults.play(chaos, Schedule.parse("at 0 ms kill 1\nwhen never heal"), Map.of("never", () -> {
            thread.complete(Thread.currentThread());
            return false;
        }));
        return thread.orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Test
    @KafkaCluster
    void aScheduleThatCannotBePlayedIsNoResult(Cluster cluster, Chaos chaos) {
        assertThatThrownBy(() -> BackgroundFaults.random(chaos)).hasMessageContaining("at least 3 brokers");
        assertThatThrownBy(() -> BackgroundFaults.play(chaos, Schedule.parse("at 9 ms kill 7")))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> BackgroundFaults.play(chaos, Schedule.parse("at 0 ms addBroker 1")))
                .hasMessageContaining("Entry [at 0 ms addBroker 1] failed");

        BackgroundFaults faults = BackgroundFaults.play(
                chaos, Schedule.parse("at 0 ms kill 1\nwhen broken heal"), Map.of("broken", () -> {
                    throw new AssertionError("in the condition");
                }));

        await("the heal").atMost(PATIENCE).until(() -> cluster.broker(1).state() == NodeState.RUNNING);
        assertThatThrownBy(faults::count).isInstanceOf(ClusterException.class);
        assertThatThrownBy(faults::close)
                .isInstanceOf(ClusterException.class)
                .hasMessageContainingAll("says nothing about the application", "in the condition");
        assertThat(Evidence.of(cluster, "test", null).findings()).contains("no mistake of the application");
    }

    @Test
    void aFailureHasTheScheduleAndATestWithoutAFaultFails() {
        InnerRun run = InnerRun.withEvidenceIn(Path.of("off"), Failing.class, TooQuick.class);

        assertThat(run.in(Failing.class).failure()).hasMessage("of the test").hasStackTraceContaining("at 0 ms kill 1");
        assertThat(run.in(TooQuick.class).failure()).hasStackTraceContaining("ended before any fault");
    }

    @Test
    @KafkaCluster
    void aStepThatNeverCameFailsTheTestUnlessItIsOptional(Chaos chaos) {
        BackgroundFaults late =
                BackgroundFaults.play(chaos, Schedule.parse("at 0 ms skew 1 5ms\nat 3600000 ms kill 1"));
        assertThatThrownBy(late::close).hasMessageContaining("ended before the entry [at 3600000 ms kill 1]");

        BackgroundFaults.play(
                        chaos, Schedule.parse("at 0 ms skew 1 5ms\nat 3600000 ms maybe kill 1\nat 3600001 ms heal"))
                .close();
    }

    @KafkaCluster
    static class Failing {
        @Test
        void fails(Chaos chaos) {
            BackgroundFaults.play(chaos, Schedule.parse("at 0 ms kill 1")).close();
            throw new AssertionError("of the test");
        }
    }

    @KafkaCluster
    static class TooQuick {
        @Test
        void ends(Chaos chaos) {
            BackgroundFaults.play(chaos, Schedule.parse("at 0 ms maybe loseAnswer PRODUCE 1\nat 3600000 ms kill 1"));
        }
    }

    @Test
    void theFaultsOfAClassTakeTurnsWithTheCleanUpOfItsTests() {
        InnerRun.of(WholeClass.class).passed(3);
    }

    @KafkaCluster(brokers = 2)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class WholeClass {
        private BackgroundFaults faults;

        @BeforeAll
        void play(Chaos chaos) {
            faults = BackgroundFaults.play(
                    chaos,
                    Schedule.parse(IntStream.range(0, 2_000)
                            .mapToObj(i -> "at " + i * 20 + (i % 2 == 0 ? " ms maybe kill 2" : " ms restart 2"))
                            .collect(Collectors.joining("\n"))));
        }

        @RepeatedTest(3)
        void meetsAFault() {
            long before = faults.count();
            await("the next fault")
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(PATIENCE)
                    .until(() -> faults.count() > before);
        }

        @AfterEach
        void cleanUp(Cluster cluster) {
            cluster.heal();
            cluster.reset();
        }
    }
}
