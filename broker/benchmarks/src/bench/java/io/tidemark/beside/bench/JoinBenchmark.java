package io.tidemark.beside.bench;

import io.tidemark.beside.bench.Contender.Running;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures how long a new consumer takes from its subscription to its first record, in a new group on a warm cluster,
 * for each group protocol. All clusters run at the same time and take turns. Arguments: an ignored one, the number of
 * rounds, and the name of Apache Kafka.
 *
 * <p>With the consumer protocol, a consumer waits twice or three times for {@code retry.backoff.ms} while it joins, whatever
 * the broker does. Tidemark's own consumers therefore have a short backoff, and this is also measured without it.
 */
final class JoinBenchmark {
    private static final String TOPIC = "orders";
    /** The protocols of one round. The consumer protocol is measured more often, because it differs least. */
    private static final List<String> PROTOCOLS =
            List.of("classic", "consumer", "consumer", "consumer", "consumer", "consumer", "share");

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int WARM_UP_ROUNDS = 2;
    /** The setting of the consumers that Tidemark creates. */
    private static final Map<String, String> SHORT_BACKOFF = Map.of("retry.backoff.ms", "10");

    private record Setup(String name, Contender contender, Map<String, String> consumerSettings) {}

    private JoinBenchmark() {}

    public static void main(String[] args) throws Exception {
        int rounds = Integer.parseInt(args[1]);
        List<Setup> setups = List.of(
                new Setup("Tidemark", Contender.named("tidemark"), SHORT_BACKOFF),
                new Setup("Tidemark, consumers with Kafka's defaults", Contender.named("tidemark"), Map.of()),
                new Setup(args[2], Contender.named("kafka-test-kit"), Map.of()),
                new Setup(args[2] + ", Tidemark's settings", Contender.named("same-settings"), SHORT_BACKOFF));
        List<Running> clusters = new ArrayList<>();
        for (Setup setup : setups) {
            Running cluster = setup.contender().start(3);
            clusters.add(cluster);
            writeRecord(cluster.bootstrapServers());
        }
        Map<String, List<Double>> tookMs = new LinkedHashMap<>();
        int groups = 0;
        for (int round = 0; round < WARM_UP_ROUNDS + rounds; round++) {
            for (String protocol : PROTOCOLS) {
                for (int i = 0; i < setups.size(); i++) {
                    Setup setup = setups.get(i);
                    Map<String, Object> settings = new HashMap<>(setup.consumerSettings());
                    settings.put("bootstrap.servers", clusters.get(i).bootstrapServers());
                    settings.put("group.id", "group-" + groups++);
                    double ms = join(settings, protocol);
                    if (round >= WARM_UP_ROUNDS) {
                        tookMs.computeIfAbsent(
                                        String.format("%-9s %-42s", protocol, setup.name()), key -> new ArrayList<>())
                                .add(ms);
                    }
                }
            }
        }
        System.out.printf(
                "Subscription of a new consumer to its first record; Java %s, %d cores; ms%n",
                System.getProperty("java.version"), Runtime.getRuntime().availableProcessors());
        tookMs.forEach(JoinBenchmark::print);
        for (Running cluster : clusters) {
            cluster.close();
        }
        System.exit(0);
    }

    private static void writeRecord(String bootstrapServers) throws Exception {
        Map<String, Object> address = Map.of("bootstrap.servers", bootstrapServers);
        try (Admin admin = Admin.create(address);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(address, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 3))).all().get();
            producer.send(new ProducerRecord<>(TOPIC, "key", "value")).get();
        }
    }

    private static double join(Map<String, Object> settings, String protocol) throws Exception {
        if (protocol.equals("share")) {
            return joinShareGroup(settings);
        }
        settings.put("group.protocol", protocol);
        settings.put("auto.offset.reset", "earliest");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            long startNanos = System.nanoTime();
            consumer.subscribe(List.of(TOPIC));
            return firstRecordMs(consumer.poll(LIMIT), startNanos);
        }
    }

    private static double joinShareGroup(Map<String, Object> settings) throws Exception {
        try (Admin admin = Admin.create(settings)) {
            ConfigResource group = new ConfigResource(
                    ConfigResource.Type.GROUP, settings.get("group.id").toString());
            AlterConfigOp earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(group, List.of(earliest)))
                    .all()
                    .get();
        }
        try (KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            long startNanos = System.nanoTime();
            consumer.subscribe(List.of(TOPIC));
            return firstRecordMs(consumer.poll(LIMIT), startNanos);
        }
    }

    private static double firstRecordMs(ConsumerRecords<String, String> records, long startNanos) {
        if (records.isEmpty()) {
            throw new IllegalStateException("There was no record within " + LIMIT);
        }
        return (System.nanoTime() - startNanos) / (double) TimeUnit.MILLISECONDS.toNanos(1);
    }

    private static void print(String name, List<Double> tookMs) {
        double[] sorted =
                tookMs.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        double middle = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        System.out.printf(
                "%s n %d  median %.0f (%.0f to %.0f)%n",
                name, sorted.length, middle, sorted[0], sorted[sorted.length - 1]);
    }
}
