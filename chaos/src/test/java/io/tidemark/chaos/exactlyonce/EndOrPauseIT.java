package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests that a verdict tells the end of an instance from a back-off, from a dead loop, and from the end of a batch job. */
@Tag("long")
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
class EndOrPauseIT {
    private static final Logger LOG = LoggerFactory.getLogger("billing");
    private static final String TRIAL = "a failed PRODUCE to bills";
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final Cluster cluster = Cluster.builder()
            .topic("orders", topic -> topic.partitions(2))
            .topic("bills")
            .start();
    private final ExactlyOnce test = ExactlyOnce.on(cluster)
            .from("orders")
            .to("bills")
            .group("billing")
            .atLeastOnce()
            .withoutAbortedInput()
            .onlyTrial(TRIAL)
            .records(60)
            .patience(PATIENCE);
    private ThreadFactory threads = Thread.ofPlatform().factory();

    /** The task of an instance. Its executor swallows what it throws. */
    private interface Task {
        void run(Billing billing) throws Exception;
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loopThatReusesItsClosedProducerAfterABackOffIsAskedAbout(boolean isVirtual) throws Exception {
        threads = isVirtual ? Thread.ofVirtual().factory() : threads;

        ExactlyOnceVerdict verdict = judge(1, billing -> {
            var out = billing.producer();
            do {
                try (var in = billing.consumer(Map.of());
                        out) {
                    billing.bill(in, out);
                } catch (ExecutionException | RuntimeException e) {
                    LOG.error("Billing has failed", e);
                }
            } while (billing.isOpenAfter(Duration.ofSeconds(2)));
        });

        assertAsks(verdict, "a restart after " + TRIAL);
        assertThat(textOf(verdict)).contains("after producer has been closed").doesNotContain("has ended");
    }

    @Test
    void soundPeerDoesNotHideAWedgedLoop() throws Exception {
        Application.Trap firstError = new Application.Trap();

        ExactlyOnceVerdict verdict = judge(2, billing -> {
            var out = billing.producer();
            do {
                try (var in = billing.consumer(Map.of())) {
                    billing.bill(in, out);
                } catch (ExecutionException e) {
                    if (firstError.isFirst()) {
                        out.close();
                    }
                } catch (RuntimeException e) {
                    LOG.error("Billing has failed", e);
                }
            } while (billing.isOpenAfter(Duration.ofSeconds(2)));
        });

        assertAsks(verdict, "a restart after " + TRIAL);
    }

