package io.tidemark.chaos.exactlyonce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a mistake in the test is named before any fault, and is not called a loss. */
@Tag("slow")
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class FirstRecordsIT extends Bookshop {
    /** Longer than the timeout of the tests. */
    private static final Duration NEVER = Duration.ofHours(1);

    @Test
    void rowsWithoutALeadingNumberAreQuoted() {
        test.toSink(this::ledger).patience(SHORT_PATIENCE);

        assertThatThrownBy(() -> verdict((order, database, producer) -> run(database, BOOK, "ord-" + order.value())))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("One is [ord-0]", "toSink(rows, row -> number)")
                .hasMessageNotContaining("LOST");
    }

    @Test
    void outputThatListsSeveralInputsIsRecognized() {
        List<String> invoice = new ArrayList<>();
        test.to("bills").patience(SHORT_PATIENCE);

        assertThatThrownBy(() -> verdict((order, database, producer) -> {
                    invoice.add(order.value());
                    if (invoice.size() == 4) {
                        producer.send(new ProducerRecord<>("bills", String.join(" ", invoice)))
                                .get();
                        invoice.clear();
                    }
                }))
                .hasMessageContainingAll("[0 1 2 3]", ".numbers(");
    }

    @Test
    void keysInAnotherFormatAreQuoted() {
        test.to("bills").patience(SHORT_PATIENCE).finalValues(orders -> Map.of("total", orders.size()));

        assertThatThrownBy(() -> verdict((order, database, producer) -> send(producer, "bills", order)))
                .hasMessageContainingAll("[total]", "One of its keys is [key-");
    }

    @Test
    void countsThatAreNoTextNeedADeserializer() {
        AtomicLong count = new AtomicLong();
        test.to("bills").patience(SHORT_PATIENCE).finalValues(orders -> Map.of("total", orders.size()));

        assertThatThrownBy(() -> verdict((order, database, producer) -> producer.send(
                                new ProducerRecord<>("bills", "total", "\0\0\0" + (char) count.incrementAndGet()))
                        .get()))
                .hasMessageContaining("finalValues(expected, keys, values)");
    }

    @Test
    void errorThatTheApplicationLogsIsQuoted() {
        Logger log = Logger.getLogger("billing");
        log.setFilter(line -> line.getMessage().contains("order 0"));
        test.to("bills").patience(SHORT_PATIENCE);

        assertThatThrownBy(() -> verdict((order, database, producer) -> log.log(
                        Level.WARNING,
                        "Skipping order " + order.value(),
                        new IllegalArgumentException("no JSON: " + order.value()))))
                .hasMessageContainingAll(
                        "does not accept the input",
                        "no JSON: 0, in FirstRecordsIT.",
                        "the value [0]",
                        "inputRecord(...)")
                .hasCauseInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void applicationThatDropsAllInputInSilenceGetsNoVerdict() {
        test.to("bills").patience(SHORT_PATIENCE);

        assertThatThrownBy(() -> verdict((order, database, producer) -> {}))
                .hasMessageContainingAll("has committed offsets past them", "Its log may say why");
    }

    @Test
    void deadLettersAreNoAcceptance() {
        cluster.createTopic("orders.DLT", settings -> {});
        test.to("bills").patience(NEVER);

        assertThatThrownBy(() -> verdict((order, database, producer) -> {
                    var letter = new ProducerRecord<>("orders.DLT", order.key(), order.value());
                    letter.headers().add("kafka_dlt-exception-message", "Unexpected token".getBytes(UTF_8));
                    producer.send(letter).get();
                }))
                .hasMessageContainingAll("dead letter topic", "Unexpected token");
    }

    @Test
    void slowStartIsNoRejection() throws Exception {
        Application.Trap warmUp = new Application.Trap();
        test.to("bills").atLeastOnce().onlyTrial("a lost answer to OFFSET_COMMIT");

        verdict((order, database, producer) -> {
                    if (warmUp.isFirst()) {
                        Wait.upTo(Duration.ofSeconds(6), "a cold cache").until(() -> false);
                    }
                    send(producer, "bills", order);
                })
                .assertHolds();
    }

    @Test
    void findingWithoutAFaultSaysSo() throws Exception {
        test.to("bills").patience(NEVER);

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            if (!order.value().equals("3")) {
                send(producer, "bills", order);
            }
        });

        assertThat(verdict.report())
                .contains("LOST (1): 3", "appeared without any fault", "drops such records on purpose");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void duplicateFromARebalanceIsNotBlamedOnTheTest(boolean stalls) throws Exception {
        Application.Trap rebalance = new Application.Trap();
        test.to("bills")
                .onlyTrial("a failed PRODUCE to bills")
                .pipeline(
                        1,
                        instance -> new Application(instance, started -> {
                            var consumer =
                                    started.consumer(Map.of("max.poll.records", "1", "session.timeout.ms", "60000"));
                            var producer = started.producer(Map.of());
                            while (!started.isOver()) {
                                for (var order : started.poll(consumer)) {
                                    if (stalls && order.value().endsWith("9")) {
                                        Wait.upTo(Duration.ofMillis(200), "a busy machine")
                                                .until(() -> false);
                                    }
                                    send(producer, "bills", order);
                                    if (rebalance.isFirst()) {
                                        consumer.unsubscribe();
                                        consumer.subscribe(List.of("orders"));
                                    } else {
                                        consumer.commitSync();
                                    }
                                }
                            }
                        }));

        assertThat(test.verdict().report())
                .contains("DUPLICATED (1): 0", "delivered the record again", "in one Kafka transaction")
                .doesNotContain("the test may expect", "onPartitionsRevoked");
    }

    @Test
    void abortedInputIsATrialOfItsOwn() throws Exception {
        test.to("bills").pipeline(1, instance -> new Application(instance, WrongPipelines.readsUncommitted()));

        assertThat(test.verdict().report())
                .contains("ABORTED_VISIBLE (12)", "isolation.level=read_committed", ".onlyTrial(\"aborted input\")");
        assertThat(test.onlyTrial("a kill after END_TXN").verdict().kinds()).isEmpty();
    }
}
