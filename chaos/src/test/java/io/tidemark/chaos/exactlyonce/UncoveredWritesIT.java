package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Conclusion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests that a verdict with a description asks about each write and outcome that the description does not cover. */
@Tag("slow")
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class UncoveredWritesIT extends Bookshop {
    private static final String ERROR = "an error of request to db (" + BOOK + ")";

    @Test
    void topicAndTableBesideTheSinkAreQuestions() throws Exception {
        test.toSink(this::ledger).onlyTrial(ERROR);

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            send(producer, "bills", order);
            run(database, "merge into seen(id) key(id) values (?)", order.value());
            run(database, BOOK, order.value());
        });

        assertThat(verdict.conclusion()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.findings()).isEmpty();
        assertThat(verdict.questions())
                .extracting(OpenQuestion::difference)
                .containsExactly("writes to the topic bills", "writes to ledger, seen at db");
    }

    @Test
    void inputThatIsBookedAndSetAsideIsAQuestion() throws Exception {
        cluster.createTopic("parked", settings -> {});
        test.toSink(this::ledger).onlyTrial(ERROR);

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            if (!tryToBook(order, database)) {
                send(producer, "parked", order);
                run(database, BOOK, order.value());
            }
        });

        assertThat(verdict.conclusion()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.findings()).isEmpty();
        assertThat(verdict.questions())
                .extracting(OpenQuestion::difference)
                .containsExactly("dead letters in parked for inputs that have their output");
    }

    @Test
    void deadLetterWithoutItsRecordIsAQuestion() throws Exception {
        cluster.createTopic("parked", settings -> {});
        test.inputRecord(
                        number -> new ProducerRecord<>("orders", "key", number + " books"),
                        new StringSerializer(),
                        new StringSerializer())
                .toSink(this::ledger)
                .onlyTrial(ERROR);

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            if (!tryToBook(order, database)) {
                producer.send(new ProducerRecord<>("parked", order.value().replace("books", "failed")))
                        .get();
            }
        });

        assertThat(verdict.conclusion()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.findings()).isEmpty();
        assertThat(verdict.questions())
                .extracting(OpenQuestion::difference)
                .containsExactly("dead letters in parked without their record");
    }
}
