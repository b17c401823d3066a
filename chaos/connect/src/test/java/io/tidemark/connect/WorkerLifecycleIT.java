package io.tidemark.connect;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.connect.ConnectorAssert.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.chaos.Chaos;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts and ends workers with their cluster. */
@Tag("slow")
class WorkerLifecycleIT {
    @TempDir
    Path folder;

    /** KAFKA-9216: retention would delete the offsets. */
    @Test
    void workerRefusesAnInternalTopicThatAClientHasCreated() {
        try (Cluster cluster = Cluster.builder().start()) {
            cluster.clients().producer(String.class, String.class).partitionsFor("offsets");

            assertThatThrownBy(() ->
                            cluster.services().start(Connect.distributed(1).config("offset.storage.topic", "offsets")))
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContainingAll("refused to start", "'offsets'", "cleanup.policy=compact");
            assertThat(cluster.services().all()).isEmpty();
        }
    }

    @Test
    void laterWorkersFindNothingOfEarlierOnes() {
        List<ProcessHandle> processes = new ArrayList<>();
        Connect workers = Connect.distributed(1).plugins(LineSource.class);
        Cluster cluster = Cluster.builder().service(workers).start();
        ConnectHandle connect = cluster.services().get(ConnectHandle.class);
        try (cluster) {
            copy(connect, "a");
            processes.add(processOf(connect));

            cluster.reset();
            copy(connect, "b");
            cluster.services().stop(connect);
            ConnectHandle next = cluster.services().start(workers);
            copy(next, "c");

            // With the offset of an earlier connector, the first line would have been skipped.
            assertThat(cluster.topic("orders")).hasValues("b", "c");
            processes.add(processOf(next));
        }
        assertThat(processes).noneMatch(ProcessHandle::isAlive);
        assertThat(cluster.directory()).doesNotExist();
    }

    @Test
    void standaloneWorkerLoadsAPluginFromAFolderAndContinuesAfterAStop() throws IOException {
        try (Cluster cluster = Cluster.builder()
                        .service(Connect.standalone().pluginPath(packagedSource()))
                        .start();
                Chaos chaos = Chaos.on(cluster)) {
            ConnectHandle connect = cluster.services().get(ConnectHandle.class);
            Lines lines = copy(connect, "a");
            assertThat(connect.request("GET", "/connector-plugins", "").body())
                    .contains("LineSource")
                    .doesNotContain("LineSink");

            chaos.service(connect).stop(0);
            lines.add("b");
            assertThatThrownBy(connect::connectors).hasMessageContainingAll("No worker", "has ended");
            cluster.heal();

            assertThat(connect.connector("copy")).eventually().hasOffset(LineSource.offset(2));
            assertThat(cluster.topic("orders")).hasValues("a", "b");
        }
    }

    @Test
    void connectorWithoutASecretContinuesInAnOpenedRecording() {
        Connect workers = Connect.distributed(1)
                .plugins(LineSource.class)
                .config("group.id", "workers")
                .config("config.storage.topic", "configs")
                .config("offset.storage.topic", "offsets")
                .config("status.storage.topic", "states");
        Lines lines;
        ClusterRecording recording;
        try (Cluster cluster = Cluster.builder().service(workers).start()) {
            ConnectHandle connect = cluster.services().get(ConnectHandle.class);
            lines = copy(connect, "a");
            // A worker that has left its group does not delay the next one.
            Chaos.on(cluster).service(connect).stop(0);
            recording = ClusterRecording.save(cluster, folder.resolve("cluster.zip"));
        }
        lines.add("b");

        try (Cluster opened = recording.open(recording.length())) {
            ConnectHandle connect = opened.services().start(workers);

            assertThat(connect.connector("copy")).eventually().hasOffset(LineSource.offset(2));
            assertThat(opened.topic("orders")).hasValues("a", "b");
        }
    }

    /** Lets a new connector copy a new file with one line. */
    private Lines copy(ConnectHandle connect, String line) {
        Lines lines = new Lines(folder.resolve(line));
        lines.add(line);
        ConnectorHandle source =
                connect.create("copy", LineSource.class, Map.of("topic", "orders", "file", lines.toString()));
        assertThat(source).eventually().hasOffset(LineSource.offset(1));
        return lines;
    }

    /** Returns a folder with a jar that has no service loader manifest, like those of older connectors. */
    private Path packagedSource() throws IOException {
        Path plugins = Files.createDirectory(folder.resolve("plugins"));
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(plugins.resolve("lines.jar")))) {
            for (Class<?> type : List.of(LineSource.class, LineSource.Reading.class, Lines.class)) {
                String name = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new ZipEntry(name));
                try (InputStream in = type.getResourceAsStream("/" + name)) {
                    in.transferTo(jar);
                }
            }
        }
        return plugins;
    }

    private static ProcessHandle processOf(ConnectHandle connect) {
        String pid = connect.describe().replaceFirst("(?s).*?\\(process (\\d+)\\).*", "$1");
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }
}
