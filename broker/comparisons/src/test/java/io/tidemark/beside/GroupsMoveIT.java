package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that Apache Kafka continues the groups of a killed Tidemark broker, and the other way round. The broker is the
 * coordinator of the groups and the leader of their partitions, and the consumers do not notice the change.
 */
@Tag("long")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GroupsMoveIT {
    private static final String CONSUMER_GROUP = "billing";
    private static final String SHARE_GROUP = "workers";
    private static final String ORDERS = "orders";
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    private static final String LOG = "00000000000000000000.log";

    @TempDir
    Path parent;

    private DataFolder folder;

    @BeforeEach
    void reserve() throws Exception {
        folder = new DataFolder(
                parent,
                true,
                List.of(
                        "share.coordinator.state.topic.num.partitions=1",
                        "share.coordinator.state.topic.replication.factor=1",
                        "share.coordinator.state.topic.min.isr=1",
                        "group.consumer.min.heartbeat.interval.ms=200",
                        "group.consumer.heartbeat.interval.ms=200",
                        "group.share.min.heartbeat.interval.ms=200",
                        "group.share.heartbeat.interval.ms=200",
                        "group.streams.min.heartbeat.interval.ms=200",
                        "group.streams.heartbeat.interval.ms=200",
                        "group.streams.initial.rebalance.delay.ms=0"));
    }

    @AfterEach
    void giveBack() throws Exception {
        folder.close();
    }

    @Test
    void membersKeepTheirPartitionsWhenAnotherBrokerTakesOver() throws Exception {
        List<TopicPartition> lost = new ArrayList<>();
        try (KafkaConsumer<String, String> one = consumer("one");
                KafkaConsumer<String, String> two = consumer("two")) {
            Group byOurs;
            // The end of each block kills the server.
            try (ServerProcess ours = folder.serveByOurs()) {
                create(ORDERS, 4);
                one.subscribe(List.of(ORDERS), new Losses(lost));
                two.subscribe(List.of(ORDERS), new Losses(lost));
                await("two partitions for each member")
                        .atMost(Duration.ofSeconds(60))
                        .until(() -> {
                            one.poll(Duration.ofMillis(50));
                            two.poll(Duration.ofMillis(50));
                            return one.assignment().size() == 2
                                    && two.assignment().size() == 2;
                        });
                one.commitSync(offsets(one, 7));
                two.commitSync(offsets(two, 8));
                byOurs = group();
            }
            List<String> dump = KafkaDump.of(folder.file("__consumer_offsets-0", LOG), "--offsets-decoder");

            try (ServerProcess kafka = folder.serveByKafka()) {
                assertThat(group()).as("the group on Apache Kafka").isEqualTo(byOurs);
                one.commitSync(offsets(one, 9));
            }

            try (ServerProcess ours = folder.serveByOurs()) {
                two.commitSync(offsets(two, 10));
                Group afterKafka = group();
                assertThat(afterKafka.epoch()).isEqualTo(byOurs.epoch());
                assertThat(afterKafka.members()).isEqualTo(byOurs.members());
                assertThat(afterKafka.offsets().values())
                        .extracting(OffsetAndMetadata::offset)
                        .containsExactlyInAnyOrder(9L, 9L, 10L, 10L);
            }
            assertThat(dump).noneMatch(KafkaDump::isComplaint);
            assertThat(String.join("\n", dump)).contains("\"type\":\"8\"", CONSUMER_GROUP);
            assertThat(lost).as("partitions that a member has lost").isEmpty();
        }
    }

    @Test
    void deliveriesContinueWhenAnotherBrokerTakesOver() throws Exception {
        try (ServerProcess ours = folder.serveByOurs()) {
            create(JOBS.topic(), 1);
            configureShareGroup();
            produce(10);
            KafkaShareConsumer<String, String> killed = shareConsumer();
            assertThat(deliveries(killed, AcknowledgeType.RELEASE)).hasSize(10);
            killed.commitSync();
            // The odd offsets are accepted. The even ones are being delivered again when the broker is killed.
            assertThat(poll(killed)).isNotEmpty();
            ours.close();
            killed.close(Duration.ZERO);
        }
        List<String> dump = KafkaDump.of(folder.file("__share_group_state-0", LOG), "--share-group-state-decoder");

        try (ServerProcess kafka = folder.serveByKafka();
                KafkaShareConsumer<String, String> consumer = shareConsumer()) {
            assertThat(deliveries(consumer, AcknowledgeType.RELEASE))
                    .as("delivery counts on Apache Kafka")
                    .isEqualTo(evenOffsets(2));
            consumer.commitSync();
            // A waiting fetch may take the released records again. Closing the consumer first would count that.
            assertThat(poll(consumer)).isNotEmpty();
            kafka.close();
            consumer.close(Duration.ZERO);
        }

        try (ServerProcess ours = folder.serveByOurs();
                KafkaShareConsumer<String, String> consumer = shareConsumer()) {
            assertThat(deliveries(consumer, AcknowledgeType.ACCEPT))
                    .as("delivery counts after Apache Kafka")
                    .isEqualTo(evenOffsets(3));
        }
        assertThat(dump).noneMatch(KafkaDump::isComplaint);
        assertThat(String.join("\n", dump)).contains("\"type\":\"0\"", "\"type\":\"1\"", SHARE_GROUP);
    }

    @Test
    void tasksContinueWhenAnotherBrokerTakesOver() throws Exception {
        ServerProcess server = folder.serveByOurs();
        try {
            create(WordCount.LINES, WordCount.PARTITIONS);
            create(WordCount.APPROVALS, WordCount.PARTITIONS);
            create(StreamsCounter.COUNTS, 1);
            try (WordCount application =
                            new WordCount(folder.bootstrapServers(), "streams", parent.resolve("streams-state"));
                    ApprovedLines lines = new ApprovedLines(folder.bootstrapServers());
                    KafkaConsumer<String, Long> reader = new KafkaConsumer<>(
                            client(Map.of("isolation.level", "read_committed")),
                            new StringDeserializer(),
                            new LongDeserializer())) {
                CountsReader counts = new CountsReader(reader);
                count(lines, counts);
                Map<String, String> byOurs = streamsGroup();
                server.close();
                List<String> dump = KafkaDump.of(folder.file("__consumer_offsets-0", LOG), "--offsets-decoder");

                server = folder.serveByKafka();
                assertThat(streamsGroup()).as("the group on Apache Kafka").containsExactlyInAnyOrderEntriesOf(byOurs);
                count(lines, counts);
                server.close();

                server = folder.serveByOurs();
                assertThat(streamsGroup())
                        .as("the group after Apache Kafka")
                        .containsExactlyInAnyOrderEntriesOf(byOurs);
                count(lines, counts);
                assertThat(application.activeTaskCount()).isEqualTo(2 * WordCount.PARTITIONS);
                assertThat(dump).noneMatch(KafkaDump::isComplaint);
            }
        } finally {
            server.close();
        }
    }

    private static void count(ApprovedLines lines, CountsReader counts) throws Exception {
        lines.send(6);
        await("all words are counted").atMost(Duration.ofSeconds(90)).until(() -> lines.areCounted(counts));
        lines.verify(counts);
    }

    /**
     * Returns the epochs, the members with their tasks, and the topology, as an admin client sees them. After a restart,
     * Apache Kafka 4.4 does not tell the number of partitions of internal topics.
     */
    private Map<String, String> streamsGroup() throws Exception {
        try (Admin admin = Admin.create(client(Map.of()))) {
            StreamsGroupDescription group = admin.describeStreamsGroups(List.of(WordCount.APPLICATION))
                    .describedGroups()
                    .get(WordCount.APPLICATION)
                    .get(60, TimeUnit.SECONDS);
            return Map.of(
                    "epochs",
                    group.groupEpoch() + ", " + group.targetAssignmentEpoch() + ", " + group.topologyEpoch(),
                    "members",
                    group.members().toString(),
                    "topology",
                    group.subtopologies().stream()
                            .map(part -> part.subtopologyId() + " reads " + part.sourceTopics()
                                    + part.repartitionSourceTopics().keySet() + " and has "
                                    + part.stateChangelogTopics().keySet())
                            .toList()
                            .toString());
        }
    }

    /** Returns the even offsets below 10 with a delivery count. */
    private static Map<Long, Short> evenOffsets(int count) {
        Map<Long, Short> counts = new TreeMap<>();
        for (long offset = 0; offset < 10; offset += 2) {
            counts.put(offset, (short) count);
        }
        return counts;
    }

    /** The group epoch, the members and the committed offsets of the consumer group, as an admin client sees them. */
    private record Group(int epoch, Map<String, String> members, Map<TopicPartition, OffsetAndMetadata> offsets) {}

    private Group group() throws Exception {
        try (Admin admin = Admin.create(client(Map.of()))) {
            ConsumerGroupDescription group = admin.describeConsumerGroups(List.of(CONSUMER_GROUP))
                    .describedGroups()
                    .get(CONSUMER_GROUP)
                    .get(60, TimeUnit.SECONDS);
            Map<String, String> members = new TreeMap<>();
            group.members()
                    .forEach(member -> members.put(
                            member.consumerId(),
                            member.clientId() + " in epoch "
                                    + member.memberEpoch().orElseThrow() + " with " + member.assignment() + " of "
                                    + member.targetAssignment()));
            return new Group(
                    group.groupEpoch().orElseThrow(),
                    members,
                    admin.listConsumerGroupOffsets(CONSUMER_GROUP)
                            .partitionsToOffsetAndMetadata()
                            .get(60, TimeUnit.SECONDS));
        }
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(KafkaConsumer<?, ?> consumer, long offset) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        consumer.assignment().forEach(partition -> offsets.put(partition, new OffsetAndMetadata(offset)));
        return offsets;
    }

    private record Losses(List<TopicPartition> lost) implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            lost.addAll(partitions);
        }
    }

    private KafkaConsumer<String, String> consumer(String clientId) {
        return new KafkaConsumer<>(
                client(Map.of(
                        "group.id",
                        CONSUMER_GROUP,
                        "client.id",
                        clientId,
                        "group.protocol",
                        "consumer",
                        "enable.auto.commit",
                        "false")),
                new StringDeserializer(),
                new StringDeserializer());
    }

    // ---- the share group

    private KafkaShareConsumer<String, String> shareConsumer() {
        KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                client(Map.of("group.id", SHARE_GROUP, "share.acknowledgement.mode", "explicit")),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(JOBS.topic()));
        return consumer;
    }

    /** Returns the records of the first poll that has some. */
    private static List<ConsumerRecord<String, String>> poll(KafkaShareConsumer<String, String> consumer) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        await("records of the share group").atMost(Duration.ofSeconds(90)).until(() -> {
            consumer.poll(Duration.ofMillis(200)).forEach(records::add);
            return !records.isEmpty();
        });
        return records;
    }

    /** Reads records, accepts the odd offsets, and returns the delivery count of each offset. */
    private static Map<Long, Short> deliveries(KafkaShareConsumer<String, String> consumer, AcknowledgeType ofEven) {
        Map<Long, Short> counts = new TreeMap<>();
        for (ConsumerRecord<String, String> record : poll(consumer)) {
            counts.put(record.offset(), record.deliveryCount().orElse((short) -1));
            consumer.acknowledge(record, record.offset() % 2 == 0 ? ofEven : AcknowledgeType.ACCEPT);
        }
        return counts;
    }

    // ---- other clients

    private void create(String topic, int partitions) throws Exception {
        try (Admin admin = Admin.create(client(Map.of()))) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                    .all()
                    .get(60, TimeUnit.SECONDS);
        }
    }

    private void configureShareGroup() throws Exception {
        try (Admin admin = Admin.create(client(Map.of()))) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, SHARE_GROUP),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get(60, TimeUnit.SECONDS);
        }
    }

    /** Writes one batch, so that a member reads all records at once. */
    private void produce(int count) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                client(Map.of("linger.ms", "1000")), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>(JOBS.topic(), 0, null, "job " + i));
            }
        }
    }

    private Map<String, Object> client(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", folder.bootstrapServers());
        return all;
    }
}
