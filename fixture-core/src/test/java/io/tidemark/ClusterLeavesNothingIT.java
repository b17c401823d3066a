package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.InProcessBackend;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.settings.ClusterSpec;
import io.tidemark.settings.HeldReplicas;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A closed cluster leaves no thread, port, file descriptor, mapped file or folder behind, however it ended. */
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterLeavesNothingIT {
    @TempDir
    private Path parent;

    /** Loads everything that the JVM and the libraries only set up once, before the test counts resources. */
    @BeforeAll
    void warmUp() throws Exception {
        useAndClose(cluster -> cluster.broker(1).kill());
    }

    @Test
    void afterAClose() throws Exception {
        ProcessResources before = ProcessResources.now(parent);

        useAndClose(cluster -> {});

        assertNothingIsLeft(before);
    }

    @Test
    void afterAKillAndAClose() throws Exception {
        ProcessResources before = ProcessResources.now(parent);

        useAndClose(cluster ->
                cluster.broker(cluster.partition("orders", 0).leader()).kill());

        assertNothingIsLeft(before);
    }

    @Test
    void afterAKillARestartAPauseAndAClose() throws Exception {
        ProcessResources before = ProcessResources.now(parent);

        useAndClose(cluster -> {
            cluster.broker(2).kill();
            cluster.broker(2).restart();
            cluster.broker(3).pause();
        });

        assertNothingIsLeft(before);
    }

    @Test
    void afterACloseByAnInterruptedThread() throws Exception {
        ProcessResources before = ProcessResources.now(parent);

        useAndClose(cluster -> Thread.currentThread().interrupt());

        assertThat(Thread.interrupted()).isTrue();
        assertNothingIsLeft(before);
    }

    @Test
    void afterAStopAndAClose() throws Exception {
        ProcessResources before = ProcessResources.now(parent);

        useAndClose(cluster -> cluster.broker(1).stop());

        assertNothingIsLeft(before);
    }

    @Test
    void afterControllersWereKilledAndOneCameBack() throws Exception {
        ProcessResources before = ProcessResources.now(parent);

        useAndClose(3, cluster -> {
            ClusterNode first = cluster.controller();
            first.kill();
            cluster.controller().kill();
            first.restart();
        });

        assertNothingIsLeft(before);
    }

    @Test
    void afterNodesCameAndWent() throws Exception {
        ProcessResources before = ProcessResources.now(parent);

        useAndClose(cluster -> {
            cluster.addBroker();
            cluster.removeBroker(1, HeldReplicas.MOVE);
            cluster.addController();
            cluster.removeController(ClusterSpec.CONTROLLER_ID);
            cluster.addBroker().kill();
        });

        assertNothingIsLeft(before);
    }

    @Test
    void afterAFailedStart() throws Exception {
        ProcessResources before = ProcessResources.now(parent);

        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> Cluster.start(
                        ClusterSpec.of(Cluster.builder().brokers(3).directory(parent)), new LastNodeFails()))
                .withMessage("Could not start controller 1001: as the test wants it");

        assertNothingIsLeft(before);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "reads descriptors in /proc")
    @SuppressWarnings("try")
    void aSelectorCountsAsLeftAndAFileOfTheKernelDoesNot() throws Exception {
        try (var earlier = Selector.open()) {
            ProcessResources before = ProcessResources.now(parent);

            try (var kernel = Files.newDirectoryStream(Path.of("/sys/fs"))) {
                assertNothingIsLeft(before);
            }
            try (var left = Selector.open()) {
                assertThatExceptionOfType(AssertionError.class)
                        .isThrownBy(() -> assertNothingIsLeft(before))
                        .withMessageContaining("eventpoll");
            }
        }
    }

    private void assertNothingIsLeft(ProcessResources before) {
        ProcessResources after = ProcessResources.now(parent);
        assertThat(added(before.threads(), after.threads())).as("new threads").isEmpty();
        // A leaked port shows as a socket here. Binding the port would fail if another process uses it now.
        assertThat(added(before.descriptors(), after.descriptors()))
                .as("new descriptors")
                .isEmpty();
        assertThat(after.mappedFiles()).isEmpty();
        assertThat(parent).isEmptyDirectory();
    }

    private static List<String> added(Collection<String> before, Collection<String> after) {
        List<String> added = new ArrayList<>(after);
        // Removes one entry for each, since all selectors have the same target.
        before.forEach(added::remove);
        return added;
    }

    private void useAndClose(FailingUse use) throws Exception {
        useAndClose(1, use);
    }

    private void useAndClose(int controllers, FailingUse use) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .controllers(controllers)
                .topic("orders", topic -> topic.partitions(3))
                .directory(parent)
                .start()) {
            Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("acks", "all"));
            producer.send(new ProducerRecord<>("orders", 0, "key", "value")).get();
            assertThat(cluster.partition("orders", 0)).eventually().hasHighWatermark(1);
            use.on(cluster);
        }
    }

    private interface FailingUse {
        void on(Cluster cluster) throws Exception;
    }

    /** Starts real nodes. The controller fails as soon as it is ready, while the other nodes are still starting. */
    private static final class LastNodeFails implements NodeRunner {
        private final NodeRunner real = new InProcessBackend();

        @Override
        public String name() {
            return real.name();
        }

        @Override
        public Set<Capability> capabilities() {
            return real.capabilities();
        }

        @Override
        public BackendNode create(NodeSpec spec, NodeListener listener) {
            BackendNode node = real.create(spec, listener);
            return spec.nodeId() == ClusterSpec.CONTROLLER_ID ? new FailingNode(node) : node;
        }
    }

    private record FailingNode(BackendNode real) implements BackendNode {
        @Override
        public CompletableFuture<Void> start() {
            return real.start().thenRun(() -> {
                throw new IllegalStateException("as the test wants it");
            });
        }

        @Override
        public CompletableFuture<Void> shutdown() {
            return real.shutdown();
        }

        @Override
        public void kill() {
            real.kill();
        }

        @Override
        public void pause() {
            real.pause();
        }

        @Override
        public void resume() {
            real.resume();
        }

        @Override
        public <R> CompletableFuture<R> send(NodeCommand<R> command) {
            return real.send(command);
        }
    }
}
