package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.tidemark.internal.content.layout.LogDirectories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster starts with the saved data of another cluster. */
class SavedClusterIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Map<String, String> BILLING = Map.of("group.id", "billing", "enable.auto.commit", "false");

    @TempDir
    private Path temp;

    @Test
    void theFolderTakesTheSpaceOfTheRecordsThatExist() throws Exception {
        Path saved = temp.resolve("saved");
        try (Cluster cluster = Cluster.builder()
                .topic("orders", topic -> topic.config("preallocate", "true").config("segment.bytes", "8388608"))
                .topic("gone")
                .start()) {
            var producer = cluster.clients().producer(String.class, String.class);
            producer.send(new ProducerRecord<>("gone", "x".repeat(500_000))).get();
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>("orders", "x".repeat(5_000))).get();
            }
            cluster.clients().admin().deleteTopics(List.of("gone")).all().get();
            cluster.awaitMetadata(Duration.ofSeconds(30));

            cluster.saveTo(saved);
        }

        try (var files = Files.walk(saved)) {
            assertThat(files.filter(Files::isRegularFile)
                            .mapToLong(file -> file.toFile().length())
                            .sum())
                    .isBetween(15_000L, 300_000L);
        }
        try (Cluster another = Cluster.builder().from(saved).start()) {
            assertThat(another.topic("orders")).hasRecords(3);
        }
    }

    @Test
    void aRunningClusterIsSavedAndGoesOn() throws Exception {
        Path saved = temp.resolve("saved");
        try (Cluster cluster = Cluster.builder().brokers(3).topic("orders").start()) {
            prepare(cluster);

            cluster.saveTo(saved);

            send(cluster, "third");
            assertThat(cluster.partition("orders", 0)).eventually().hasHighWatermark(3);
            for (int round = 0; round < 2; round++) {
                try (Cluster another = Cluster.builder()
                        .brokers(3)
                        .topic("orders")
                        .topic("more")
                        .from(saved)
                        .start()) {
                    assertPrepared(another);
                    assertThat(another.topics()).containsExactly("more", "orders");
                    assertThat(another.clusterId()).isEqualTo(cluster.clusterId());
                    send(another, "another third");
                    assertThat(another.partition("orders", 0)).eventually().hasHighWatermark(3);
                    assertThatIllegalStateException()
                            .isThrownBy(another::reset)
                            .withMessageContaining("was started from the data in [" + saved + "]");
                }
            }
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.saveTo(saved))
                    .withMessage("Cannot save the cluster to [" + saved
                            + "]: there is something in it; name an empty folder");
        }
    }

    @Test
    void theFolderOfAClosedClusterDoes() throws Exception {
        UnaryOperator<Cluster.Builder> layout =
                builder -> builder.brokers(2).controllers(1).combined(true);
        Path kept;
        try (Cluster cluster = layout.apply(Cluster.builder())
                .directory(temp)
                .keepFiles(true)
                .topic("orders")
                .start()) {
            prepare(cluster);
            kept = cluster.directory();
        }

        try (Cluster another = layout.apply(Cluster.builder()).from(kept).start()) {
            assertPrepared(another);
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cluster.builder().brokers(1).from(kept).start())
                .withMessage("Folder [" + kept + "] has the data of the nodes [broker-1, broker-2], but the cluster is"
                        + " to have [broker-1, controller-1001]: set brokers(), controllers() and combined() to"
                        + " match the data");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/data", "/data/fast,/data/slow"})
    void deletedRecordsStayDeletedAlsoOnABrokerThatWasDown(String logDirs) throws Exception {
        Path saved = temp.resolve("saved");
        Cluster.Builder builder = Cluster.builder().brokers(2).config("log.dirs", logDirs);
        // With two directories, each of them gets one of the topics.
        List<String> topics = List.of("orders", "bills");
        try (Cluster cluster = builder.topic("orders").topic("bills").start()) {
            for (String topic : topics) {
                send(cluster, topic, "first");
                send(cluster, topic, "second");
                cluster.clients()
                        .admin()
                        .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(1)))
                        .all()
                        .get(20, TimeUnit.SECONDS);
            }
            cluster.broker(2).kill();
            cluster.saveTo(saved);
        }

        try (Cluster another = builder.from(saved).start()) {
            for (String topic : topics) {
                assertThat(another.topic(topic)).eventually().hasValues("second");
            }
        }
        for (String broker : List.of("broker-1", "broker-2")) {
            List<String> lines = new ArrayList<>();
            for (Path directory : LogDirectories.in(saved.resolve(broker))) {
                lines.addAll(Files.readAllLines(directory.resolve("log-start-offset-checkpoint")));
            }
            assertThat(lines).as(broker).containsOnlyOnce("orders 0 1", "bills 0 1");
        }
    }

    @Test
    void aFolderWhoseTextFilesGotCrlfOpensAndOneOfALaterFormatDoesNot() throws Exception {
        Path saved = temp.resolve("saved");
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            prepare(cluster);
            cluster.saveTo(saved);
        }
        Path format = saved.resolve("tidemark.properties");
        assertThat(format).hasContent("format=2\ncomplete=true");
        try (Stream<Path> files = Files.walk(saved)) {
            for (Path file : files.filter(each -> each.toString().matches(".*(properties|metadata|-checkpoint|-state)"))
                    .toList()) {
                Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));
            }
        }
        try (Cluster another = Cluster.builder().from(saved).start()) {
            assertPrepared(another);
        }

        Files.writeString(format, "format=3\n");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cluster.builder().from(saved).start())
                .withMessageContaining("has the format [3]");
        Files.writeString(format, "");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cluster.builder().from(saved).start())
                .withMessageContaining("names no format");
        Files.writeString(format, "format=2\ncomplete=false\n");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cluster.builder().from(saved).start())
                .withMessageContaining("is incomplete");
    }

    @Test
    void aFolderWithoutDataIsRefused() throws Exception {
        Path empty = Files.createDirectory(temp.resolve("empty"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cluster.builder().from(empty).start())
                .withMessageStartingWith(
                        "Folder [" + empty + "] has no node's data folder with a meta.properties in it");
    }

    private static void prepare(Cluster cluster) throws Exception {
        send(cluster, "first");
        send(cluster, "second");
        Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, BILLING);
        consumer.assign(List.of(ORDERS));
        consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(1)), Duration.ofSeconds(20));
    }

    private static void assertPrepared(Cluster cluster) {
        assertThat(cluster.partition("orders", 0)).hasFullIsr().eventually().hasHighWatermark(2);
        Map<TopicPartition, OffsetAndMetadata> committed = cluster.clients()
                .consumer(String.class, String.class, BILLING)
                .committed(Set.of(ORDERS), Duration.ofSeconds(20));
        assertThat(committed.get(ORDERS).offset()).isEqualTo(1);
    }

    private static void send(Cluster cluster, String value) throws Exception {
        send(cluster, "orders", value);
    }

    private static void send(Cluster cluster, String topic, String value) throws Exception {
        cluster.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>(topic, 0, "key", value))
                .get(20, TimeUnit.SECONDS);
    }
}