    @Test
    void threadThatSubmitsAWedgedLoopAgainIsAskedAbout() throws Exception {
        ExactlyOnceVerdict verdict = judge(1, billing -> {
            var out = billing.producer();
            try (var loops = Executors.newSingleThreadExecutor()) {
                do {
                    try {
                        loops.submit(() -> billing.billAndClose(out)).get();
                    } catch (ExecutionException e) {
                        LOG.error("Billing has failed", e);
                    }
                } while (billing.isOpenAfter(Duration.ofSeconds(2)));
            }
        });

        assertAsks(verdict, "a restart after " + TRIAL);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void backOffWithClosedClientsIsNotCutShort(int instances) throws Exception {
        test.patience(Duration.ofSeconds(30));

        ExactlyOnceVerdict verdict = judge(instances, backingOff(Duration.ofSeconds(12)));

        assertThat(verdict.assertHolds().report()).doesNotContain("restarted", "has ended");
    }

    @Test
    void consumerOfALivingThreadHasEndedOnlyAfterThePatience() throws Exception {
        ExactlyOnceVerdict verdict = judge(1, backingOff(Duration.ofHours(1)));

        assertThat(verdict.assertHolds().report().replaceAll("\\s+", " "))
                .contains("instance 0 has ended after", "It was still alive, but its consumer stayed closed");
    }

    private static Task backingOff(Duration pause) {
        return billing -> {
            do {
                try {
                    billing.billAndClose(billing.producer());
                } catch (ExecutionException | RuntimeException e) {
                    LOG.error("Billing has failed", e);
                }
            } while (billing.isOpenAfter(pause));
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void deadLoopWithAnOpenConsumerIsAskedAbout(int instances) throws Exception {
        ExactlyOnceVerdict verdict =
                judge(instances, billing -> billing.bill(billing.consumer(Map.of()), billing.producer()));

        assertAsks(verdict, "a restart after " + TRIAL);
    }

    @Test
    void deadLoopWhosePartitionsAPeerHasTakenIsAskedAbout() throws Exception {
        ExactlyOnceVerdict verdict = judge(
                2,
                billing -> billing.bill(billing.consumer(Map.of("max.poll.interval.ms", "3000")), billing.producer()));

        assertAsks(verdict, "a restart of an instance that no longer polls");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void loggedCrashAfterACommitIsNoEndOfAJob(int instances) throws Exception {
        ExactlyOnceVerdict verdict = judge(instances, billing -> {
            try {
                crashAfterACommit(billing, instances - 1);
            } catch (NullPointerException e) {
                LOG.error("Billing has failed", e);
            }
        });

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(textOf(verdict))
                .contains("instance " + (instances - 1) + " has ended before the first fault", "no metrics");
    }

    @Test
    void silentCrashAfterACommitIsNoEndOfAJobIfAPeerRunsOn() throws Exception {
        ExactlyOnceVerdict verdict = judge(2, billing -> crashAfterACommit(billing, 1));

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(textOf(verdict)).contains("instance 1 has ended before the first fault");
    }

    private static void crashAfterACommit(Billing billing, int instance) throws Exception {
        try (var in = billing.consumer(Map.of());
                var out = billing.producer()) {
            billing.bill(in, out, () -> billing.instance.number() == instance);
            if (billing.isOpenAfter(Duration.ZERO)) {
                throw new NullPointerException("no metrics");
            }
        }
    }

    @Test
    void jobsThatEndWhenTheyHaveCaughtUpHold() throws Exception {
        ExactlyOnceVerdict verdict = judge(2, billing -> {
            try (var in = billing.consumer(Map.of());
                    var out = billing.producer()) {
                billing.bill(
                        in,
                        out,
                        () -> in.assignment().stream()
                                .allMatch(partition -> in.currentLag(partition).orElse(1) == 0));
            }
        });

        verdict.assertHolds();
    }

    private static void assertAsks(ExactlyOnceVerdict verdict, String difference) {
        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.questions()).extracting(OpenQuestion::difference).containsExactly(difference);
    }

    private static String textOf(ExactlyOnceVerdict verdict) {
        return verdict.report().replaceAll("\\s+", " ");
    }

    private ExactlyOnceVerdict judge(int instances, Task task) throws Exception {
        return test.pipeline(instances, instance -> Pipeline.of(() -> new Billing(instance, task, threads)))
                .verdict();
    }

    /** Runs a task, and closes at its own end the clients that the task has left open. */
    private static final class Billing implements AutoCloseable {
        private final Pipeline.Instance instance;
        private final CountDownLatch closed = new CountDownLatch(1);
        private final ConcurrentLinkedQueue<AutoCloseable> clients = new ConcurrentLinkedQueue<>();
        private final ExecutorService executor;

        Billing(Pipeline.Instance instance, Task task, ThreadFactory threads) {
            this.instance = instance;
            this.executor = Executors.newSingleThreadExecutor(threads);
            Future<?> _ = executor.submit(() -> {
                task.run(this);
                return "";
            });
        }

        Consumer<String, String> consumer(Map<String, String> settings) {
            Map<String, Object> config = new HashMap<>(instance.clientConfig());
            config.putAll(Map.of(
                    "group.id", "billing",
                    "enable.auto.commit", "false",
                    "auto.offset.reset", "earliest",
                    "heartbeat.interval.ms", "200"));
            config.putAll(settings);
            var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            clients.add(consumer);
            consumer.subscribe(List.of("orders"));
            return consumer;
        }

        Producer<String, String> producer() {
            var producer = new KafkaProducer<>(
                    new HashMap<>(instance.clientConfig()), new StringSerializer(), new StringSerializer());
            clients.add(producer);
            return producer;
        }

        String billAndClose(Producer<String, String> out) throws ExecutionException, InterruptedException {
            try (var in = consumer(Map.of());
                    out) {
                bill(in, out);
                return "";
            }
        }

        void bill(Consumer<String, String> in, Producer<String, String> out)
                throws ExecutionException, InterruptedException {
            bill(in, out, () -> false);
        }

        /** @param isDone is asked after each poll, from the first commit on */
        void bill(Consumer<String, String> in, Producer<String, String> out, BooleanSupplier isDone)
                throws ExecutionException, InterruptedException {
            boolean hasCommitted = false;
            while (closed.getCount() > 0 && !(hasCommitted && isDone.getAsBoolean())) {
                var orders = in.poll(Duration.ofMillis(100));
                for (var order : orders) {
                    out.send(new ProducerRecord<>("bills", order.key(), order.value()))
                            .get();
                }
                if (!orders.isEmpty()) {
                    in.commitSync();
                    hasCommitted = true;
                }
            }
        }

        boolean isOpenAfter(Duration pause) throws InterruptedException {
            return !closed.await(pause.toMillis(), TimeUnit.MILLISECONDS);
        }

        @Override
        public void close() throws Exception {
            closed.countDown();
            executor.close();
            for (AutoCloseable client : clients) {
                client.close();
            }
        }
    }
}
