package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.Conclusion;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests that neither a peer nor an open producer hides an instance whose consumer has ended or is stuck. */
@Tag("slow")
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
class EndedInstanceIT {
    private static final String TRIAL = "a failed PRODUCE to bills";

    /** The first of two kills hits both instances, and the second only one. */
    private static final int START_AFTER_LAST_KILL = 5;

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
            .records(60)
            .patience(Duration.ofSeconds(15));

    /** How an instance, until its restart, differs from a sound consumer, which ends at any error. */
    enum Form {
        SOUND,
        THROWS_AT_A_RECORD,
        RETURNS_AT_ITS_START,
        /** Catches an error, closes its consumer, and keeps its thread. */
        CLOSES_AND_WAITS,
        /** Polls on, and ignores the input that is sent after the kill of its peer. */
        STUCK_AFTER_A_KILL
    }

    private final AtomicInteger starts = new AtomicInteger();
    private volatile long inputAtKill = Long.MAX_VALUE;

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void endThatAPeerHidesIsReportedWithItsError() throws Exception {
        ExactlyOnceVerdict verdict = judge(test.onlyTrial(TRIAL), 2, Form.SOUND);

        assertThat(verdict.assertHolds().report())
                .containsPattern(
                        "instance \\d has ended after \\[.*bills.*], and was restarted.* Its error: .*UnknownServerException");
    }

    @Test
    @Tag("long")
    void closedConsumerOfALivingThreadHasEnded() throws Exception {
        ExactlyOnceVerdict verdict = judge(test.onlyTrial(TRIAL), 1, Form.CLOSES_AND_WAITS);

        assertThat(verdict.assertHolds().report()).contains("instance 0 has ended after", "and was restarted");
    }

    @Test
    void consumerThatEndsAtAFaultOfTheScriptIsRestarted() throws Exception {
        try (Chaos chaos = Chaos.on(cluster)) {
            test.kills(0).during(run -> {
                run.send(20).awaitBacklog(0);
                var failure =
                        chaos.requests().on("PRODUCE").topic("bills").once().answer(ErrorCode.UNKNOWN_SERVER_ERROR);
                run.send(20);
                failure.awaitTriggered(Duration.ofSeconds(30));
            });

            assertThat(judge(test, 1, Form.SOUND).assertHolds().report())
                    .contains(
                            "instance 0 has ended after a fault of the script, and was restarted",
                            "UnknownServerException");
        }
    }

    @Test
    void endBeforeTheFirstFaultFailsTheVerdict() throws Exception {
        ExactlyOnceVerdict verdict = judge(test.onlyTrial(TRIAL), 2, Form.THROWS_AT_A_RECORD);

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(failureOf(verdict)).contains("instance 1 has ended before the first fault", "no price list");
    }

    @Test
    @Tag("long")
    void instanceThatNeverReadsFailsTheVerdict() throws Exception {
        ExactlyOnceVerdict verdict = judge(test.onlyTrial(TRIAL), 2, Form.RETURNS_AT_ITS_START);

        assertThat(failureOf(verdict)).contains("instance 1 has ended before the first fault");
    }

    @Test
    @Tag("long")
    void peerThatTakesNoNewInputAfterTheLastTrialDoesNotHold() throws Exception {
        ExactlyOnceVerdict verdict = judge(test.kills(2).only(ClientFault.KILL), 2, Form.STUCK_AFTER_A_KILL);

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.questions())
                .extracting(OpenQuestion::difference)
                .singleElement()
                .asString()
                .startsWith("a restart after a kill");
    }

    private static String failureOf(ExactlyOnceVerdict verdict) {
        return catchThrowableOfType(AssertionError.class, verdict::assertHolds)
                .getMessage()
                .replaceAll("\\s+", " ");
    }

    private ExactlyOnceVerdict judge(ExactlyOnce chosen, int instances, Form form) throws Exception {
        return chosen.pipeline(
                        instances,
                        instance -> Pipeline.of(() -> {
                            int start = starts.incrementAndGet();
                            if (start == START_AFTER_LAST_KILL) {
                                inputAtKill = sizeOfInput();
                            }
                            boolean isOdd = form == Form.STUCK_AFTER_A_KILL
                                    ? start < START_AFTER_LAST_KILL
                                    : start == instances;
                            return new Billing(instance, isOdd ? form : Form.SOUND);
                        }))
                .verdict();
    }

    private long sizeOfInput() {
        return cluster.topic("orders").partitions().stream()
                .mapToLong(one -> one.highWatermark())
                .sum();
    }

    /** Its producer stays open when its consumer has ended. */
    private final class Billing implements AutoCloseable {
        private final Form form;
        private final KafkaProducer<String, String> producer;
        private final Thread thread;
        private volatile boolean isClosed;

        Billing(Pipeline.Instance instance, Form form) {
            this.form = form;
            this.producer = new KafkaProducer<>(
                    new HashMap<>(instance.clientConfig()), new StringSerializer(), new StringSerializer());
            this.thread = new Thread(() -> run(instance), "billing");
            thread.start();
        }

        private void run(Pipeline.Instance instance) {
            if (form == Form.RETURNS_AT_ITS_START) {
                return;
            }
            Map<String, Object> config = new HashMap<>(instance.clientConfig());
            config.putAll(Map.of(
                    "group.id", "billing",
                    "enable.auto.commit", "false",
                    "auto.offset.reset", "earliest",
                    "heartbeat.interval.ms", "200"));
            try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                while (!isClosed) {
                    var orders = consumer.poll(Duration.ofMillis(100));
                    if (!orders.isEmpty() && !(form == Form.STUCK_AFTER_A_KILL && sizeOfInput() > inputAtKill)) {
                        orders.forEach(this::bill);
                        consumer.commitSync();
                    }
                }
            } catch (IllegalStateException e) {
                if (form != Form.CLOSES_AND_WAITS) {
                    throw e;
                }
                WrongPipelines.awaitTrue(() -> isClosed);
            }
        }

        private void bill(ConsumerRecord<String, String> order) {
            if (form == Form.THROWS_AT_A_RECORD) {
                throw new IllegalStateException("no price list");
            }
            try {
                producer.send(new ProducerRecord<>("bills", order.key(), order.value()))
                        .get();
            } catch (ExecutionException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void close() throws InterruptedException {
            isClosed = true;
            thread.join();
            producer.close(Duration.ZERO);
        }
    }
}
