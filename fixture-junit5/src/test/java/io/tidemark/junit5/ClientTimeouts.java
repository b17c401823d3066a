package io.tidemark.junit5;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The timeouts of clients with Kafka's defaults. One subclass advances the clock, and the other one really waits with
 * unchanged clients on Apache Kafka. Each test has its own topic, group and client id, so that all can wait at once.
 */
abstract class ClientTimeouts {
    /** Shorter than each of the timeouts, so that no test passes by waiting for one. */
    static final Duration SOON = Duration.ofSeconds(25);

    Cluster cluster;
    String name;

    abstract void letPass(Duration time) throws InterruptedException;

    @BeforeEach
    void createTopic(Cluster started) {
        cluster = started;
        name = cluster.createTopic(topic -> {});
    }

    @Test
    void recordExpiresAfterTheDeliveryTimeout() throws Exception {
        Producer<String, String> producer = producer(Map.of());
        producer.send(new ProducerRecord<>(name, "first")).get();
        RequestFault held = requests().on(ApiKey.PRODUCE).hold();
        Future<RecordMetadata> sent = producer.send(new ProducerRecord<>(name, "second"));
        held.awaitTriggered(SOON);

        letPass(Duration.ofSeconds(60));
        assertThat(sent).isNotDone();
        letPass(Duration.ofSeconds(60));

        assertTimedOut(sent, "Expiring 1 record(s)");
    }

    @Test
    void sendBlocksUntilMaxBlock() throws Exception {
        RequestFault held = requests().on(ApiKey.METADATA).topic(name).answer(ErrorCode.LEADER_NOT_AVAILABLE);
        Producer<String, String> producer = producer(Map.of());
        Future<?> sent = inThread(
                () -> producer.send(new ProducerRecord<>(name, "first")).get());
        held.awaitTriggered(SOON);

        letPass(Duration.ofMinutes(1));

        assertTimedOut(sent, "not present in metadata after 60000 ms");
    }

    @Test
    void transactionsAreNotInitializedAfterMaxBlock() throws Exception {
        RequestFault held = requests().on(ApiKey.INIT_PRODUCER_ID).hold();
        Producer<String, String> producer = producer(Map.of("transactional.id", name));
        Future<?> initialized = inThread(Executors.callable(producer::initTransactions));
        held.awaitTriggered(SOON);

        letPass(Duration.ofMinutes(1));

        assertTimedOut(initialized, "InitProducerId");
    }

    @Test
    void adminCallEndsAfterTheApiTimeout() throws Exception {
        RequestFault held = requests().on(ApiKey.DELETE_TOPICS).hold();
        Future<Void> deleted = cluster.clients()
                .admin(Map.of("client.id", name))
                .deleteTopics(List.of(name))
                .all();
        held.awaitTriggered(SOON);

        letPass(Duration.ofMinutes(1));

        assertTimedOut(deleted, "deleteTopics");
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void commitEndsAfterTheApiTimeout(String protocol) throws Exception {
        Consumer<String, String> consumer = member(Map.of("group.protocol", protocol));
        RequestFault held = requests().on(ApiKey.OFFSET_COMMIT).answer(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        Future<?> committed = inThread(Executors.callable(() -> consumer.commitSync()));
        held.awaitTriggered(SOON);

        letPass(Duration.ofMinutes(1));

        assertTimedOut(committed, "");
    }

    @Test
    void consumerThatDoesNotPollLosesItsPartitions() throws Exception {
        Consumer<String, String> consumer = member(Map.of());

        letPass(Duration.ofMinutes(4));
        assertThat(cluster.group(name).snapshot().members()).hasSize(1);
        letPass(Duration.ofMinutes(1));

        // As in Kafka, the scan for expired offsets deletes an empty group that has none.
        await("an empty or deleted group")
                .atMost(SOON)
                .until(() -> cluster.group(name).snapshotIfPresent().stream()
                        .allMatch(group -> group.members().isEmpty()));
        assertThatThrownBy(consumer::commitSync).isInstanceOf(CommitFailedException.class);
    }

    @Test
    void offsetsAreCommittedAfterTheirInterval() throws Exception {
        Consumer<String, String> consumer =
                member(Map.of("enable.auto.commit", "true", "auto.commit.interval.ms", "120000"));
        assertThat(cluster.group(name).snapshot().committed()).isEmpty();

        letPass(Duration.ofMinutes(2));

        await("the commit").atMost(SOON).until(() -> {
            consumer.poll(Duration.ofMillis(10));
            return cluster.group(name).snapshot().committed().containsValue(1L);
        });
    }

    @Test
    void newPartitionsAreFoundAfterTheAgeOfMetadata() throws Exception {
        Producer<String, String> producer = producer(Map.of("metadata.max.idle.ms", "3600000"));
        producer.send(new ProducerRecord<>(name, "first")).get();
        cluster.clients()
                .admin()
                .createPartitions(Map.of(name, NewPartitions.increaseTo(2)))
                .all()
                .get();

        letPass(Duration.ofMinutes(5));

        await("the new partition")
                .atMost(SOON)
                .until(() -> producer.partitionsFor(name).size() == 2);
    }

    @Test
    void requestIsRepeatedAfterItsBackoff() throws Exception {
        RequestFault refused = requests().on(ApiKey.DELETE_TOPICS).once().closeConnection();
        Map<String, String> settings = Map.of(
                "client.id",
                name,
                "retry.backoff.ms",
                "60000",
                "retry.backoff.max.ms",
                "60000",
                "default.api.timeout.ms",
                "600000");
        Future<Void> deleted =
                cluster.clients().admin(settings).deleteTopics(List.of(name)).all();
        refused.awaitTriggered(SOON);

        letPass(Duration.ofMinutes(2));

        assertThat(deleted).succeedsWithin(SOON);
    }

    /** Returns a member of a group that has read one record. */
    Consumer<String, String> member(Map<String, String> settings) throws Exception {
        cluster.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>(name, "first"))
                .get();
        Map<String, String> all =
                new HashMap<>(Map.of("client.id", name, "group.id", name, "enable.auto.commit", "false"));
        all.putAll(settings);
        Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, all);
        consumer.subscribe(List.of(name));
        assertThat(consumer.poll(Duration.ofMinutes(1))).hasSize(1);
        return consumer;
    }

    Producer<String, String> producer(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("client.id", name);
        return cluster.clients().producer(String.class, String.class, all);
    }

    static Future<?> inThread(Callable<?> call) {
        FutureTask<?> task = new FutureTask<>(call);
        new Thread(task, "application").start();
        return task;
    }

    private RequestRule requests() {
        return cluster.requests().fromClient(name);
    }

    private static void assertTimedOut(Future<?> result, String message) {
        Throwable failure = catchThrowable(() -> result.get(SOON.toSeconds(), TimeUnit.SECONDS));
        while (failure instanceof ExecutionException) {
            failure = failure.getCause();
        }
        assertThat(failure).isInstanceOf(TimeoutException.class).hasMessageContaining(message);
    }
}
