package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.tidemark.Cluster;
import io.tidemark.broker.journal.NodeJournal;
import io.tidemark.internal.support.names.RunProperties;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.NearMisses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineTestKit;

/**
 * The configuration parameters and system properties {@code tidemark.*}.
 * An error that names an unusable value shows that the setting is read.
 */
@Isolated("sets system properties")
class RunSettingsIT {
    private final Properties before = (Properties) System.getProperties().clone();

    @TempDir
    private Path folder;

    @AfterEach
    void restoreProperties() {
        System.getProperties().keySet().removeIf(name -> name.toString().startsWith("tidemark."));
        System.getProperties().putAll(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tidemark.backend", "tidemark.departures", "tidemark.manners", "tidemark.near.misses"})
    void parameterIsRead(String name) {
        assertThat(InnerRun.with(name, "unusable", Fails.class).failure()).hasMessageContaining("unusable");
    }

    /** {@code RunPropertiesTest} compares these names with the code that reads them. */
    @Test
    void everyNameIsStillASetting() {
        assertThat(RunProperties.NAMES)
                .contains(
                        "tidemark.backend",
                        "tidemark.bootstrap.servers",
                        "tidemark.client.config",
                        "tidemark.clients.directory",
                        "tidemark.containers.image",
                        "tidemark.containers.share.folder",
                        "tidemark.departures",
                        "tidemark.drop-in",
                        "tidemark.evidence.directory",
                        "tidemark.evidence.errors",
                        "tidemark.evidence.message",
                        "tidemark.evidence.recording.bytes",
                        "tidemark.http.hosts",
                        "tidemark.kafka.image",
                        "tidemark.kafka.jars",
                        "tidemark.manners",
                        "tidemark.manners.search.seconds",
                        "tidemark.near.misses",
                        "tidemark.replay",
                        "tidemark.replay.fault",
                        "tidemark.replay.hosts",
                        "tidemark.replay.ignoring",
                        "tidemark.replay.limit.seconds",
                        "tidemark.replay.patience.seconds",
                        "tidemark.replay.prune",
                        "tidemark.verdict.all.rebalances",
                        "tidemark.verdict.fail.fast");
    }

    @Test
    void folderOfClientsIsRead() {
        assertThat(InnerRun.with("tidemark.clients.directory", folder.toString(), OtherClients.class)
                        .failure())
                .hasMessageContaining(folder.toString());
    }

    @Test
    void evidenceGoesToItsFolderWithARecordingUpToTheLimit() throws IOException {
        assertThat(failWithRecordingOfAtMost("0")).contains("cluster.html").doesNotContain("cluster.zip");
        assertThat(failWithRecordingOfAtMost("1000000")).contains("cluster.html", "cluster.zip");
    }

    @ParameterizedTest
    @CsvSource({
        "in-jvm, IN_JVM",
        "processes, PROCESSES",
        "containers, CONTAINERS",
        "apache-kafka, APACHE_KAFKA",
        "apache-kafka-containers, APACHE_KAFKA_CONTAINERS",
        "running, RUNNING"
    })
    void backendsKeepTheirNames(String value, BackendType backend) {
        assertThat(BackendType.of(value)).isEqualTo(backend);
    }

    @ParameterizedTest
    @CsvSource({"ignore, IGNORE", "report, REPORT", "fail, FAIL"})
    void nearMissesKeepTheirValues(String value, NearMisses meaning) {
        assertThat(NearMisses.of(value)).isEqualTo(meaning);
    }

    @Test
    void propertiesNameARunningClusterAndTheSettingsOfItsClients() {
        try (Cluster running = Cluster.builder().backend(BackendType.IN_JVM).start()) {
            System.setProperty("tidemark.backend", "running");
            System.setProperty("tidemark.bootstrap.servers", running.bootstrapServers());
            try (Cluster found = Cluster.builder().start()) {
                assertThat(found.clusterId()).isEqualTo(running.clusterId());
            }

            assertPathIsRead("tidemark.client.config", BackendType.RUNNING);
        }
    }

    @Test
    void propertyNamesTheJarsOfApacheKafka() {
        assertPathIsRead("tidemark.kafka.jars", BackendType.APACHE_KAFKA);
    }

    @Test
    void logPatternsFindTheNodeUnderTheSameKey() {
        assertThat(NodeJournal.NODE_KEY).isEqualTo("tidemark.node");
    }

    private void assertPathIsRead(String property, BackendType backend) {
        String missing = folder.resolve("missing").toString();
        System.setProperty(property, missing);

        assertThatThrownBy(() -> Cluster.builder().backend(backend).start().close())
                .hasMessageContaining(missing);
    }

    /** Returns the names of the files in the evidence. */
    private List<String> failWithRecordingOfAtMost(String bytes) throws IOException {
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(Fails.class))
                .configurationParameter("tidemark.evidence.directory", folder.toString())
                .configurationParameter("tidemark.evidence.recording.bytes", bytes)
                .execute();
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @KafkaCluster(brokers = 1)
    static class Fails {
        @Test
        void fails(Cluster cluster) {
            assertThat(cluster.brokers()).isEmpty();
        }
    }

    static class OtherClients {
        @ClusterMatrix(clients = "2.8.99")
        void runs(Cluster cluster) {
            assertThat(cluster.brokers()).isNotEmpty();
        }
    }
}
