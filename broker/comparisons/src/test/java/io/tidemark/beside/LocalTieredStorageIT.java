package io.tidemark.beside;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.state.ReplicaRecord;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.server.log.remote.metadata.storage.serialization.RemoteLogMetadataSerde;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadataUpdate;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Apache Kafka's own {@code RemoteStorageManager} for tests as a plugin. The first test uses only clients, so it
 * also runs with {@code -Dtidemark.backend=apache-kafka}.
 */
class LocalTieredStorageIT {
    private static final String STORE = "org.apache.kafka.server.log.remote.storage.LocalTieredStorage";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path folder;

    private Cluster.Builder builder() {
        return Cluster.builder()
                .config("remote.log.storage.system.enable", "true")
                .config("remote.log.storage.manager.class.name", STORE)
                .config("rsm.config.dir", folder.toString())
                .config("remote.log.metadata.manager.listener.name", "PLAINTEXT")
                .config("log.initial.task.delay.ms", "0")
                .config("log.retention.check.interval.ms", "100")
                // Each batch gets a segment, which leaves the disk as soon as it is copied.
                .topic(
                        "orders",
                        topic -> topic.config("remote.storage.enable", "true")
                                .config("internal.segment.bytes", "100")
                                .config("local.retention.bytes", "1"));
    }

    @Test
    void segmentsAreCopiedReadAndDeletedAndKafkaDecodesTheirMetadata() throws Exception {
        try (Cluster cluster = builder().start()) {
            Admin admin = cluster.clients().admin();
            Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            long laterMs = System.currentTimeMillis() + 600_000;
            producer.send(new ProducerRecord<>("orders", 0, laterMs, null, "committed"))
                    .get();
            producer.commitTransaction();
            until("three segments are only remote", () -> offset(admin, OffsetSpec.earliestLocal()) == 3);

            assertThat(offset(admin, OffsetSpec.earliest())).isZero();
            assertThat(offset(admin, OffsetSpec.latestTiered())).isEqualTo(2);
            assertThat(offset(admin, OffsetSpec.earliestPendingUpload())).isEqualTo(3);
            assertThat(offset(admin, OffsetSpec.forTimestamp(laterMs))).isEqualTo(2);
            assertThat(read(cluster, ORDERS, 1))
                    .extracting(ConsumerRecord::offset)
                    .containsExactly(2L);

            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            assertThat(read(cluster, new TopicPartition("__remote_log_metadata", 0), 8))
                    .map(record -> describe(new RemoteLogMetadataSerde().deserialize(record.value())))
                    .containsExactly(
                            "0-0 {0=0} 75 bytes",
                            "COPY_SEGMENT_FINISHED",
                            "1-1 {0=1} 78 bytes, aborts",
                            "COPY_SEGMENT_FINISHED",
                            "2-2 {0=2} 77 bytes",
                            "COPY_SEGMENT_FINISHED",
                            "DELETE_SEGMENT_STARTED",
                            "DELETE_SEGMENT_FINISHED");
            try (Stream<Path> files = Files.walk(folder)) {
                assertThat(files.filter(file -> file.toString().endsWith(".log")))
                        .hasSize(2);
            }
        }
    }

    @Test
    void followerIsRebuiltFromThePlugin() throws Exception {
        try (Cluster cluster = builder().brokers(2).start()) {
            PartitionHandle orders = cluster.partition("orders", 0);
            Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
            orders.tiers()
                    .awaitTiered(producer.send(new ProducerRecord<>("orders", "first"))
                            .get()
                            .offset());
            int follower = 3 - orders.leader();
            cluster.broker(follower).stop();
            orders.tiers()
                    .awaitTiered(producer.send(new ProducerRecord<>("orders", "second"))
                            .get()
                            .offset());

            cluster.broker(follower).restart();

            assertThat(orders).eventually().hasIsr(1, 2);
            assertThat(orders.recordsOn(follower))
                    .extracting(ReplicaRecord::valueText)
                    .containsExactly("first", "second");
        }
    }

    @Test
    void classPathOfTheStoreComesFirstAndItsFailuresAreShown() throws Exception {
        Path classes = Path.of(FullStore.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (Cluster cluster = builder()
                .config("remote.log.storage.manager.class.name", FullStore.class.getName())
                .config("remote.log.storage.manager.class.path", classes.toString())
                .start()) {
            Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
            producer.send(new ProducerRecord<>("orders", "first")).get();
            producer.send(new ProducerRecord<>("orders", "second")).get();

            until("the failure is shown", () -> cluster.describe().contains("full, in a PluginClassLoader"));
            assertThat(cluster.partition("orders", 0).tiers()).hasOnlyLocal(0);
        }
        assertThatThrownBy(() -> builder()
                        .config("remote.log.storage.manager.class.path", "missing/*")
                        .start())
                .hasMessageContaining("remote.log.storage.manager.class.path has [missing/*]");
    }

    /** A store that accepts no segment. */
    public static final class FullStore implements RemoteStorageManager {
        @Override
        public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
                RemoteLogSegmentMetadata segment, LogSegmentData data) throws RemoteStorageException {
            throw new RemoteStorageException(
                    "full, in a " + getClass().getClassLoader().getClass().getSimpleName());
        }

        @Override
        public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int from) {
            return InputStream.nullInputStream();
        }

        @Override
        public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int from, int to) {
            return InputStream.nullInputStream();
        }

        @Override
        public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) {
            return InputStream.nullInputStream();
        }

        @Override
        public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) {}

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }

    private static String describe(RemoteLogMetadata metadata) {
        return metadata instanceof RemoteLogSegmentMetadata segment
                ? segment.startOffset() + "-" + segment.endOffset() + " " + segment.segmentLeaderEpochs() + " "
                        + segment.segmentSizeInBytes() + " bytes" + (segment.isTxnIdxEmpty() ? "" : ", aborts")
                : ((RemoteLogSegmentMetadataUpdate) metadata).state().name();
    }

    private static long offset(Admin admin, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(ORDERS, spec))
                .partitionResult(ORDERS)
                .get()
                .offset();
    }

    private static List<ConsumerRecord<byte[], byte[]>> read(Cluster cluster, TopicPartition partition, int count) {
        Consumer<byte[], byte[]> consumer =
                cluster.clients().consumer(byte[].class, byte[].class, Map.of("isolation.level", "read_committed"));
        consumer.assign(List.of(partition));
        List<ConsumerRecord<byte[], byte[]>> read = new ArrayList<>();
        until(count + " records are read", () -> {
            consumer.poll(Duration.ofMillis(10)).forEach(read::add);
            return read.size() >= count;
        });
        return read;
    }

    private static void until(String alias, Callable<Boolean> condition) {
        Awaitility.await(alias)
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(60))
                .until(condition);
    }
}
