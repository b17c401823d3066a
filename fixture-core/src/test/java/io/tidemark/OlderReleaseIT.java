package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OlderReleaseIT {
    private static final String RELEASE = "tidemark.kafka.release";
    private static final ConfigResource ORDERS = new ConfigResource(ConfigResource.Type.TOPIC, "orders");

    @ParameterizedTest
    @ValueSource(strings = {"3.3", "3.9"})
    void clientsWorkWithWhatTheReleaseHas(String release) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .config(RELEASE, release)
                .topic("orders")
                .start()) {
            Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
            long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", 0, tomorrow, "key", "book"))
                    .get();
            producer.commitTransaction();
            Consumer<String, String> consumer = cluster.clients()
                    .consumer(
                            String.class,
                            String.class,
                            Map.of("group.id", "billing", "isolation.level", "read_committed"));
            consumer.subscribe(List.of("orders"));

            assertThat(consumer.poll(Duration.ofSeconds(30))).hasSize(1);
            consumer.commitSync();
            assertThat(cluster.topic("orders")).hasValues("book");
        }
    }

    @Test
    void clientsFailWithWhatTheReleaseLacks() {
        try (Cluster cluster =
                Cluster.builder().config(RELEASE, "3.9").topic("orders").start()) {
            Consumer<String, String> consumer =
                    cluster.clients().consumer(String.class, String.class, Map.of("group.protocol", "consumer"));
            consumer.subscribe(List.of("orders"));
            Map<String, FeatureUpdate> upgrade =
                    Map.of("metadata.version", new FeatureUpdate((short) 25, UpgradeType.UPGRADE));

            assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(30)))
                    .isInstanceOf(UnsupportedVersionException.class);
            assertThatThrownBy(() -> cluster.clients()
                            .admin()
                            .updateFeatures(upgrade, new UpdateFeaturesOptions())
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidUpdateVersionException.class);
        }
    }

    @Test
    void topicsHaveTheConfigsOfTheRelease() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .config("log.message.timestamp.difference.max.ms", "60000")
                .config("log.segment.bytes", "10000")
                .config(RELEASE, "3.6")
                .topic("orders", topic -> topic.config("message.format.version", "2.8"))
                .topic(
                        "short",
                        topic -> topic.config("min.insync.replicas", "2").config("internal.segment.bytes", "500"))
                .start()) {
            Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("retries", 1));

            assertThat(described(cluster))
                    .containsEntry("segment.bytes", "10000")
                    .containsEntry("message.downconversion.enable", "true")
                    .doesNotContainKey("compression.zstd.level");
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", 0, 1L, "key", "old"))
                            .get())
                    .hasCauseInstanceOf(InvalidTimestampException.class);
            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>("short", "book")).get())
                    .hasCauseInstanceOf(NotEnoughReplicasException.class);
            assertThatThrownBy(() -> set(cluster, "compression.zstd.level", "5"))
                    .hasCauseInstanceOf(InvalidConfigurationException.class);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.createTopic("late", topic -> topic.config("compression.zstd.level", "5")))
                    .withMessageContaining("newer than the release");
        }
    }

    @ParameterizedTest
    @CsvSource({"3.6, 4.4, segment.bytes", "4.4, 3.6, internal.segment.bytes"})
    void aTopicOpensWithTheConfigsOfAnotherRelease(String first, String second, String size, @TempDir Path folder)
            throws Exception {
        String foreign = first.equals("3.6") ? "message.downconversion.enable" : "remote.log.copy.disable";
        try (Cluster cluster = Cluster.builder()
                .config(RELEASE, first)
                .config("cluster.features", "metadata.version=3.6")
                .topic("orders", topic -> topic.config(size, "100").config(foreign, "false"))
                .start()) {
            cluster.saveTo(folder.resolve("saved"));
        }
        try (Cluster cluster = Cluster.builder()
                .config(RELEASE, second)
                .from(folder.resolve("saved"))
                .start()) {
            Producer<String, String> producer = cluster.clients().producer(String.class, String.class, Map.of());
            set(cluster, "retention.ms", "3600000");
            producer.send(new ProducerRecord<>("orders", "book")).get();

            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "x".repeat(100)))
                            .get())
                    .hasCauseInstanceOf(RecordBatchTooLargeException.class);
        }
    }

    private static void set(Cluster cluster, String name, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        cluster.clients()
                .admin()
                .incrementalAlterConfigs(Map.of(ORDERS, List.of(change)))
                .all()
                .get();
    }

    private static Map<String, String> described(Cluster cluster) throws Exception {
        return cluster.clients().admin().describeConfigs(List.of(ORDERS)).all().get().get(ORDERS).entries().stream()
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    @Test
    void refusesAReleaseThatItDoesNotKnow() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cluster.builder().config(RELEASE, "2.8"))
                .withMessageContaining("[2.8]")
                .withMessageContaining("3.3");
    }
}
