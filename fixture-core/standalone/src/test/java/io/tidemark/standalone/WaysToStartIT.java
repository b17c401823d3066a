package io.tidemark.standalone;

import io.tidemark.Cluster;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.internal.nodes.backends.apache.ApacheKafkaBackend;
import io.tidemark.internal.nodes.backends.process.JvmCommand;
import io.tidemark.internal.nodes.backends.process.JvmProcess;
import io.tidemark.settings.BackendType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The {@link ClientWork} on each way to start a cluster, except for {@link StandaloneIT} and those with containers. */
@Tag("slow")
@Timeout(180)
class WaysToStartIT {
    private static final String SERVES = " serves ";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(names = {"IN_JVM", "PROCESSES"})
    void aBackendDoesEveryKindOfWork(BackendType backend) throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(2).backend(backend).start()) {
            ClientWork.assertDoneAt(cluster.bootstrapServers());
        }
    }

    @Test
    void apacheKafkaDoesEveryKindOfWork() throws Exception {
        // The build of the module above this one has copied the jars there.
        ApacheKafkaBackend backend = new ApacheKafkaBackend(Path.of("../target/kafka"));
        try (Cluster cluster = Cluster.builder()
                .combined(true)
                .backend(BackendType.APACHE_KAFKA)
                .start(backend)) {
            ClientWork.assertDoneAt(cluster.bootstrapServers());
        }
    }

    @Test
    void aClusterOfTheBrokersMainDoesEveryKindOfWork() throws Exception {
        assertMainDoesTheWork("--brokers", "1");
    }

    @Test
    void aNodeOfTheBrokersMainDoesEveryKindOfWork() throws Exception {
        try (PortReservation controller = PortReservation.reserve("127.0.0.1", 0)) {
            Files.writeString(folder.resolve("server.properties"), """
                    node.id=1
                    process.roles=broker,controller
                    listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:%1$s
                    controller.listener.names=CONTROLLER
                    controller.quorum.voters=1@127.0.0.1:%1$s
                    log.dirs=data
                    offsets.topic.replication.factor=1
                    transaction.state.log.replication.factor=1
                    transaction.state.log.min.isr=1
                    share.coordinator.state.topic.replication.factor=1
                    share.coordinator.state.topic.min.isr=1
                    """.formatted(controller.port()));

            assertMainDoesTheWork("server.properties");
        }
    }

    private void assertMainDoesTheWork(String... arguments) throws Exception {
        CompletableFuture<String> address = new CompletableFuture<>();
        JvmCommand command = JvmCommand.ofNode("the broker", folder, io.tidemark.broker.Main.class, arguments)
                .withOptions("-Djava.io.tmpdir=" + folder);
        JvmProcess process = JvmProcess.start(command, line -> {
            if (line.contains(SERVES)) {
                address.complete(line.split(SERVES, 2)[1].split(",", 2)[0]);
            }
        });
        try {
            ClientWork.assertDoneAt(process.failAtExit(address).get());
        } finally {
            process.kill();
        }
    }
}
