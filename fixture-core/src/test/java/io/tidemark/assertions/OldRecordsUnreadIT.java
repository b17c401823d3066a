package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.RunningTests;
import io.tidemark.errors.ClusterException;
import io.tidemark.evidence.Evidence;
import io.tidemark.internal.content.files.ReplicaFiles;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Damages the first batch of a log, so that each check fails which reads the log from its start. */
class OldRecordsUnreadIT {
    private static final int OLD_RECORDS = 2_500;

    @Test
    void auditStallsAndEvidenceReadNoOldRecords() throws Exception {
        try (Cluster cluster =
                Cluster.builder().topic("orders", topic -> topic.partitions(1)).start()) {
            Producer<String, String> shop =
                    cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
            shop.initTransactions();
            write(shop, OLD_RECORDS);
            commitAll(cluster);
            damageFirstBatch(cluster);

            try (AutoCloseable test = RunningTests.of(cluster).begin("later");
                    ClusterAudit audit = ClusterAudit.on(cluster)) {
                write(shop, 1);
                commitAll(cluster);

                assertThat(audit).hasNoHarm();
                assertThat(cluster.topic("orders")).hasNoStallLongerThan(Duration.ofMinutes(5));
                assertThat(cluster.group("billing")).hasNoStallLongerThan(Duration.ofMinutes(5));
            }
            Evidence evidence = Evidence.of(cluster, "later", null);
            assertThat(evidence.records().get("orders-0")).hasSize(2_000);
            assertThat(evidence.findings()).contains("lacks up to 501 older records");
        }
    }

    private static void write(Producer<String, String> shop, int count) {
        shop.beginTransaction();
        for (int i = 0; i < count; i++) {
            var _ = shop.send(new ProducerRecord<>("orders", "x".repeat(200)));
        }
        shop.commitTransaction();
    }

    private static void commitAll(Cluster cluster) throws Exception {
        OffsetAndMetadata end =
                new OffsetAndMetadata(cluster.partition("orders", 0).highWatermark());
        cluster.clients()
                .admin()
                .alterConsumerGroupOffsets("billing", Map.of(new TopicPartition("orders", 0), end))
                .all()
                .get();
    }

    private static void damageFirstBatch(Cluster cluster) throws Exception {
        Path folder = ClusterInternals.running(cluster).nodes().broker(1).file("orders-0");
        try (RandomAccessFile log =
                new RandomAccessFile(ReplicaFiles.segment(folder, 0).toFile(), "rw")) {
            log.seek(Long.BYTES);
            log.writeInt(1);
        }
        assertThatThrownBy(() -> cluster.partition("orders", 0).recordsOn(1)).isInstanceOf(ClusterException.class);
    }
}
