package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Application.Body;
import io.tidemark.chaos.exactlyonce.Application.Trap;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests that a verdict without a script finds mistakes that only one kind of fault reveals, and names that fault. */
@Tag("slow")
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
class DefaultVerdictIT {
    private final Cluster cluster = Cluster.builder()
            .brokers(3)
            .config("group.min.session.timeout.ms", "500")
            .topic("orders", topic -> topic.partitions(2))
            .topic("bills")
            .start();
    private final ExactlyOnce test =
            ExactlyOnce.on(cluster).from("orders").to("bills").group("billing");

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void holdsAfterEveryKindOfFault() throws Exception {
        int leader = cluster.partition("bills", 0).leader();

        ExactlyOnceVerdict verdict =
                verdict(2, RightPipelines.plainTransactionalLoop()).assertHolds();

        assertThat(verdict.report())
                .contains(
                        "killed after send to bills, before Kafka commit",
                        "killed after offsets of the transaction",
                        "killed after Kafka commit",
                        "killed while send to bills was delayed",
                        "lost the answer to Kafka commit",
                        "had to abort",
                        "aborted by the coordinator",
                        "leave and join",
                        "too late to commit, when another instance had taken over",
                        "saw the leaders change for")
                .contains("had to wait for", "was shut down cleanly", "lost the leader of bills-0")
                .doesNotContain("did not come to this step", "did not repeat this step", "suspected");
        assertThat(cluster.partition("bills", 0).leaderEpoch()).isPositive();
        assertThat(cluster.partition("bills", 0).leader()).isEqualTo(leader);
    }

    @Test
    void applicationThatEndsAtAnErrorIsRestarted() throws Exception {
        test.kills(1).pipeline(1, instance -> {
            Trap start = new Trap();
            return new Application(instance, started -> {
                if (!start.isFirst()) {
                    throw new AssertionError("The thread ends after its first error");
                }
                RightPipelines.plainTransactionalLoop().live(started);
            });
        });

        assertThat(test.verdict().assertHolds().report())
                .contains(
                        "then restarted",
                        "not tried",
                        "takes over: needs 2 instances",
                        "a kill after PRODUCE to bills, a kill after TXN_OFFSET_COMMIT, a kill during a slow PRODUCE to bills:"
                                + " left out because the test has set kills(1)");
    }

    @Test
    void applicationThatReplacesItsConsumerWithoutLeavingGoesOnWithoutARestart() throws Exception {
        AtomicInteger consumers = new AtomicInteger();
        test.kills(1);

        ExactlyOnceVerdict verdict = verdict(1, started -> {
            // A static member does not leave its group when it is closed.
            String name = "billing-" + consumers.incrementAndGet();
            Consumer<String, String> consumer = started.consumer(
                    Map.of("client.id", name, "group.instance.id", name, "session.timeout.ms", "600000"));
            Producer<String, String> producer = started.transactional();
            while (!started.isOver()) {
                WrongPipelines.copy(started, consumer, producer, records -> {});
            }
        });

        assertThat(verdict.assertHolds().report()).contains("had to abort").doesNotContain("then restarted");
    }

    @Test
    void applicationThatIsSlowToCreateItsNextConsumerIsNotRestarted() throws Exception {
        test.only(ClientFault.ABORTED_TRANSACTION);

        ExactlyOnceVerdict verdict = verdict(1, started -> {
            Consumer<String, String> consumer =
                    started.consumer(Map.of("partition.assignment.strategy", SlowToCreate.class.getName()));
            Producer<String, String> producer = started.transactional();
            while (!started.isOver()) {
                WrongPipelines.copy(started, consumer, producer, records -> {});
            }
        });

        assertThat(verdict.assertHolds().report()).contains("had to abort").doesNotContain("then restarted");
    }

    /** Makes the constructor of a consumer as slow as on a busy machine. */
    public static final class SlowToCreate extends RangeAssignor {
        public SlowToCreate() throws InterruptedException {
            Thread.sleep(1_000);
        }
    }

