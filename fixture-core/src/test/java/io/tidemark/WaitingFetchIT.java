package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.MetadataRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** A fetch that waits for records does not block the next request on the same connection. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WaitingFetchIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    /** Much longer than a test takes, even on a busy machine. */
    private static final int MINUTE_MS = 60_000;

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final short FETCH_VERSION = 11;
    private static final short METADATA_VERSION = 9;

    private Cluster cluster;

    @BeforeAll
    void start() {
        cluster = Cluster.builder().brokers(1).topic(ORDERS.topic()).start();
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    /** Returns a consumer whose fetch waits for a minute. */
    private Consumer<String, String> waitingConsumer() {
        Consumer<String, String> consumer = cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of("fetch.max.wait.ms", MINUTE_MS, "request.timeout.ms", 2 * MINUTE_MS));
        consumer.assign(List.of(ORDERS));
        consumer.seekToBeginning(List.of(ORDERS));
        // The first polls determine the position, and the last one sends the fetch.
        for (int i = 0; i < 5; i++) {
            assertThat(consumer.poll(Duration.ofMillis(100))).isEmpty();
        }
        return consumer;
    }

    @Test
    void doesNotHoldUpAConsumerThatCloses() {
        Consumer<String, String> consumer = waitingConsumer();
        long beforeNanos = System.nanoTime();

        consumer.close(SOON.multipliedBy(2));

        assertThat(Duration.ofNanos(System.nanoTime() - beforeNanos)).isLessThan(SOON);
    }

    @Test
    void doesNotHoldUpAQuestionForOffsets() {
        Consumer<String, String> consumer = waitingConsumer();

        assertThat(consumer.endOffsets(List.of(ORDERS), SOON)).containsEntry(ORDERS, 0L);
        assertThat(consumer.poll(Duration.ofMillis(100)))
                .as("the consumer continues")
                .isEmpty();
    }

    @Test
    void isAnsweredBeforeTheRequestThatEndsItsWait() throws IOException {
        try (RawConnection connection = new RawConnection(cluster.broker(1).address())) {
            connection.send(1, ApiKey.FETCH, FETCH_VERSION, fetch(MINUTE_MS));
            connection.send(2, ApiKey.METADATA, METADATA_VERSION, new MetadataRequest());

            assertThat(connection.nextAnswered()).isEqualTo(1);
            assertThat(connection.nextAnswered()).isEqualTo(2);
        }
    }

    @Test
    void isAnsweredWhenAConsumerClosesThatHasNoSessionYet() throws IOException {
        try (RawConnection connection = new RawConnection(cluster.broker(1).address())) {
            connection.send(
                    1, ApiKey.FETCH, FETCH_VERSION, fetch(10 * MINUTE_MS).setSessionEpoch(0));
            connection.send(
                    2, ApiKey.FETCH, FETCH_VERSION, fetch(10 * MINUTE_MS).setTopics(List.of()));

            assertThat(connection.nextAnswered()).isEqualTo(1);
            assertThat(connection.nextAnswered()).isEqualTo(2);
        }
    }

    @Test
    void waitsItsTimeAsInKafkaIfDeparturesAreOff() throws IOException {
        int waitMs = 1_000;
        try (Cluster exact = Cluster.builder()
                        .config("tidemark.departures", "off")
                        .topic(ORDERS.topic())
                        .start();
                RawConnection connection = new RawConnection(exact.broker(1).address())) {
            long beforeNanos = System.nanoTime();

            connection.send(1, ApiKey.FETCH, FETCH_VERSION, fetch(waitMs));
            connection.send(2, ApiKey.METADATA, METADATA_VERSION, new MetadataRequest());

            assertThat(connection.nextAnswered()).isEqualTo(1);
            assertThat(Duration.ofNanos(System.nanoTime() - beforeNanos)).isGreaterThanOrEqualTo(millis(waitMs));
        }
    }

    /** Otherwise clients that send several fetches in a row would send them again and again. */
    @Test
    void waitsItsTimeWhereNothingButAnotherFetchFollows() throws IOException {
        int waitMs = 400;
        try (RawConnection connection = new RawConnection(cluster.broker(1).address())) {
            connection.send(0, ApiKey.METADATA, METADATA_VERSION, new MetadataRequest());
            assertThat(connection.nextAnswered())
                    .as("the connection is warmed up")
                    .isZero();
            long beforeNanos = System.nanoTime();
            connection.send(1, ApiKey.FETCH, FETCH_VERSION, fetch(waitMs));
            connection.send(2, ApiKey.FETCH, FETCH_VERSION, fetch(waitMs));

            assertThat(connection.nextAnswered()).isEqualTo(1);
            assertThat(Duration.ofNanos(System.nanoTime() - beforeNanos)).isGreaterThanOrEqualTo(millis(waitMs));
            assertThat(connection.nextAnswered()).isEqualTo(2);
            assertThat(Duration.ofNanos(System.nanoTime() - beforeNanos)).isGreaterThanOrEqualTo(millis(2 * waitMs));
        }
    }

    /** Returns a slightly shorter duration, because timers may fire a little early by the nanosecond clock. */
    private static Duration millis(int ms) {
        return Duration.ofMillis(ms - 5L);
    }

    private static FetchRequest fetch(int maxWaitMs) {
        return new FetchRequest()
                .setReplicaId(-1)
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setMaxBytes(1_000_000)
                .setSessionEpoch(-1)
                .setTopics(List.of(new FetchRequest.FetchTopic()
                        .setTopic(ORDERS.topic())
                        .setPartitions(List.of(new FetchRequest.FetchPartition().setPartitionMaxBytes(1_000_000)))));
    }
}
