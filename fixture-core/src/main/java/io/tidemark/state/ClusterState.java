package io.tidemark.state;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * The state of a cluster at one moment: its nodes and all partitions. Each node reports its part separately. Immutable.
 *
 * <pre>{@code
 * ClusterState now = cluster.snapshot();
 * System.out.println(now.controller() + " " + now.underReplicated());
 * }</pre>
 *
 * @param clusterId the cluster's id
 * @param nodes all nodes: the brokers, then the separate controllers
 * @param controller the active controller; empty while none is elected
 * @param partitions all partitions, including those of internal topics, sorted by topic name
 * @param seed the seed of the cluster, see {@link Cluster.Builder#seed(long)}
 */
@ApiStatus.Stable
public record ClusterState(
        String clusterId, List<NodeStatus> nodes, OptionalInt controller, List<PartitionState> partitions, long seed) {
    public ClusterState {
        nodes = List.copyOf(nodes);
        partitions = List.copyOf(partitions);
    }

    /** Returns the partitions whose ISR lacks at least one replica. */
    public List<PartitionState> underReplicated() {
        return partitions.stream()
                .filter(state -> state.isr().size() < state.replicas().size())
                .toList();
    }

    /** Returns the partitions that have no leader. */
    public List<PartitionState> offline() {
        return partitions.stream().filter(state -> state.leader().isEmpty()).toList();
    }

    /** Returns several lines: the cluster, its nodes, then each partition with its replicas. */
    @Override
    public String toString() {
        return "cluster " + clusterId + ", controller "
                + (controller.isPresent() ? controller.getAsInt() : "none")
                + nodes.stream().map(node -> "\n  " + node).collect(Collectors.joining())
                + partitions.stream().map(state -> "\n" + state).collect(Collectors.joining());
    }
}
