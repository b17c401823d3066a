package io.tidemark.chaos.internal.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterCopiesIT {
    @Test
    void copyKeepsRecordsWhoseRetentionHasRunOut(@TempDir Path folder) throws Exception {
        try (Cluster own = Cluster.builder()
                .config("log.initial.task.delay.ms", "0")
                .config("log.retention.check.interval.ms", "20")
                .topic("bills", topic -> topic.partitions(1))
                .start()) {
            ClusterRecording recording = ClusterRecording.save(own, folder.resolve("own.zip"));
            try (ClusterCopies copies = new ClusterCopies(
                            recording,
                            recording.start().plus(recording.length()),
                            Map.of(),
                            folder.resolve("copy.zip"));
                    Cluster copy = copies.open()) {
                sendExpired(copy);

                sendExpired(own);
                await("the retention of the test's cluster")
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> own.partition("bills", 0).logStartOffset() == 1);

                assertThat(copy.partition("bills", 0).readCommittedRecords()).hasSize(1);
            }
        }
    }

    private static void sendExpired(Cluster cluster) throws Exception {
        cluster.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>("bills", 0, 1L, "key", "of 1970"))
                .get();
    }
}
