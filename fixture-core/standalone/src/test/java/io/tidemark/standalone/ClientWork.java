package io.tidemark.standalone;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The work that every cluster must do, however it was started: plain records, consumer groups of both protocols,
 * transactions and a share group. It needs only kafka-clients, so that a script can run this file.
 */
public final class ClientWork {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final List<String> COMMITTED = List.of("plain", "committed");

    private final String bootstrapServers;
    /** The name of the topic, the transactional id, and the start of the names of the groups. */
    private final String name = "work-" + UUID.randomUUID();

    private ClientWork(String bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
    }

    /** Does the work at the bootstrap servers in the first argument. */
    public static void main(String[] arguments) throws Exception {
        assertDoneAt(arguments[0]);
    }

    public static void assertDoneAt(String bootstrapServers) throws Exception {
        ClientWork work = new ClientWork(bootstrapServers);
        work.prepare();
        work.produce();
        work.produceInTransactions();
        work.consumeInGroup("classic");
        work.consumeInGroup("consumer");
        work.consumeInShareGroup();
    }

    private Map<String, Object> settings(Map<String, String> more) {
        Map<String, Object> all = new HashMap<>(more);
        all.put("bootstrap.servers", bootstrapServers);
        all.put("retry.backoff.ms", "20");
        return all;
    }

    private void prepare() throws Exception {
        try (Admin admin = Admin.create(settings(Map.of()))) {
            admin.createTopics(List.of(new NewTopic(name, Optional.of(1), Optional.empty())))
                    .all()
                    .get();
            List<AlterConfigOp> changes =
                    List.of(set("share.auto.offset.reset", "earliest"), set("share.isolation.level", "read_committed"));
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), changes))
                    .all()
                    .get();
        }
    }

    private static AlterConfigOp set(String config, String value) {
        return new AlterConfigOp(new ConfigEntry(config, value), AlterConfigOp.OpType.SET);
    }

    private KafkaProducer<String, String> producer(Map<String, String> more) {
        return new KafkaProducer<>(settings(more), new StringSerializer(), new StringSerializer());
    }

    private void produce() throws Exception {
        try (KafkaProducer<String, String> producer = producer(Map.of())) {
            producer.send(new ProducerRecord<>(name, "plain")).get();
        }
    }

    private void produceInTransactions() throws Exception {
        try (KafkaProducer<String, String> producer =
                producer(Map.of("transactional.id", name, "delivery.timeout.ms", "40000"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, "committed")).get();
            producer.commitTransaction();
        }
    }

    private void consumeInGroup(String protocol) {
        Map<String, Object> settings = settings(Map.of(
                "group.id", name + "-" + protocol,
                "group.protocol", protocol,
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "false",
                "fetch.max.wait.ms", "20",
                "isolation.level", "read_committed"));
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));
            expect("records of the " + protocol + " group", COMMITTED, read(() -> consumer.poll(POLL)));
            Map<TopicPartition, OffsetAndMetadata> offsets =
                    Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(1));
            consumer.commitSync(offsets);
            expect("offsets of the " + protocol + " group", offsets, consumer.committed(offsets.keySet()));
        }
    }

    private void consumeInShareGroup() {
        Map<String, Object> settings = settings(Map.of("group.id", name, "fetch.max.wait.ms", "20"));
        try (KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));
            expect("records of the share group", COMMITTED, read(() -> consumer.poll(POLL)));
            expect(
                    "errors of the acknowledgement",
                    List.of(Optional.empty()),
                    List.copyOf(consumer.commitSync().values()));
        }
    }

    private static List<String> read(Supplier<ConsumerRecords<String, String>> poll) {
        List<String> values = new ArrayList<>();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (values.size() < COMMITTED.size() && System.nanoTime() - deadline < 0) {
            poll.get().forEach(record -> values.add(record.value()));
        }
        return values;
    }

    private void expect(String what, Object expected, Object found) {
        if (!expected.equals(found)) {
            throw new AssertionError(
                    "The " + what + " at " + bootstrapServers + " are " + found + "; expected " + expected);
        }
    }
}
