package io.tidemark.internal.nodes.backends.existing;

import io.tidemark.broker.disk.PageCacheAction;
import io.tidemark.broker.disk.Residencies;
import io.tidemark.broker.faults.control.ControlledNode;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.control.NodeFaults;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.types.Metric;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.ShareDeliveries;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.apache.NodeClient;
import io.tidemark.internal.nodes.backends.apache.ReplicaOffsets;
import io.tidemark.internal.nodes.backends.apache.RequestThreads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one node of a running cluster. Controllers are usually not reachable for clients, so any broker is
 * asked about them. To end the node means to end its connections.
 */
final class ExistingNode implements BackendNode, ControlledNode {
    /** The shortest time between two reports, so that a test that waits does not keep the cluster busy. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final int nodeId;
    private final Map<Integer, NodeClient> brokers;
    private final RequestThreads requests;
    /** Null if the node is only a controller. */
    private final @Nullable NodeClient broker;

    private final @Nullable ReplicaOffsets replicas;
    private long lastReportNanos = System.nanoTime();

    /**
     * @param brokers the clients of all brokers by id
     * @param requests runs requests, which block
     */
    ExistingNode(int nodeId, Map<Integer, NodeClient> brokers, RequestThreads requests) {
        this.nodeId = nodeId;
        this.brokers = brokers;
        this.requests = requests;
        this.broker = brokers.get(nodeId);
        this.replicas = broker == null ? null : new ReplicaOffsets(nodeId, broker);
    }

    /** Completes when the node has answered. */
    @Override
    public CompletableFuture<Void> start() {
        return report().thenApply(report -> null);
    }

    @Override
    public CompletableFuture<Void> shutdown() {
        kill();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void kill() {
        if (broker != null) {
            broker.close();
        }
    }

    @Override
    public <R> CompletableFuture<R> send(NodeCommand<R> command) {
        return command.runOn(this);
    }

    @Override
    public CompletableFuture<NodeReport> report() {
        return answer(this::reportNow);
    }

    private synchronized NodeReport reportNow() throws IOException {
        LockSupport.parkNanos(lastReportNanos + PAUSE_NANOS - System.nanoTime());
        try {
            NodeClient asked = client();
            QuorumState quorum = QuorumState.readFrom(asked);
            MetadataReport metadata = ToldMetadata.readFrom(asked, quorum.lastOffsetOf(nodeId));
            return new NodeReport(
                    nodeId, metadata, replicas == null ? Map.of() : replicas.read(metadata), quorum.epochOf(nodeId));
        } finally {
            lastReportNanos = System.nanoTime();
        }
    }

    /** Returns the client of the node, or for a controller that of a broker that can be reached. */
    private NodeClient client() throws IOException {
        if (broker != null) {
            return broker;
        }
        for (NodeClient other : brokers.values()) {
            if (other.isReachable()) {
                return other;
            }
        }
        throw new IOException("no broker can be reached");
    }

    @Override
    public CompletableFuture<ApiMessage> call(ApiMessage request) {
        return answer(() -> client().ask(request));
    }

    @Override
    public CompletableFuture<Void> copyRecords(TopicPartition partition, Path folder) {
        return report().thenCompose(report -> answer(() -> {
            ReplicaSnapshot replica = report.partitions().get(partition);
            if (replica != null) {
                ReplicaCopy.write(client(), replica, folder);
            }
            return null;
        }));
    }

    private <R> CompletableFuture<R> answer(Callable<R> question) {
        return requests.ask(toString(), question);
    }

    @Override
    public void pause() {
        throw refused("pause");
    }

    @Override
    public void resume() {
        throw refused("resume");
    }

    @Override
    public NodeFaults faults() {
        throw refused("cause faults of");
    }

    @Override
    public CompletableFuture<Residencies> pageCache(TopicPartition partition, PageCacheAction action) {
        throw refused("control the page cache of");
    }

    @Override
    public CompletableFuture<List<Metric>> metrics() {
        throw refused("read the metrics of");
    }

    @Override
    public CompletableFuture<Long> appendUnverified(TopicPartition partition, ByteBuffer batch) {
        throw refused("append records without a coordinator to");
    }

    /** Returns nothing: a cluster has no API for the deliveries that its leaders know of. */
    @Override
    public CompletableFuture<List<ShareDeliveries>> shareDeliveries(String groupId, boolean endLocks) {
        if (endLocks) {
            throw refused("end the locks of a share group on");
        }
        return CompletableFuture.completedFuture(List.of());
    }

    private UnsupportedOperationException refused(String task) {
        return new UnsupportedOperationException(
                "Cannot " + task + " " + this + ", because the test did not start it; run this test on Tidemark");
    }

    @Override
    public void onPeerCrash(int crashedId) {}

    @Override
    public String toString() {
        return "node " + nodeId;
    }
}
