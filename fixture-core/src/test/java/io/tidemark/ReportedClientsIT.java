package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Problems of producers and admin clients that users have reported, each with the correct outcome. */
@Timeout(120)
class ReportedClientsIT {
    private static final int PATIENCE_SECONDS = 60;
    private static final int MAX_BATCH_BYTES = 2_000;
    private static final long FIRST_TIMESTAMP_MS = 1_790_000_000_000L;

    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .brokers(2)
                .config("auto.create.topics.enable", "false")
                .topic("orders")
                .topic("small", topic -> topic.config("max.message.bytes", String.valueOf(MAX_BATCH_BYTES)))
                .topic("created", topic -> topic.config("retention.ms", "-1"))
                .topic(
                        "appended",
                        topic -> topic.config("message.timestamp.type", "LogAppendTime")
                                .config("retention.ms", "-1"))
                .start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Returns a producer that sends what is written before a flush as one batch. */
    private static Producer<String, String> batching(String compression) {
        return cluster.clients()
                .producer(
                        String.class,
                        String.class,
                        Map.of("linger.ms", "60000", "batch.size", "100000", "compression.type", compression));
    }

    private static RecordMetadata done(Future<RecordMetadata> sent) throws Exception {
        return sent.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** spring-kafka#2936: an application that started with the cluster did not find the topics. */
    @Test
    void eachBrokerShowsTheTopicsWhenTheClusterIsReady() throws Exception {
        try (Cluster started =
                Cluster.builder().brokers(2).topic("orders").topic("payments").start()) {
            for (int broker = 1; broker <= 2; broker++) {
                String address = started.broker(broker).address();
                Admin admin = started.clients().admin(Map.of("bootstrap.servers", address));

                Map<String, TopicDescription> shown = admin.describeTopics(List.of("orders", "payments"))
                        .allTopicNames()
                        .get(PATIENCE_SECONDS, TimeUnit.SECONDS);

                assertThat(shown.values())
                        .allSatisfy(topic -> assertThat(topic.partitions())
                                .allSatisfy(partition ->
                                        assertThat(partition.leader()).isNotNull()));
            }
        }
    }

    /**
     * librdkafka#4904: a producer that wrote to a topic right after its creation got UNKNOWN_TOPIC_OR_PARTITION (3) from
     * a broker that did not know the topic yet. That error is retriable, and soon over.
     */
    @Test
    void aTopicTakesRecordsRightAfterItsCreation() throws Exception {
        Admin admin = cluster.clients().admin();
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        for (int i = 0; i < 10; i++) {
            String topic = "new-" + i;
            admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1)))
                    .all()
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS);

            assertThat(done(producer.send(new ProducerRecord<>(topic, 1, null, "value")))
                            .offset())
                    .isZero();
        }
    }

    /**
     * KAFKA-8350: a batch above max.message.bytes is refused with MESSAGE_TOO_LARGE (10). The producer splits it, and the
     * broker must accept the parts, in their order and once.
     */
    @Test
    void theRecordsOfATooLargeBatchArriveInSmallerOnes() throws Exception {
        Producer<String, String> producer = batching("none");
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            sent.add(producer.send(new ProducerRecord<>("small", "x".repeat(MAX_BATCH_BYTES / 5))));
        }
        producer.flush();

        for (int i = 0; i < sent.size(); i++) {
            assertThat(done(sent.get(i)).offset()).isEqualTo(i);
        }
        Future<RecordMetadata> tooLarge = producer.send(new ProducerRecord<>("small", "x".repeat(MAX_BATCH_BYTES)));
        producer.flush();
        assertThatThrownBy(() -> done(tooLarge)).hasCauseInstanceOf(RecordTooLargeException.class);
    }

    /**
     * KAFKA-16310, KAFKA-16342: the offset of the greatest timestamp was that of the last record in a compressed batch.
     * With LogAppendTime all records of a batch have the same timestamp, so the first one is returned.
     */
    @Test
    void theGreatestTimestampHasTheOffsetOfItsRecordInACompressedBatch() throws Exception {
        for (String topic : List.of("created", "appended")) {
            Producer<String, String> producer = batching("gzip");
            for (long timestampMs : new long[] {100, 900, 400}) {
                producer.send(new ProducerRecord<>(topic, 0, FIRST_TIMESTAMP_MS + timestampMs, null, "value"));
            }
            producer.flush();
        }

        assertThat(greatestTimestamp("created").offset()).isEqualTo(1);
        assertThat(greatestTimestamp("created").timestamp()).isEqualTo(FIRST_TIMESTAMP_MS + 900);
        assertThat(greatestTimestamp("appended").offset()).isZero();
    }

    private static ListOffsetsResultInfo greatestTimestamp(String topic) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return cluster.clients()
                .admin()
                .listOffsets(Map.of(partition, OffsetSpec.maxTimestamp()))
                .partitionResult(partition)
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }
}
