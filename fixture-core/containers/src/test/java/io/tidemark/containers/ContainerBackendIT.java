package io.tidemark.containers;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.github.dockerjava.api.model.Container;
import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.nodes.node.ClusterListeners;
import io.tidemark.settings.BackendType;
import io.tidemark.standalone.ClientWork;
import io.tidemark.state.NodeState;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;

/** A cluster whose nodes are containers, with an unmodified client on this machine. */
@RequiresEngine
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ContainerBackendIT {
    private Cluster cluster;

    @BeforeAll
    void start() {
        cluster = Cluster.builder().brokers(1).backend(BackendType.CONTAINERS).start();
    }

    @AfterAll
    void stop() {
        cluster.close();

        assertThat(containers()).isEmpty();
        assertThat(DockerClientFactory.instance()
                        .client()
                        .listVolumesCmd()
                        .withFilter(
                                "label",
                                List.of(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL + "="
                                        + DockerClientFactory.SESSION_ID))
                        .exec()
                        .getVolumes())
                .isNullOrEmpty();
        assertThat(cluster.directory()).doesNotExist();
    }

    /** Returns the containers of this JVM, without the one with which Testcontainers cleans up. */
    private static List<String> containers() {
        return DockerClientFactory.instance().client().listContainersCmd().withShowAll(true).exec().stream()
                .filter(container -> DockerClientFactory.SESSION_ID.equals(
                        container.getLabels().get(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL)))
                .filter(container -> !container.getImage().contains("ryuk"))
                .map(Container::getId)
                .toList();
    }

    @Test
    void doesEveryKindOfWork() throws Exception {
        ClientWork.assertDoneAt(cluster.bootstrapServers());
    }

    /** The script that starts an engine without the files of this machine sets the variable. */
    @Test
    void hasFilesIfTheEngineSeesThem() {
        if (System.getenv("TIDEMARK_TEST_REMOTE_ENGINE") != null) {
            assertThatExceptionOfType(UnsupportedByBackendException.class).isThrownBy(cluster.broker(1)::logDirectory);
        } else {
            assumeTrue(
                    OS.LINUX.isCurrentOs()
                            && "localhost".equals(DockerClientFactory.instance().dockerHostIpAddress()),
                    "The engine may not see the files of this machine");
            assertThat(cluster.broker(1).logDirectory().resolve("meta.properties"))
                    .exists();
        }
    }

    @Test
    @Tag("slow")
    void aRestartSaysThatItsPortIsTaken() throws IOException {
        ClusterNode broker = cluster.broker(1);
        int port = URI.create("//" + broker.address()).getPort();
        InetAddress host = InetAddress.getByName(ClusterListeners.HOST);
        broker.kill();
        assertThatExceptionOfType(ConnectException.class).isThrownBy(() -> new Socket(host, port).close());

        try (ServerSocket other = new ServerSocket(port, 1, host)) {
            assertThatThrownBy(broker::restart)
                    .hasMessageContainingAll(
                            "broker 1", "has taken one of its ports", String.valueOf(other.getLocalPort()));
        }

        broker.restart();
    }

    @Test
    @Tag("slow")
    void aPausedNodeCanBeKilled() {
        ClusterNode broker = cluster.addBroker();
        broker.pause();

        broker.kill();

        assertThat(broker.state()).isEqualTo(NodeState.KILLED);
        broker.restart();
        cluster.removeBroker(broker.id());
    }

    @Test
    @Tag("slow")
    void aFailedStartShowsTheOutputOfTheContainer(@TempDir Path folder) {
        try (ClusterStorage storage =
                ClusterStorage.open(ContainerOptions.DEFAULT.image(), folder, FolderSharing.AUTO)) {
            NodeContainer container = new NodeContainer(
                    new ContainerRecipe("broker 7", ContainerOptions.DEFAULT, NodeSpec.of(7, Map.of(), 42), storage),
                    new NodeRoutes());

            container.launch(new byte[Integer.BYTES], line -> {});

            container.exit().join();
            assertThat(container.describeExit())
                    .startsWith("The container of broker 7 exited unexpectedly with code 1. Its last output:")
                    .contains("at io.tidemark.internal.nodes.backends.process.NodeProgram");
        }
        assertThat(folder).isEmptyDirectory();
    }
}
