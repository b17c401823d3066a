package io.tidemark.internal.observe.recording;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.OpenTransaction;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.internal.content.files.ReplicaFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ClusterRecordingIT {
    private Path file;
    private Cluster cluster;

    @BeforeEach
    void startCluster(@TempDir Path folder) {
        file = folder.resolve("cluster.zip");
        cluster = Cluster.builder().brokers(2).topic("orders").start();
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void openTransactionCanBeCommittedInTheOpenedCluster() {
        OpenTransaction billing = cluster.transactions()
                .open("billing", cluster.partition("orders", 0), Duration.ofMinutes(10), List.of("one"));
        Instant then = instant();
        billing.abort();

        try (Cluster opened = open(then)) {
            assertThat(opened.partition("orders", 0)).hasHighWatermark(1).hasLastStableOffset(0);
            assertThat(opened.transaction("billing")).eventually().hasState("Ongoing");
            opened.transactions()
                    .resume("billing", billing.producerId(), billing.producerEpoch())
                    .commit();
            assertThat(opened.topic("orders")).eventually().readCommitted().hasValues("one");
        }
    }

    @Test
    void clockContinuesAtTheInstant() throws Exception {
        cluster.clock().advance(Duration.ofDays(2));
        send(cluster, "one");
        Instant then = instant();

        try (Cluster opened = open(then)) {
            send(opened, "two");

            assertThat(opened.clock().now()).isBetween(then, then.plus(Duration.ofMinutes(2)));
            assertThat(opened.topic("orders")).hasValues("one", "two");
        }
    }

    @Test
    void clusterWhoseNodesAreAllDownIsSaved() throws Exception {
        send(cluster, "one");
        cluster.broker(1).kill();
        send(cluster, "two");
        cluster.broker(2).kill();
        cluster.controller().kill();

        try (Cluster opened = open(cluster.clock().now())) {
            assertThat(opened.topic("orders")).hasValues("one", "two");
        }
    }

    @Test
    void tornLogOfANodeWithoutPowerHidesNeitherTimelineNorRecording() throws Exception {
        cluster.broker(2).kill();
        Path log = ReplicaFiles.segment(cluster.broker(2).logDirectory().resolve("__cluster_metadata-0"), 0);
        byte[] torn = Files.readAllBytes(log);
        Arrays.fill(torn, RecordBatch.LOG_OVERHEAD_BYTES, torn.length, (byte) 0);
        Files.write(log, torn);

        assertThat(cluster.timeline()).anyMatch(event -> event.toString().equals("TOPIC orders: created"));
        try (Cluster opened = open(instant())) {
            assertThat(opened.topics()).containsExactly("orders");
        }
    }

    @Test
    void recordsOfALaterTopicWithTheSameNameAreNotShown() throws Exception {
        send(cluster, "old");
        Instant then = instant();
        cluster.reset();
        send(cluster, "new");

        try (Cluster opened = open(then)) {
            assertThat(opened.topic("orders")).hasNoRecords();
            assertThat(opened.timeline()).anyMatch(event -> event.text().contains("its topic was deleted later"));
        }
    }

    @Test
    void recordsThatRetentionHasDeletedAreReported() throws Exception {
        send(cluster, "one");
        Instant then = instant();
        cluster.clock().advance(Duration.ofDays(8));
        await("the deletion")
                .until(() -> cluster.partition("orders", 0).recordsOn(1).isEmpty());

        try (Cluster opened = open(then)) {
            assertThat(opened.partition("orders", 0)).hasLogStartOffset(1);
            assertThat(opened.timeline()).anyMatch(event -> event.text().contains("1 of its 1 offsets were deleted"));
        }
    }

    @Test
    void largeLogsAreNotSaved() throws Exception {
        send(cluster, "x".repeat(1_000));

        assertThat(ClusterRecording.saveUpTo(1_000, cluster, file)).isEmpty();
        assertThat(file).doesNotExist();
        assertThat(ClusterRecording.saveUpTo(2_000, cluster, file)).isPresent();
    }

    @Test
    void logThatWasCutBetweenBatchesIsRefused() throws Exception {
        send(cluster, "one");
        send(cluster, "two");
        ClusterRecording.save(cluster, file);
        Map<String, byte[]> entries = Entries.of(Files.newInputStream(file));
        entries.replaceAll((name, log) -> name.endsWith("-0.log") && log.length > 0
                ? Arrays.copyOf(log, DamagedRecordingTest.sizeOfFirstBatch(log))
                : log);

        DamagedRecordingTest.assertRefused(Entries.pack(entries, file), "-0.log] is damaged", "but was saved with");
    }

    @Test
    void unusableInputIsNamed() throws Exception {
        ClusterRecording recording = ClusterRecording.save(cluster, file);
        assertThatThrownBy(() -> recording.open(Duration.ofHours(1)))
                .hasMessageContaining("no instant at [3600000 ms]");

        Files.writeString(file, "no zip");
        assertThatThrownBy(() -> ClusterRecording.read(file))
                .hasMessageStartingWith("Cannot read the recording [" + file);
    }

    /** Returns an instant after everything that has happened, and before everything that follows. */
    private Instant instant() {
        Instant now = cluster.clock().now();
        cluster.clock().advance(Duration.ofMillis(1));
        return now;
    }

    private Cluster open(Instant at) {
        ClusterRecording.save(cluster, file);
        ClusterRecording recording = ClusterRecording.read(file);
        return recording.open(Duration.between(recording.start(), at));
    }

    private static void send(Cluster to, String value) throws Exception {
        to.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>("orders", value))
                .get();
    }
}
