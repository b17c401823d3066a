package io.tidemark.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.PartitionHandle;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent.Kind;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients read the same from a stored cluster as with the commit that wrote it. See the README beside the files. */
@Timeout(300)
class StoredClustersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data-2053e3af",
                "saved-2053e3af",
                "saved-dfb6188b",
                "data-fc9148a9",
                "saved-fc9148a9",
                "data-975964a3",
                "saved-975964a3",
                "data-f3a7d3ce",
                "saved-f3a7d3ce",
                "data-cb962ab0",
                "saved-cb962ab0",
                "data-aad5a36f",
                "saved-aad5a36f",
                "data-f6130230",
                "saved-f6130230"
            })
    void folderOpensWithAllItsContent(String name, @TempDir Path folder) throws Exception {
        unzip(file(name + ".zip"), folder);

        try (Cluster cluster = SampleCluster.builder().from(folder).start()) {
            assertContent(cluster, name + ".txt");
            assertNewProducerReplacesTheOpenTransaction(cluster);
        }
    }

    @Test
    void recordingOpensAtItsEnd() throws Exception {
        ClusterRecording recording = ClusterRecording.read(file("recording-f5ae3ab3.zip"));

        assertThat(recording.start()).isEqualTo(Instant.parse("2026-12-27T04:09:14.006Z"));
        assertThat(recording.length()).isEqualTo(Duration.ofMillis(132_353));
        try (Cluster cluster = recording.open(recording.length())) {
            assertContent(cluster, "recording-f5ae3ab3.txt");
            assertNewProducerReplacesTheOpenTransaction(cluster);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "recording-fc9148a9",
                "recording-975964a3",
                "recording-f3a7d3ce",
                "recording-cb962ab0",
                "recording-aad5a36f",
                "recording-f6130230"
            })
    void recordingOfALaterReleaseOpens(String name) throws Exception {
        ClusterRecording recording = ClusterRecording.read(file(name + ".zip"));

        try (Cluster cluster = recording.open(recording.length())) {
            assertContent(cluster, name + ".txt");
            assertNewProducerReplacesTheOpenTransaction(cluster);
        }
    }

    @Test
    void recordingThatHasHiddenTheSettingsOfAConnectorNamesThem() throws Exception {
        ClusterRecording recording = ClusterRecording.read(file("connector-975964a3.zip"));

        try (Cluster cluster = recording.open(recording.length())) {
            assertThat(cluster.timeline())
                    .filteredOn(event -> event.kind() == Kind.WARNING)
                    .singleElement()
                    .satisfies(warning -> assertThat(warning.subject() + " " + warning.text())
                            .startsWith("connector ledger lacks the settings [connection.password, file]"));
        }
    }

    @Test
    void recordingThatHasHiddenOnlySecretsNamesThemAndKeepsTheOtherSettings() throws Exception {
        ClusterRecording recording = ClusterRecording.read(file("connector-f3a7d3ce.zip"));

        try (Cluster cluster = recording.open(recording.length())) {
            assertThat(cluster.timeline())
                    .filteredOn(event -> event.kind() == Kind.WARNING)
                    .map(warning -> warning.subject() + " " + warning.text())
                    .satisfiesExactlyInAnyOrder(
                            text -> assertThat(text).startsWith("cluster lacks the configs [rsm.config.password]"),
                            text -> assertThat(text)
                                    .startsWith("connector ledger lacks the settings [connection.password]"));
            assertThat(cluster.partition("configs", 0).committedRecords())
                    .extracting(ReplicaRecord::valueText)
                    .anySatisfy(value -> assertThat(value).contains("\"file\":\"ledger.txt\""));
        }
    }

    @Test
    void recordingOpensAtAnEarlierInstant() throws Exception {
        try (Cluster cluster =
                ClusterRecording.read(file("recording-f5ae3ab3.zip")).open(Duration.ofMinutes(1))) {
            assertContent(cluster, "recording-f5ae3ab3-earlier.txt");
        }
    }

    private static void assertContent(Cluster cluster, String listing) throws Exception {
        List<String> expected = Files.readAllLines(file(listing));
        // After a crash, high watermarks catch up when the followers fetch.
        await("the content in " + listing)
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(ClusterContent.of(cluster)).containsExactlyElementsOf(expected));
    }

    private static void assertNewProducerReplacesTheOpenTransaction(Cluster cluster) {
        try (Producer<String, String> producer = SampleCluster.producer(cluster, Map.of("transactional.id", "open"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("open", "bill", "new"));
            producer.commitTransaction();
        }
        PartitionHandle open = cluster.partition("open", 0);
        await("the commit marker")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(open.readCommittedRecords())
                        .extracting(ReplicaRecord::valueText)
                        .containsExactly("new"));
    }

    private static Path file(String name) throws URISyntaxException {
        return Path.of(StoredClustersIT.class.getResource("/released/" + name).toURI());
    }

    private static void unzip(Path zip, Path folder) throws IOException {
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(in, file);
            }
        }
    }
}
