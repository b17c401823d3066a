package io.tidemark.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Writes the content of the stored test files. It compiles with every commit that has written one. */
final class SampleCluster {
    private SampleCluster() {}

    static Cluster.Builder builder() {
        return Cluster.builder()
                .brokers(2)
                .config("offsets.topic.num.partitions", "2")
                .config("transaction.state.log.num.partitions", "1")
                .config("log.index.size.max.bytes", "1024")
                .config("log.index.interval.bytes", "100")
                .config("metadata.log.max.record.bytes.between.snapshots", "2000")
                // The files are opened years later.
                .config("log.retention.ms", "-1")
                .config("transaction.abort.timed.out.transaction.cleanup.interval.ms", "3600000")
                .config("offsets.retention.minutes", String.valueOf(Integer.MAX_VALUE));
    }

    /** Writes all codecs, headers, nulls, several segments and leader epochs, deletions, and configs. */
    static void writeTopics(Cluster cluster) throws Exception {
        cluster.createTopic("orders", topic -> topic.partitions(2).config("segment.ms", "2500"));
        cluster.createTopic(
                "prices",
                topic -> topic.partitions(1)
                        .config("cleanup.policy", "compact")
                        .config("min.compaction.lag.ms", "3000000000000")
                        .config("message.timestamp.type", "LogAppendTime"));
        cluster.createTopic("empty", topic -> topic.partitions(1).replicationFactor(1));
        cluster.createTopic("deleted", topic -> topic.partitions(1));
        long timeMs = 1_700_000_000_000L;
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            try (Producer<String, String> producer =
                    producer(cluster, Map.of("compression.type", codec, "linger.ms", "9000"))) {
                for (int i = 0; i < 4; i++) {
                    timeMs += 500;
                    ProducerRecord<String, String> record =
                            new ProducerRecord<>("orders", i % 2, timeMs, i == 2 ? null : codec + i, "größe " + i);
                    record.headers().add("codec", codec.getBytes(UTF_8)).add("flag", null);
                    producer.send(record);
                }
                producer.send(new ProducerRecord<>("prices", "tea", codec.equals("lz4") ? null : codec));
            }
            cluster.leadership()
                    .elect("orders", 0, 3 - cluster.partition("orders", 0).leader());
        }
        Admin admin = cluster.clients().admin();
        admin.deleteTopics(List.of("deleted")).all().get();
        admin.deleteRecords(Map.of(new TopicPartition("orders", 1), RecordsToDelete.beforeOffset(1)))
                .all()
                .get();
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, "empty"), set("max.message.bytes", "4321"),
                        new ConfigResource(ConfigResource.Type.BROKER, ""), set("message.max.bytes", "654321")))
                .all()
                .get();
    }

    /** Writes the offsets of a group, and committed and aborted transactions with offsets. */
    static void writeGroupAndTransactions(Cluster cluster, String protocol) {
        String name = "bills-" + protocol;
        cluster.createTopic(name, topic -> topic.partitions(1));
        try (Consumer<String, String> consumer = cluster.clients()
                        .consumer(
                                String.class,
                                String.class,
                                Map.of("group.id", name, "group.protocol", protocol, "enable.auto.commit", "false"));
                Producer<String, String> producer = producer(cluster, Map.of("transactional.id", name))) {
            consumer.subscribe(List.of("orders"));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(50));
            }
            consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(7, "plain")));
            producer.initTransactions();
            for (int i = 1; i <= 4; i++) {
                String outcome = i % 2 == 1 ? "committed" : "aborted";
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(name, "bill" + i, outcome));
                producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition("orders", 1), new OffsetAndMetadata(i, outcome)),
                        consumer.groupMetadata());
                producer.flush();
                if (i % 2 == 1) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
    }

    /** Leaves the transaction with the id {@code open} open. */
    static void writeOpenTransaction(Cluster cluster) throws Exception {
        cluster.createTopic("open", topic -> topic.partitions(1));
        Producer<String, String> producer =
                producer(cluster, Map.of("transactional.id", "open", "transaction.timeout.ms", "900000"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("open", "bill", "undecided")).get();
        // With a timeout, the producer would abort the transaction.
        producer.close(Duration.ZERO);
    }

    static Producer<String, String> producer(Cluster cluster, Map<String, String> config) {
        return cluster.clients().producer(String.class, String.class, config);
    }

    private static List<AlterConfigOp> set(String name, String value) {
        return List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET));
    }
}
