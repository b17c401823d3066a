package io.tidemark.internal.content.logged;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.logged.LoggedError.Kind;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import javax.management.InstanceAlreadyExistsException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class ErrorBookTest {
    private static final org.slf4j.Logger LOG = LoggerFactory.getLogger("com.example.Billing");

    private final long startNanos = System.nanoTime();
    private final ErrorBook book = new ErrorBook();
    private ErrorBook.Test test;

    @BeforeEach
    void open() {
        book.open();
        test = ErrorBook.beginTest(List.of(book));
    }

    @AfterEach
    void close() {
        test.close();
        book.close();
    }

    private static KafkaException failure(String message) {
        return new KafkaException("Listener failed", new IllegalStateException(message));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Backoff exhausted for my.orders-2@17",
                "Error deserializing VALUE for partition my.orders-2 at offset 17. If needed, please seek past the record",
                "Exception caught in process. taskId=0_2, processor=SOURCE-0, topic=my.orders, partition=2, offset=17, stacktrace=",
                "Exception caught during Deserialization, taskId: 0_2, topic: my.orders, partition: 2, offset: 17",
                "Skipping record due to null key. topic=[my.orders] partition=[2] offset=[17]",
                "ConsumerRecord(topic = my.orders, partition = 2, leaderEpoch = 0, offset = 17, CreateTime = 1"
            })
    void findsTheRecordAsEachFrameworkNamesIt(String message) {
        LOG.error(message, failure("no customer"));

        assertThat(book.since(startNanos))
                .extracting(LoggedError::place)
                .containsExactly(new LoggedError.Place(new TopicPartition("my.orders", 2), 17));
    }

    @Test
    void tellsTheKindsApartAndPassesOverWhatHealthyClientsLog() {
        LOG.warn("Error registering AppInfo mbean", new InstanceAlreadyExistsException());
        LOG.error("Stopped", new WakeupException());
        LOG.warn("Retrying", new TimeoutException("soon"));
        LOG.info("Handled", failure("on purpose"));
        LOG.warn("An ERROR in a warning");
        Logger.getLogger("org.apache.kafka.clients.Metadata").severe("No exception");
        LOG.error("Cannot send", new TimeoutException("for good"));
        LOG.error("Cannot print", new IllegalStateException("no paper"));
        Logger.getLogger("com.example.Billing").log(Level.SEVERE, "Cannot bill", failure("no customer"));

        assertThat(book.since(startNanos))
                .extracting(LoggedError::kind)
                .containsExactly(Kind.OF_KAFKA, Kind.OTHER, Kind.PROCESSING);
    }

    @Test
    void keepsOnlyTheFirstErrorsTheLastOneAndShortTexts() {
        IntStream.range(0, 10).forEach(number -> LOG.error("Cannot bill", failure(number + "x".repeat(1_000))));

        assertThat(book.since(startNanos))
                .hasSize(4)
                .anyMatch(error -> error.quote().contains(": 9x"))
                .allSatisfy(error -> assertThat(error.quote()).hasSizeLessThan(600))
                .first()
                .satisfies(error -> assertThat(error.quote()).startsWith("java.lang.IllegalStateException: 0x"));
    }

    @Test
    void quotesAnErrorWithoutAnException() {
        LOG.error("No price for {}", "order-1");
        Logger.getLogger("com.example.Billing").log(Level.SEVERE, "No price for {0}", "order-2");

        assertThat(book.since(startNanos))
                .extracting(LoggedError::quote)
                .containsExactly("No price for order-1", "No price for order-2");
    }

    @Test
    void hearsNothingAfterItsEnd() {
        book.close();

        LOG.error("Cannot bill", failure("no customer"));

        assertThat(book.since(startNanos)).isEmpty();
    }
}
