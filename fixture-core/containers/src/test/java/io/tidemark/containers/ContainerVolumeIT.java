package io.tidemark.containers;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.evidence.Evidence;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.settings.BackendType;
import io.tidemark.state.TimelineEvent.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clusters whose data is in a volume, as on an engine that does not see the files of the test. */
@Tag("slow")
@RequiresEngine
@Timeout(240)
class ContainerVolumeIT {
    @TempDir
    private Path folder;

    private static Cluster start(Cluster.Builder settings) {
        return settings.combined(true)
                .backend(BackendType.CONTAINERS)
                .start(new ContainerNodes(ContainerOptions.DEFAULT, FolderSharing.NEVER));
    }

    private static void send(Cluster cluster, String order) throws Exception {
        cluster.clients()
                .producer(String.class, String.class, Map.of())
                .send(new ProducerRecord<>("orders", 0, "key", order))
                .get();
    }

    @Test
    void recordsAndEvidenceOutliveTheLeader() throws Exception {
        try (Cluster cluster = start(Cluster.builder().brokers(3))) {
            cluster.createTopic("orders", topic -> topic.replicas(0, 2, 3, 1));
            send(cluster, "order-1");
            ClusterNode leader = cluster.broker(2);

            leader.kill();

            assertThat(cluster.partition("orders", 0))
                    .eventually()
                    .hasHighWatermark(1)
                    .hasIsr(1, 3);
            assertThat(cluster.partition("orders", 0).recordsOn(2)).hasSize(1);
            send(cluster, "order-2");
            leader.restart();
            assertThat(cluster.partition("orders", 0)).eventually().hasFullIsr().hasIdenticalReplicas();
            assertThat(cluster.topic("orders")).eventually().hasValues("order-1", "order-2");
            Evidence evidence = Evidence.of(cluster, "a test", null);
            assertThat(evidence.events()).anyMatch(event -> event.kind() == Kind.LEADER);
            assertThat(evidence.writeTo(folder).resolveSibling("cluster.txt"))
                    .content()
                    .contains("order-2");
            assertNeedsFiles(leader::logDirectory);
            assertNeedsFiles(() -> leader.disk().flipBit("orders", 0, 0));
        }
    }

    private static void assertNeedsFiles(Runnable use) {
        assertThatExceptionOfType(UnsupportedByBackendException.class)
                .isThrownBy(use::run)
                .withMessageContainingAll("FILES", "do not share the folder");
    }

    @Test
    void theOnlyReplicaSurvivesAKillAndIsKeptForTheNextCluster() throws Exception {
        Path kept;
        try (Cluster cluster =
                start(Cluster.builder().topic("orders").directory(folder).keepFiles(true))) {
            kept = cluster.directory();
            send(cluster, "order-1");
            cluster.broker(1).kill();
            cluster.broker(1).restart();
            send(cluster, "order-2");
        }

        try (Cluster next = start(Cluster.builder().from(kept))) {
            assertThat(next.topic("orders")).eventually().hasValues("order-1", "order-2");
        }
    }

    @Test
    void aRemovedNodeLeavesNoDataForTheNextWithItsId() throws IOException {
        Path node = Files.createDirectory(folder.resolve("broker-7"));
        Path file = Files.writeString(node.resolve("meta.properties"), "node.id=7");
        try (ClusterStorage storage =
                ClusterStorage.open(ContainerOptions.DEFAULT.image(), folder, FolderSharing.NEVER)) {
            storage.addNode(NodeSpec.of(7, Map.of(), 42), node);
            Files.delete(file);
            storage.copyHere(node);
            assertThat(file).hasContent("node.id=7");

            storage.removeNode(7);

            storage.copyHere(node);
            assertThat(node).isEmptyDirectory();
        }
    }
}
