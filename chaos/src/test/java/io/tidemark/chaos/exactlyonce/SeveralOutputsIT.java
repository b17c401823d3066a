package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.chaos.Conclusion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each output is checked by its own promise. */
@Tag("slow")
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
class SeveralOutputsIT extends Bookshop {
    private static final String KILL = "a kill after PRODUCE to bills";
    private static final long RETRY_BACKOFF_MS = 20;

    private final Handler bookingAndSending = (order, database, producer) -> {
        run(database, BOOK, order.value());
        send(producer, "bills", order);
    };

    @Test
    void topicBesideASinkMayRepeatWithoutTransactions() throws Exception {
        test.toSink(this::ledger).to("bills").onlyTrial(KILL);

        assertThat(verdict(bookingAndSending).assertHolds().report()).contains("repeats and order in bills");
    }

    @Test
    void ownPromiseOfTheTopicForbidsThat() throws Exception {
        test.expect(ExpectedOutput.inSink("ledger", this::ledger))
                .expect(ExpectedOutput.inTopic("bills"))
                .onlyTrial(KILL);

        assertThat(verdict(bookingAndSending).report())
                .contains("DUPLICATED", "bills-0 offset", "in one Kafka transaction")
                .doesNotContain("of ledger\n");
    }

    @Test
    void ownPromiseOfTheTopicMayAllowIt() throws Exception {
        test.expect(ExpectedOutput.inSink("ledger", this::ledger))
                .expect(ExpectedOutput.inTopic("bills").atLeastOnce());
        test.onlyTrial(KILL);

        assertThat(verdict(bookingAndSending).assertHolds().report()).doesNotContain("in addition to a sink");
    }

    @Test
    void topicBesideASinkThatGetsOnlySomeRecordsIsListedAsNotChecked() throws Exception {
        Handler filtering = (order, database, producer) -> {
            run(database, BOOK, order.value());
            if (order.value().endsWith("0")) {
                send(producer, "bills", order);
            }
        };
        test.toSink(this::ledger).kills(1).withoutDisturbances();

        assertThat(test.to("bills")
                        .allowing("writes to the topic bills")
                        .pipeline(1, handling(filtering))
                        .verdict()
                        .assertHolds()
                        .report())
                .contains("bills: the test names this topic in addition to a sink");
        assertThat(test.to("")
                        .expect(ExpectedOutput.inTopic("bills").atLeastOnce().times(number -> number % 10 == 0 ? 1 : 0))
                        .verdict()
                        .assertHolds()
                        .report())
                .doesNotContain("in addition to a sink");
    }

    @ParameterizedTest
    @CsvSource({"true, HOLDS", "false, SHOWN_NOTHING"})
    void relayOutsideOfTheTestMustDependOnTheWritesOfTheApplication(boolean isRelayed, Conclusion expected)
            throws Exception {
        cluster.createTopic("outbox", settings -> {});
        Producer<String, String> beside = cluster.clients().producer(String.class, String.class);
        Application relay = new Application(
                new Pipeline.Instance(
                        0,
                        cluster.bootstrapServers(),
                        isRelayed ? "outbox" : "orders",
                        "bills",
                        "relay",
                        cluster.clientConfig()),
                started -> {
                    var consumer = started.consumer(Map.of());
                    while (!started.isOver()) {
                        for (var order : started.poll(consumer)) {
                            send(beside, "bills", order);
                        }
                    }
                });
        relay.start();
        try {
            test.to("bills").atLeastOnce().kills(1).withoutDisturbances().allowing("writes to the topic outbox");

            ExactlyOnceVerdict verdict = verdict((order, database, producer) -> send(producer, "outbox", order));

            assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(expected);
        } finally {
            relay.stop();
        }
    }

    @Test
    void viewThatIsRebuiltFromTheLogNeedsNoWrite() throws Exception {
        KillTest.on(cluster)
                .verdict(application -> {
                    cluster.clients()
                            .producer(String.class, String.class)
                            .send(new ProducerRecord<>("orders", "1"))
                            .get();
                    KillTestIT.start(application, started -> {
                        var consumer = started.consumer(Map.of("session.timeout.ms", "60000"));
                        consumer.unsubscribe();
                        consumer.assign(List.of(new TopicPartition("orders", 0)));
                        consumer.seekToBeginning(consumer.assignment());
                        while (!started.isOver()) {
                            if (!started.poll(consumer).isEmpty()) {
                                consumer.commitSync();
                            }
                        }
                    });
                    cluster.group("billing").awaitCommitted("orders", 0, 1, Duration.ofMinutes(1));
                })
                .assertHolds();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void trialThatARestartHasOverlappedIsRepeated(boolean polls) throws Exception {
        Application.Trap pause = new Application.Trap();
        test.to("bills")
                .onlyTrial("a failed PRODUCE to bills")
                .atLeastOnce()
                .inAnyOrder()
                .patience(SHORT_PATIENCE);
        test.pipeline(
                1,
                instance -> new Application(instance, started -> {
                    var consumer = started.consumer(Map.of("session.timeout.ms", "60000"));
                    Producer<String, String> producer = started.producer(Map.of());
                    while (!started.isOver()) {
                        for (var order : started.poll(consumer)) {
                            // It drops the record. The first time, it also commits nothing more, so a restart brings
                            // the record back. Meanwhile it polls, or repeats a request as a client does that retries.
                            if (catchThrowable(() -> send(producer, "bills", order)) != null && pause.isFirst()) {
                                while (!started.isOver()) {
                                    if (polls) {
                                        started.poll(consumer);
                                    } else {
                                        consumer.committed(consumer.assignment());
                                        Thread.sleep(RETRY_BACKOFF_MS);
                                    }
                                }
                            }
                        }
                        consumer.commitSync();
                    }
                }));

        assertThat(test.verdict().report()).contains("repeated because of a restart", "LOST (1)");
    }
}
