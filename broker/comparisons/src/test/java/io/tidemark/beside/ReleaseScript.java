package io.tidemark.beside;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Actions of clients whose outcome depends on the release of Kafka. */
final class ReleaseScript implements AutoCloseable {
    private static final String OF_TOPICS = """
            retention.ms=1000 segment.bytes=13 segment.bytes=14 segment.bytes=10000 segment.index.bytes=4 segment.ms=1
            message.format.version=3.0 message.format.version=0.10.2 message.format.version=2.8-IV1 message.format.version=x
            message.downconversion.enable=false message.downconversion.enable=x message.timestamp.difference.max.ms=-1
            message.timestamp.difference.max.ms=5 message.timestamp.after.max.ms=5 message.timestamp.before.max.ms=5
            compression.gzip.level=5 compression.zstd.level=5 remote.log.copy.disable=false remote.copy.lag.ms=1
            remote.storage.enable=true local.retention.ms=5 errors.deadletterqueue.group.enable=true
            max.decompressed.message.bytes=5000 cleanup.policy= cleanup.policy=compact,compact""";
    private static final String OF_BROKERS = """
            log.segment.bytes=13 log.segment.bytes=10000 min.insync.replicas=1 log.message.downconversion.enable=false
            log.message.timestamp.difference.max.ms=5 log.message.timestamp.difference.max.ms=x log.message.format.version=2.8
            zookeeper.session.timeout.ms=5 compression.zstd.level=99 group.streams.session.timeout.ms=x
            max.decompressed.message.bytes=0 cordoned.log.dirs=elsewhere""";
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");
    private static final ConfigResource GROUP = new ConfigResource(ConfigResource.Type.GROUP, "billing");
    private static final ConfigResource METRICS = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "all");

    private final Map<String, String> seen = new TreeMap<>();
    private final DataFolder folder;
    private final Admin admin;

    ReleaseScript(DataFolder folder) {
        this.folder = folder;
        this.admin = Admin.create(client(Map.of()));
    }

    /** Returns the outcome of each action, and the value of each config. */
    Map<String, String> run() throws Exception {
        produce(TOPIC.name(), "retention.ms=-1");
        produce("short", "min.insync.replicas=2");
        produce("tiny", "segment.bytes=50", "message.timestamp.type=LogAppendTime");
        produce("punctual", "message.timestamp.difference.max.ms=600000");
        produce("early", "message.timestamp.difference.max.ms=600000", "message.timestamp.after.max.ms=172800000");
        note("consume by classic", () -> consume("classic", TOPIC.name()));
        note("consume by consumer", () -> consume("consumer", TOPIC.name()));
        note("consume with too few replicas", () -> consume("classic", "short"));
        note(
                "describe a missing group",
                () -> admin.describeConsumerGroups(List.of("missing")).all().get());
        for (ConfigResource resource : List.of(TOPIC, BROKER, GROUP, METRICS)) {
            note("describe " + resource, () -> describe(resource));
        }
        for (String setting : OF_TOPICS.split("\\s+", -1)) {
            note("create with " + setting, () -> create("new", true, setting));
            set(TOPIC, setting);
        }
        for (String setting : OF_BROKERS.split("\\s+", -1)) {
            set(BROKER, setting);
        }
        set(GROUP, "consumer.session.timeout.ms=50000");
        set(GROUP, "share.delivery.count.limit=3");
        set(METRICS, "interval.ms=5000");
        return seen;
    }

    private void create(String topic, boolean validateOnly, String... settings) throws Exception {
        Map<String, String> configs = new TreeMap<>();
        for (String setting : settings) {
            configs.put(entry(setting).name(), entry(setting).value());
        }
        admin.createTopics(
                        List.of(new NewTopic(topic, 1, (short) 1).configs(configs)),
                        new CreateTopicsOptions().validateOnly(validateOnly))
                .all()
                .get();
    }

    private void set(ConfigResource resource, String setting) throws Exception {
        AlterConfigOp change = new AlterConfigOp(entry(setting), AlterConfigOp.OpType.SET);
        AlterConfigsOptions options = new AlterConfigsOptions().validateOnly(true);
        note(
                "set " + resource.type() + " " + setting,
                () -> admin.incrementalAlterConfigs(Map.of(resource, List.of(change)), options)
                        .all()
                        .get());
    }

    private static ConfigEntry entry(String setting) {
        String[] parts = setting.split("=", 2);
        return new ConfigEntry(parts[0], parts[1]);
    }

    private void describe(ConfigResource resource) throws Exception {
        for (ConfigEntry entry : admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .entries()) {
            if (!entry.name().startsWith("tidemark.")) {
                String value = String.valueOf(entry.value())
                        .replace(folder.path().toString(), "<folder>")
                        .replaceAll(":\\d+", ":<port>");
                seen.put(resource.type() + " " + entry.name(), value + " from " + entry.source());
            }
        }
    }

    private void produce(String topic, String... settings) throws Exception {
        note("create " + topic, () -> {
            create(topic, false, settings);
            // The first producer waits for the leader. The second must not repeat a write that has too few replicas.
            send(topic, "1", Integer.MAX_VALUE);
            send(topic, "all", 0);
        });
    }

    private void send(String topic, String acks, int retries) throws Exception {
        try (var producer = new KafkaProducer<>(
                client(Map.of("acks", acks, "retries", retries)), new StringSerializer(), new StringSerializer())) {
            for (int days = -1; days <= 1; days++) {
                long timeMs = System.currentTimeMillis() + Duration.ofDays(days).toMillis();
                note(
                        "send to " + topic + " with acks=" + acks + " on day " + days,
                        () -> producer.send(new ProducerRecord<>(topic, 0, timeMs, "key", "book"))
                                .get());
            }
        }
    }

    private void consume(String protocol, String topic) {
        Map<String, Object> configs = client(
                Map.of("group.id", protocol + topic, "group.protocol", protocol, "auto.offset.reset", "earliest"));
        try (var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            if (consumer.poll(Duration.ofMinutes(1)).isEmpty()) {
                throw new AssertionError("No record of " + topic + " by the protocol " + protocol);
            }
        }
    }

    private Map<String, Object> client(Map<String, Object> more) {
        Map<String, Object> configs = new TreeMap<>(more);
        configs.put("bootstrap.servers", folder.bootstrapServers());
        return configs;
    }

    private void note(String step, Action action) throws Exception {
        try {
            action.run();
            seen.put(step, "ok");
        } catch (ExecutionException | KafkaException e) {
            seen.put(step, (e.getCause() == null ? e : e.getCause()).getClass().getSimpleName());
        }
    }

    private interface Action {
        void run() throws Exception;
    }

    @Override
    public void close() {
        admin.close();
    }
}
