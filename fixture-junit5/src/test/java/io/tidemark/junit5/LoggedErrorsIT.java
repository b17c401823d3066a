package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.Cluster;
import io.tidemark.assertions.TidemarkAssertions;
import io.tidemark.evidence.Evidence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.opentest4j.AssertionFailedError;
import org.slf4j.LoggerFactory;

/** Tests which logged errors a failure quotes, and how much Tidemark adds to it. */
@Isolated("an older thread is heard only while one cluster is in use")
class LoggedErrorsIT {
    @TempDir
    private Path folder;

    private static void failInAThread(String message) throws InterruptedException {
        Thread listener = new Thread(() -> LoggerFactory.getLogger("com.example.Billing")
                .error("Cannot bill", new KafkaException("Listener failed", new IllegalStateException(message))));
        listener.start();
        listener.join();
    }

    private static String evidenceOf(Throwable failure) {
        return failure.getSuppressed()[0].getMessage();
    }

    @Test
    void eachOfTheTestsThatRunAtOnceGetsOnlyItsOwnError() {
        InnerRun run = InnerRun.inParallel(3, AtOnce.class);

        run.ended(0, 3, 0);
        assertThat(run.failures())
                .allSatisfy(failure -> assertThat(evidenceOf(failure))
                        .containsOnlyOnce("IllegalStateException")
                        .contains("The application has failed: java.lang.IllegalStateException: "
                                + failure.getMessage().replaceFirst(".*\n", "")));
    }

    @KafkaCluster
    static class AtOnce {
        private static final CyclicBarrier ALL = new CyclicBarrier(3);

        @Test
        void first(TestInfo test) throws Exception {
            failBesideTheOthers(test);
        }

        @Test
        void onTheSameCluster(TestInfo test) throws Exception {
            failBesideTheOthers(test);
        }

        @Test
        @KafkaCluster
        void onItsOwnCluster(TestInfo test) throws Exception {
            failBesideTheOthers(test);
        }

        private static void failBesideTheOthers(TestInfo test) throws Exception {
            ALL.await(1, TimeUnit.MINUTES);
            failInAThread(test.getDisplayName());
            ALL.await(1, TimeUnit.MINUTES);
            throw new AssertionError(test.getDisplayName());
        }
    }

    @Test
    void theErrorOfAnEarlierTestIsNoCauseAndThenFourLinesAreAdded() {
        Throwable failure = InnerRun.withEvidenceIn(folder, InTurn.class).failure();

        assertThat(evidenceOf(failure).lines())
                .hasSize(4)
                .first()
                .asString()
                .contains("nothing in it explains the failure");
    }

    @KafkaCluster
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class InTurn {
        @Test
        void earlier() throws InterruptedException {
            failInAThread("on purpose");
        }

        @Test
        void later(Cluster cluster) {
            assertEquals(2, cluster.brokers().size());
        }
    }

    @Test
    void aPoolThatIsOlderThanTheClusterIsQuotedOnlyRightAfterARecord() throws Exception {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        try {
            pool.submit(() -> {}).get();
            try (Cluster cluster = Cluster.builder().topic("orders").start()) {
                pool.submit(() -> LoggerFactory.getLogger("shop")
                                .error("Of another test", new KafkaException("no paper")))
                        .get();
                cluster.clients()
                        .producer(String.class, String.class)
                        .send(new ProducerRecord<>("orders", "order-1"))
                        .get();
                Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class);
                consumer.subscribe(List.of("orders"));
                assertThat(consumer.poll(Duration.ofMinutes(1))).hasSize(1);
                pool.submit(() -> LoggerFactory.getLogger("shop").error("no price"))
                        .get();

                assertThat(Evidence.of(cluster, "test", new AssertionError("no bill"))
                                .findings())
                        .contains("was sent order-1 from orders-0: no price")
                        .doesNotContain("no paper");
            }
        } finally {
            pool.shutdown();
        }
    }

    @Test
    void aCauseThatTheAssertionTellsIsNotRepeated() {
        assertThat(InnerRun.withEvidenceIn(folder, Hidden.class).failure().getMessage())
                .containsOnlyOnce("aborted");
    }

    static class Hidden {
        @Test
        @KafkaCluster(topics = @Topic(name = "orders"))
        void fails(Cluster cluster) throws Exception {
            var producer = cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "ann", "order-1")).get();
            producer.abortTransaction();

            TidemarkAssertions.assertThat(cluster.topic("orders"))
                    .readCommitted()
                    .hasValues("order-1");
        }
    }

    @Test
    void theCauseIsInTheMessageUnlessThatIsTurnedOff() {
        assertThat(InnerRun.with("tidemark.evidence.message", "false", Failing.class)
                        .failure())
                .hasMessage("expected: <2> but was: <1>");

        assertThat(InnerRun.withEvidenceIn(folder, Failing.class).failure())
                .isExactlyInstanceOf(AssertionFailedError.class)
                .hasMessageStartingWith(
                        "The application has failed: java.lang.IllegalStateException: no such customer, in ")
                .hasMessageEndingWith("expected: <2> but was: <1>")
                .hasStackTraceContaining("Failing.fails")
                .satisfies(copy -> assertThat(
                                ((AssertionFailedError) copy).getExpected().getValue())
                        .isEqualTo(2))
                .satisfies(copy -> assertThat(evidenceOf(copy)).contains("no such customer"));
    }

    @KafkaCluster
    static class Failing {
        @Test
        void fails(Cluster cluster) throws InterruptedException {
            failInAThread("no such customer");
            assertEquals(2, cluster.brokers().size());
        }
    }
}
