package io.tidemark.habits;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.clients.Clients;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.Habit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What an unchanged client sees of each habit. One subclass switches the habit on. The other one shows that Apache Kafka
 * does the same without it, for an everyday cause.
 */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class HabitEffects {
    static final Duration SOON = Duration.ofSeconds(60);

    Cluster cluster;
    Clients clients;
    String topic;
    Producer<String, String> producer;

    abstract BackendType backend();

    /** Makes the cluster show a habit from now on, and returns the settings that the next consumer needs for it. */
    abstract Map<String, String> prepare(Habit habit);

    /** Called at the moment at which the cause of the habit has to occur. */
    abstract void cause(Habit habit) throws Exception;

    @BeforeAll
    void startCluster() {
        cluster = Cluster.builder()
                .backend(backend())
                .brokers(2)
                .combined(true)
                .config("broker.session.timeout.ms", "30000")
                .start();
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void createTopic() {
        topic = cluster.createTopic(settings -> settings.replicas(0, 1, 2).config("retention.ms", "-1"));
        clients = Clients.of(cluster);
        producer = clients.producer(String.class, String.class, Map.of("linger.ms", "60000"));
    }

    @AfterEach
    void closeClients() {
        clients.close();
    }

    @Test
    void eachPollReturnsOneRecord() throws Exception {
        Consumer<String, String> consumer = consumer(prepare(Habit.ONE_RECORD_PER_POLL));
        sendThree(Habit.ONE_RECORD_PER_POLL);

        for (String value : List.of("a", "b", "c")) {
            assertThat(read(consumer, 1)).extracting(ConsumerRecord::value).containsExactly(value);
        }
    }

    @Test
    void recordsArriveInBatchesOfTheirOwn() throws Exception {
        Consumer<String, String> consumer = consumer(prepare(Habit.SMALL_BATCHES));
        sendThree(Habit.SMALL_BATCHES);
        assertThat(read(consumer, 3))
                .extracting(record -> record.offset() + record.value() + record.timestamp())
                .containsExactly("0a97", "1b98", "2c99");

        FetchRequest.FetchTopic wanted = new FetchRequest.FetchTopic()
                .setTopic(topic)
                .setPartitions(List.of(new FetchRequest.FetchPartition().setPartitionMaxBytes(10_000)));
        FetchResponse answer = cluster.broker(1)
                .send(new FetchRequest().setTopics(List.of(wanted)), 12)
                .as(FetchResponse.class);
        assertThat(RecordBatches.of(
                        answer.responses().get(0).partitions().get(0).records().toByteBuf()))
                .extracting(RecordBatch::baseSequence)
                .containsExactly(0, 1, 2);
    }

    @Test
    void pollIsEmptyAlthoughThereAreRecords() throws Exception {
        Consumer<String, String> consumer = consumer(prepare(Habit.EMPTY_POLLS));
        send("a");
        read(consumer, 1);
        long startNanos = System.nanoTime();
        send("b");

        read(consumer, 1);

        assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                .as("time of empty polls")
                .isGreaterThan(Duration.ofMillis(490));
    }

    @Test
    void offsetsHaveAGap() throws Exception {
        Consumer<String, String> consumer = consumer(prepare(Habit.OFFSET_GAPS));
        send("a");
        cause(Habit.OFFSET_GAPS);
        send("b");

        List<ConsumerRecord<String, String>> records = read(consumer, 2);

        assertThat(records).extracting(ConsumerRecord::value).containsExactly("a", "b");
        assertThat(records.get(1).offset()).isGreaterThan(1);
    }

    @Test
    void healthyMemberJoinsAgain() throws Exception {
        Consumer<String, String> consumer = consumer(prepare(Habit.REBALANCES));
        send("a");
        read(consumer, 1);
        cause(Habit.REBALANCES);

        await("the next generation").atMost(SOON).until(() -> {
            consumer.poll(Duration.ofMillis(50));
            return consumer.groupMetadata().generationId() > 1;
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void commitFailsAndTheRecordComesAgain(String protocol) throws Exception {
        prepare(Habit.REDELIVERY);
        Consumer<String, String> consumer = consumer(Map.of("group.protocol", protocol));
        send("a");
        read(consumer, 1);
        cause(Habit.REDELIVERY);

        assertThatThrownBy(consumer::commitSync).isInstanceOf(CommitFailedException.class);
        assertThat(read(consumer, 1)).extracting(ConsumerRecord::value).containsExactly("a");
    }

    @Test
    void writeIsRetried() throws Exception {
        send("a");
        double before = retries();
        prepare(Habit.RETRIABLE_ERRORS);
        cause(Habit.RETRIABLE_ERRORS);

        send("b");

        assertThat(retries()).isGreaterThan(before);
        assertThat(cluster.topic(topic)).eventually().hasValues("a", "b");
    }

    @Test
    void writeIsAnsweredLate() throws Exception {
        send("a");
        prepare(Habit.LATE_ANSWERS);
        long startNanos = System.nanoTime();
        cause(Habit.LATE_ANSWERS);

        send("b");

        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofMillis(490));
    }

    @Test
    void leaderMovesBetweenTwoWrites() throws Exception {
        Consumer<String, String> consumer = consumer(prepare(Habit.MOVING_LEADERS));
        send("a");
        cause(Habit.MOVING_LEADERS);
        send("b");

        assertThat(read(consumer, 2)).extracting(ConsumerRecord::leaderEpoch).doesNotHaveDuplicates();
    }

    private double retries() {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("record-retry-total"))
                .mapToDouble(metric -> (Double) metric.getValue().metricValue())
                .sum();
    }

    private void sendThree(Habit habit) throws Exception {
        for (String value : List.of("a", "b", "c")) {
            producer.send(new ProducerRecord<>(topic, 0, (long) value.charAt(0), "key", value));
            cause(habit);
        }
        producer.flush();
    }

    void send(String value) throws Exception {
        Future<RecordMetadata> sent = producer.send(new ProducerRecord<>(topic, value));
        producer.flush();
        sent.get();
    }

    Consumer<String, String> consumer(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(Map.of(
                "group.id",
                topic,
                "client.id",
                topic,
                "enable.auto.commit",
                "false",
                "isolation.level",
                "read_committed"));
        all.putAll(settings);
        Consumer<String, String> consumer = clients.consumer(String.class, String.class, all);
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    /** Polls until at least this many records have come. */
    static List<ConsumerRecord<String, String>> read(Consumer<String, String> consumer, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        await("records").atMost(SOON).pollInterval(Duration.ofMillis(1)).until(() -> {
            consumer.poll(Duration.ofMillis(50)).forEach(records::add);
            return records.size() >= count;
        });
        return records;
    }
}
