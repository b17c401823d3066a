package io.tidemark.chaos.exactlyonce;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Application.Body;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the exact assertions of a {@link KillTest} see what the restarted application repeats. */
@Tag("slow")
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
class KillClaimsIT {
    private final Cluster cluster =
            Cluster.builder().topic("orders").topic("bills").start();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void findsTheBillThatComesAfterTheAssertionHasPassed(boolean commitsAutomatically) throws Exception {
        KillVerdict verdict = KillTest.on(cluster).verdict(application -> {
            order("order-0");
            KillTestIT.start(application, atLeastOnce(commitsAutomatically));
            assertThat(cluster.topic("bills")).eventually().hasValues("order-0");
        });

        assertThat(verdict.findings())
                .as(verdict.report())
                .singleElement()
                .asString()
                .contains("killed after PRODUCE 1");
    }

    @Test
    void assertionThatMoreInputOutdatesWaitsForTheRestartedApplication() throws Exception {
        KillVerdict verdict = KillTest.on(cluster).verdict(application -> {
            order("order-0");
            KillTestIT.start(application, atLeastOnce(false));
            assertThat(cluster.topic("bills")).eventually().hasRecords(1);
            order("order-1");
            assertThat(cluster.topic("bills")).eventually().containsValues("order-1");
        });

        assertThat(verdict.findings())
                .as(verdict.report())
                .singleElement()
                .asString()
                .contains("killed after PRODUCE 1");
    }

    @Test
    void correctApplicationPassesATestThatOutdatesItsOwnAssertions() throws Exception {
        KillVerdict verdict = KillTest.on(cluster).verdict(application -> {
            order("order-0");
            assertThat(cluster.topic("bills")).hasNoRecords();
            KillTestIT.start(application, KillTestIT::copyInTransactions);
            assertThat(cluster.topic("bills")).eventually().hasRecords(1);
            order("order-1");
            assertThat(cluster.topic("bills")).eventually().hasRecords(2);
        });

        assertThat(verdict.assertHolds().kills()).contains("killed after END_TXN 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void billThatIsRepeatedWithoutAKillFailsTheFirstRun(boolean awaitsTheRepeat) {
        assertThatThrownBy(() -> billTwice(() -> {
                    if (awaitsTheRepeat) {
                        awaitRepeat();
                    }
                }))
                .hasStackTraceContaining("an assertion has passed too early");
    }

    @Test
    void laterAssertionOrActionOfTheTestOutdatesAnAssertion() throws Exception {
        billTwice(() -> {
            awaitRepeat();
            assertThat(cluster.topic("bills")).containsValues("order-0");
        });
        billTwice(() -> order("order-1"));
        billTwice(() -> cluster.clock().advance(Duration.ofSeconds(1)));
    }

    /** Waits without an assertion, which would outdate the earlier one. */
    private void awaitRepeat() throws InterruptedException {
        while (cluster.topic("bills").readCommittedRecords().size() < 2) {
            Thread.sleep(5);
        }
    }

    /** Plays only the run without a kill. The application repeats its bill after the test has asserted that there is one. */
    private void billTwice(Executable restOfTest) throws Exception {
        CountDownLatch asserted = new CountDownLatch(1);
        KillVerdict verdict = KillTest.on(cluster)
                .timeLimit(Duration.ofNanos(1))
                .verdict(application -> {
                    order("order-0");
                    KillTestIT.start(application, started -> {
                        Consumer<String, String> consumer = started.consumer(Map.of("session.timeout.ms", "60000"));
                        Producer<String, String> producer = started.producer(Map.of());
                        while (!started.isOver()) {
                            for (ConsumerRecord<String, String> order : started.poll(consumer)) {
                                producer.send(started.processed(order)).get();
                                asserted.await();
                                producer.send(started.processed(order)).get();
                            }
                        }
                    });
                    assertThat(cluster.topic("bills")).eventually().hasValues("order-0");
                    asserted.countDown();
                    assertDoesNotThrow(restOfTest);
                });
        assertThat(verdict.findings()).isEmpty();
    }

    @Test
    void faultThatCouldNeverBeInjectedIsNoPass() throws Exception {
        KillVerdict verdict = KillTest.on(cluster)
                .client("billing")
                .faults(ClientFault.KILL, ClientFault.MOVE_LEADER)
                .verdict(application -> {
                    order("order-0");
                    KillTestIT.start(application, atLeastOnce(false));
                    assertThat(cluster.topic("bills")).eventually().containsValues("order-0");
                });

        assertThat(verdict.findings()).isEmpty();
        assertThatThrownBy(verdict::assertHolds)
                .hasMessageContainingAll("MOVE_LEADER was never injected", "2 replicas");
    }

    private void order(String value) throws Exception {
        cluster.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>("orders", value))
                .get();
    }

    private static Body atLeastOnce(boolean commitsAutomatically) {
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of(
                    "client.id",
                    "billing",
                    "session.timeout.ms",
                    "60000",
                    "enable.auto.commit",
                    Boolean.toString(commitsAutomatically)));
            Producer<String, String> producer = started.producer(Map.of("client.id", "billing"));
            while (!started.isOver()) {
                ConsumerRecords<String, String> orders = started.poll(consumer);
                for (ConsumerRecord<String, String> order : orders) {
                    producer.send(started.processed(order)).get();
                }
                if (!orders.isEmpty() && !commitsAutomatically) {
                    consumer.commitSync();
                }
            }
        };
    }
}
