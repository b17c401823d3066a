package io.tidemark.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Records that a share group gives up are written to its dead-letter queue (KIP-1191). */
@Timeout(120)
class ShareGroupDeadLetterIT extends ShareGroupFixture {
    private static final String QUEUE = "dlq.jobs";

    @Test
    void rejectedRecordIsCopiedToTheQueueWithItsOrigin() throws Exception {
        createQueue(true);
        configure("errors.deadletterqueue.topic.name", QUEUE);
        configure("errors.deadletterqueue.copy.record.enable", "true");
        produce(0, 3);
        KafkaShareConsumer<String, String> consumer = consumer("explicit");

        read(
                consumer,
                3,
                record -> consumer.acknowledge(
                        record, record.offset() == 1 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT));
        commit(consumer);

        ConsumerRecord<String, String> letter = letters(1).get(0);
        assertThat(letter.value()).isEqualTo("v1");
        assertThat(headers(letter))
                .isEqualTo(Map.of(
                        "__dlq.errors.topic", TOPIC,
                        "__dlq.errors.partition", "0",
                        "__dlq.errors.offset", "1",
                        "__dlq.errors.group", GROUP,
                        "__dlq.errors.delivery.count", "1",
                        "__dlq.errors.message", "A consumer rejected this record"));
        awaitStartOffset(3);
    }

    @Test
    void recordAtTheDeliveryLimitIsWrittenToAQueueThatTheBrokerCreates() throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("errors.deadletterqueue.auto.create.topics.enable", "true"),
                                AlterConfigOp.OpType.SET))))
                .all()
                .get(30, SECONDS);
        configure("errors.deadletterqueue.topic.name", QUEUE);
        configure("share.delivery.count.limit", "2");
        produce(0, 1);
        KafkaShareConsumer<String, String> consumer = consumer("explicit");

        read(consumer, 2, record -> consumer.acknowledge(record, AcknowledgeType.RELEASE));
        commit(consumer);

        ConsumerRecord<String, String> letter = letters(1).get(0);
        assertThat(letter.value()).as("value without copies").isNull();
        assertThat(headers(letter))
                .containsEntry("__dlq.errors.delivery.count", "2")
                .containsEntry("__dlq.errors.message", "This record was delivered as often as its share group allows");
        awaitStartOffset(1);
    }

    @Test
    void recordIsArchivedEvenIfTheTopicDoesNotAllowLetters() throws Exception {
        createQueue(false);
        configure("errors.deadletterqueue.topic.name", QUEUE);
        produce(0, 1);
        KafkaShareConsumer<String, String> consumer = consumer("explicit");

        read(consumer, 1, record -> consumer.acknowledge(record, AcknowledgeType.REJECT));
        commit(consumer);

        awaitStartOffset(1);
        try (KafkaConsumer<String, String> reader = reader()) {
            assertThat(reader.endOffsets(List.of(new TopicPartition(QUEUE, 0)))).containsValue(0L);
        }
    }

    @Test
    void recordThatIsTooLargeToDecompressGetsALetterWithoutACopy() throws Exception {
        createQueue(true);
        configure("errors.deadletterqueue.topic.name", QUEUE);
        configure("errors.deadletterqueue.copy.record.enable", "true");
        int bytes = 65 << 20;
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "compression.type",
                "zstd",
                "max.request.size",
                2 * bytes,
                "buffer.memory",
                2L * bytes);
        try (Producer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(TOPIC, new byte[bytes])).get(30, SECONDS);
        }
        KafkaShareConsumer<String, String> consumer =
                consumer(Map.of("share.acknowledgement.mode", "explicit"), (topic, value) -> "large");

        read(consumer, 1, record -> consumer.acknowledge(record, AcknowledgeType.REJECT));
        commit(consumer);

        ConsumerRecord<String, String> letter = letters(1).get(0);
        assertThat(letter.value()).isNull();
        assertThat(headers(letter)).containsEntry("__dlq.errors.offset", "0");
        awaitStartOffset(1);
    }

    @Test
    void internalTopicIsRefusedAsQueue() {
        assertThatThrownBy(() -> configure("errors.deadletterqueue.topic.name", "__consumer_offsets"))
                .hasMessageContaining("errors.deadletterqueue.topic.name");
    }

    private void createQueue(boolean allowsLetters) throws Exception {
        NewTopic queue = new NewTopic(QUEUE, 1, (short) 3)
                .configs(Map.of("errors.deadletterqueue.group.enable", Boolean.toString(allowsLetters)));
        admin.createTopics(List.of(queue)).all().get(30, SECONDS);
        QuickCluster.awaitMetadata(cluster);
    }

    private KafkaConsumer<String, String> reader() {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private List<ConsumerRecord<String, String>> letters(int count) {
        List<ConsumerRecord<String, String>> letters = new ArrayList<>();
        try (KafkaConsumer<String, String> reader = reader()) {
            reader.assign(List.of(new TopicPartition(QUEUE, 0)));
            await("records in the dead-letter queue")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> {
                        reader.poll(Duration.ofMillis(200)).forEach(letters::add);
                        return letters.size() >= count;
                    });
        }
        assertThat(letters).hasSize(count);
        return letters;
    }

    private static Map<String, String> headers(ConsumerRecord<String, String> letter) {
        Map<String, String> headers = new TreeMap<>();
        letter.headers()
                .forEach(header -> headers.put(header.key(), new String(header.value(), StandardCharsets.UTF_8)));
        return headers;
    }

    /** Waits until all records below an offset are final. */
    private void awaitStartOffset(long offset) {
        TopicPartition partition = new TopicPartition(TOPIC, 0);
        await("start offset of the share partition")
                .atMost(Duration.ofSeconds(30))
                .until(
                        () -> admin.listShareGroupOffsets(Map.of(
                                        GROUP, new ListShareGroupOffsetsSpec().topicPartitions(List.of(partition))))
                                .partitionsToOffsetInfo(GROUP)
                                .get(30, SECONDS)
                                .get(partition)
                                .startOffset(),
                        found -> found == offset);
    }
}
