package io.tidemark.broker.api;

import io.tidemark.broker.metadata.BrokerRegistration;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The metadata from the point of view of a client on one listener: live brokers with their endpoints on that listener.
 * Fenced brokers are left out.
 *
 * @param image the committed metadata
 * @param listener the listener's name
 */
public record ClusterView(MetadataImage image, String listener) {
    /** A live broker with its endpoint. */
    public record Node(BrokerRegistration broker, Endpoint endpoint) {}

    /** Returns the live brokers that have the listener, sorted by id. */
    public List<Node> nodes() {
        List<Node> nodes = new ArrayList<>();
        for (BrokerRegistration broker : image.cluster().brokers().values()) {
            Endpoint endpoint = broker.endpoint(listener);
            if (!broker.fenced() && endpoint != null) {
                nodes.add(new Node(broker, endpoint));
            }
        }
        return nodes;
    }

    /**
     * Returns the id of a random live broker, or -1. Clients get it as the controller's id because they can reach it;
     * it forwards requests to the controller.
     */
    public int anyNodeId(RandomGenerator random) {
        List<Node> nodes = nodes();
        return nodes.isEmpty()
                ? -1
                : nodes.get(random.nextInt(nodes.size())).broker().id();
    }

    /** Returns the endpoint of the partition's leader, or null if the client cannot reach a leader. */
    @Nullable
    public Endpoint leaderEndpoint(PartitionRegistration partition) {
        BrokerRegistration leader = image.cluster().broker(partition.leader());
        return leader == null ? null : leader.endpoint(listener);
    }

    /** Returns the error for a partition whose leader cannot be reached. */
    public ErrorCode leaderProblem(PartitionRegistration partition, boolean knowsListenerNotFound) {
        return image.cluster().broker(partition.leader()) != null && knowsListenerNotFound
                ? ErrorCode.LISTENER_NOT_FOUND
                : ErrorCode.LEADER_NOT_AVAILABLE;
    }

    /** Returns the replicas that are fenced, unregistered or not on this listener. */
    public List<Integer> offlineReplicas(PartitionRegistration partition) {
        List<Integer> offline = new ArrayList<>();
        for (int replica : partition.replicas()) {
            BrokerRegistration broker = image.cluster().broker(replica);
            if (broker == null || !isOnline(replica) || !broker.hasOnlineDirectory(partition.directory(replica))) {
                offline.add(replica);
            }
        }
        return offline;
    }

    public boolean isOnline(int brokerId) {
        return image.cluster().liveEndpoint(brokerId, listener) != null;
    }
}