    @Tag("long")
    @Test
    void instancesThatCannotReplaceEachOtherHold() throws Exception {
        // The first instance leaves for the rebalance, and only it does the work.
        test.kills(1).patience(Duration.ofSeconds(30));

        ExactlyOnceVerdict verdict = verdict(2, started -> {
            if (started.instance().number() == 0) {
                RightPipelines.plainTransactionalLoop().live(started);
            }
            WrongPipelines.awaitTrue(started::isOver);
        });

        assertThat(verdict.assertHolds().report())
                .contains("no other instance had taken over", "did not come to this step again");
    }

    @Test
    void outputInATopicThatTheApplicationCreatesIsRead() throws Exception {
        test.to("letters").kills(1).withoutDisturbances().patience(Duration.ofSeconds(20));

        test.pipeline(1, instance -> {
            if (!cluster.topics().contains("letters")) {
                cluster.createTopic("letters", topic -> topic.partitions(4));
            }
            return new Application(instance, RightPipelines.plainTransactionalLoop());
        });

        test.verdict().assertHolds();
        assertThat(cluster.partition("letters", 3).readCommittedRecords()).isNotEmpty();
    }

    /**
     * A race in kafka-clients 4.4.0 can make the producer repeat TxnOffsetCommit for ever after the abort. The application
     * then times out, and gets the dropped records back with its next clients.
     */
    @Test
    void abortWithoutSeekingBackLoses() throws Exception {
        // Longer than the test's timeout: later records of the same keys show the loss.
        test.patience(Duration.ofHours(1));

        ExactlyOnceVerdict verdict = verdict(1, started -> {
            Consumer<String, String> consumer = started.consumer(Map.of());
            Producer<String, String> producer = started.transactional();
            while (!started.isOver()) {
                try {
                    WrongPipelines.copy(started, consumer, producer, records -> {});
                } catch (KafkaException e) {
                    producer.abortTransaction();
                }
            }
        });

        if (verdict.questions().isEmpty()) {
            assertFinds(Kind.LOST, "had to abort", verdict);
        } else {
            assertThat(verdict.questions())
                    .extracting(OpenQuestion::difference)
                    .contains("a stuck producer after an aborted transaction at PRODUCE to bills");
        }
    }

    @Test
    void outputOutsideOfTheTransactionGetsTheFirstKill() throws Exception {
        ExactlyOnceVerdict verdict = verdict(1, WrongPipelines.writesOutsideOfTheTransaction());

        assertFinds(Kind.DUPLICATED, "killed after send to bills", verdict);
        assertThat(verdict.kills()).isOne();
        assertThat(verdict.report()).contains("send to bills is outside of any Kafka transaction");
    }

    @Test
    void periodicCommitThatOvertakesASendLoses() throws Exception {
        // It also ignores the results of its sends, which another fault may reveal first.
        test.atLeastOnce().only(ClientFault.KILL);

        assertFinds(Kind.LOST, "killed", verdict(1, started -> {
            Consumer<String, String> consumer =
                    started.consumer(Map.of("enable.auto.commit", "true", "auto.commit.interval.ms", "2000"));
            Producer<String, String> producer = started.producer(Map.of());
            while (!started.isOver()) {
                started.poll(consumer).forEach(order -> producer.send(started.processed(order)));
            }
        }));
    }

    @Test
    void outputThatComesSecondsAfterTheCommitIsAwaited() throws Exception {
        RightPipelines.Sink inbox = new RightPipelines.Sink();
        AtomicReference<Collection<String>> booked = new AtomicReference<>(List.of());
        ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();
        try {
            worker.scheduleWithFixedDelay(() -> booked.set(inbox.rows()), 4, 4, TimeUnit.SECONDS);
            test.toSink(booked::get).records(20).kills(0);

            assertThat(verdict(1, RightPipelines.atLeastOnceInto(inbox)).findings())
                    .isEmpty();
        } finally {
            worker.shutdownNow();
        }
    }

    private ExactlyOnceVerdict verdict(int instances, Body body) throws Exception {
        return test.stopAtFirstFinding()
                .pipeline(instances, instance -> new Application(instance, body))
                .verdict();
    }

    private static void assertFinds(Kind kind, String cause, ExactlyOnceVerdict verdict) {
        assertThat(verdict.kinds()).as(verdict.report()).containsExactly(kind);
        assertThat(verdict.findings().get(0).evidence())
                .as(verdict.report())
                .anyMatch(line -> line.startsWith("appeared after") && line.contains(cause));
    }
}
