package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.PartitionTiers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;

/** A cluster with a tiered topic of one partition, and clients that write and read it. */
abstract class TieredOrders {
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    Cluster cluster;
    PartitionHandle orders;
    PartitionTiers tiers;
    Producer<String, String> producer;

    /** Each record that was written, as {@link #read} shows it. */
    final List<String> written = new ArrayList<>();

    static Cluster.Builder builder(int brokers) {
        return Cluster.builder().brokers(brokers).config("remote.log.storage.system.enable", "true");
    }

    /** @param configs names and values of topic configs in turn */
    void start(int brokers, String... configs) {
        use(builder(brokers)
                .topic("orders", topic -> {
                    topic.replicas(0, IntStream.rangeClosed(1, brokers).toArray())
                            .config("remote.storage.enable", "true")
                            .config("index.interval.bytes", "100");
                    for (int i = 0; i < configs.length; i += 2) {
                        topic.config(configs[i], configs[i + 1]);
                    }
                })
                .start());
    }

    void use(Cluster started) {
        cluster = started;
        orders = cluster.partition("orders", 0);
        tiers = orders.tiers();
        producer = cluster.clients().producer(String.class, String.class, Map.of("linger.ms", "0"));
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Writes records in batches of the same size, and returns the last offset. */
    long write(int count) throws Exception {
        long offset = -1;
        for (int i = 0; i < count; i++) {
            String value = "order-" + (100 + written.size());
            RecordMetadata sent = producer.send(new ProducerRecord<>(
                            "orders", 0, cluster.clock().now().toEpochMilli(), null, value))
                    .get();
            offset = sent.offset();
            written.add(offset + " " + sent.timestamp() + " " + value);
        }
        return offset;
    }

    /** Returns a read_committed consumer that fails if its offset is out of range. */
    Consumer<String, String> consumerAt(long offset) {
        Consumer<String, String> consumer = cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of(
                                "auto.offset.reset",
                                "none",
                                "enable.auto.commit",
                                "false",
                                "isolation.level",
                                "read_committed"));
        consumer.assign(List.of(ORDERS));
        consumer.seek(ORDERS, offset);
        return consumer;
    }

    static List<String> read(Consumer<String, String> consumer, int count) {
        return readUntil(consumer, read -> read.size() >= count);
    }

    static List<String> readUntil(Consumer<String, String> consumer, Predicate<List<String>> isDone) {
        List<String> read = new ArrayList<>();
        until("the consumer is done", () -> {
            consumer.poll(Duration.ofMillis(10))
                    .forEach(record -> read.add(record.offset() + " " + record.timestamp() + " " + record.value()));
            return isDone.test(read);
        });
        return read;
    }

    void assertAllAreRead() {
        try (Consumer<String, String> consumer = consumerAt(0)) {
            assertThat(read(consumer, written.size())).isEqualTo(written);
        }
    }

    /** Sets topic configs, given as names and values in turn. */
    void alter(String... configs) throws Exception {
        List<AlterConfigOp> changes = new ArrayList<>();
        for (int i = 0; i < configs.length; i += 2) {
            changes.add(new AlterConfigOp(new ConfigEntry(configs[i], configs[i + 1]), AlterConfigOp.OpType.SET));
        }
        cluster.clients()
                .admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "orders"), changes))
                .all()
                .get();
    }

    long remoteSegmentCount() throws IOException {
        try (Stream<Path> files = Files.list(cluster.directory().resolve("remote-storage/orders-0"))) {
            return files.filter(file -> file.toString().endsWith(".log")).count();
        }
    }

    static void until(String alias, Callable<Boolean> condition) {
        Awaitility.await(alias)
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(60))
                .until(condition);
    }
}
