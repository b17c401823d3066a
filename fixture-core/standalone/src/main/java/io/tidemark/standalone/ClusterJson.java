package io.tidemark.standalone;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.ClusterWork;
import io.tidemark.GroupHandle;
import io.tidemark.internal.observe.inspection.LostMarkers;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import io.tidemark.state.TransactionSnapshot;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster in the form in which it is sent as JSON: each component of a record is a field.
 *
 * @param bootstrapServers the address for clients
 */
record ClusterJson(String bootstrapServers, String clusterId, List<NodeJson> brokers, List<NodeJson> controllers) {
    /** @param addresses returns the address of a node that is shown */
    static List<NodeJson> nodes(Collection<ClusterNode> nodes, Function<ClusterNode, String> addresses) {
        return nodes.stream()
                .map(node -> NodeJson.of(node, addresses.apply(node)))
                .toList();
    }

    record NodeJson(int id, String address, String state) {
        static NodeJson of(ClusterNode node, String address) {
            return new NodeJson(node.id(), address, node.state().toString());
        }
    }

    /**
     * A partition.
     *
     * @param leader null if the partition has no leader
     * @param followers empty if the partition has no leader
     * @param highWatermark null if no leader is ready
     * @param lastStableOffset null if no leader is ready
     */
    record PartitionJson(
            String topic,
            int partition,
            @Nullable Integer leader,
            int leaderEpoch,
            List<Integer> followers,
            List<Integer> isr,
            @Nullable Long highWatermark,
            @Nullable Long lastStableOffset,
            List<ReplicaJson> replicas) {
        static PartitionJson of(PartitionState state) {
            return new PartitionJson(
                    state.topic(),
                    state.partition(),
                    state.leader().isPresent() ? state.leader().getAsInt() : null,
                    state.leaderEpoch(),
                    state.followers(),
                    state.isr(),
                    orNull(state.highWatermark()),
                    orNull(state.lastStableOffset()),
                    state.replicas().stream().map(ReplicaJson::of).toList());
        }

        private static @Nullable Long orNull(OptionalLong offset) {
            return offset.isPresent() ? offset.getAsLong() : null;
        }
    }

    /**
     * A group.
     *
     * @param members the client ids of its members
     * @param committed the offsets by partition, as in {@code orders-0}
     * @param lag the records that it still has to read, by partition; null while one of them has no leader
     */
    record GroupJson(
            String id,
            String state,
            List<String> members,
            Map<String, Long> committed,
            @Nullable Map<String, Long> lag) {
        static GroupJson of(GroupHandle group) {
            GroupState state = group.snapshot();
            return new GroupJson(
                    state.groupId(),
                    state.state(),
                    state.members().stream().map(GroupState.Member::clientId).toList(),
                    state.committed(),
                    lagOf(group));
        }

        private static @Nullable Map<String, Long> lagOf(GroupHandle group) {
            try {
                return group.lag();
            } catch (IllegalStateException e) {
                return null;
            }
        }
    }

    /**
     * A transactional id.
     *
     * @param partitions those of its open transaction, as in {@code orders-0}
     * @param hanging whether it holds consumers back and its producer can no longer end it; null if a partition without a leader hides that
     */
    record TransactionJson(
            String id,
            String state,
            int coordinator,
            long producerId,
            int producerEpoch,
            List<String> partitions,
            @Nullable Boolean hanging) {
        static TransactionJson of(Cluster cluster, TransactionSnapshot state) {
            return new TransactionJson(
                    state.transactionalId(),
                    state.state(),
                    state.coordinator(),
                    state.producerId(),
                    state.producerEpoch(),
                    state.partitions(),
                    isHanging(cluster, state));
        }

        private static @Nullable Boolean isHanging(Cluster cluster, TransactionSnapshot state) {
            LostMarkers markers = ClusterWork.lostMarkers(cluster, state);
            if (state.isHanging(cluster.clock().now()) || !markers.lost().isEmpty()) {
                return true;
            }
            return markers.unknown().isEmpty() ? false : null;
        }
    }

    /**
     * A replica.
     *
     * @param logEndOffset null if the broker does not run
     */
    record ReplicaJson(int broker, String state, @Nullable Long logEndOffset) {
        static ReplicaJson of(ReplicaState state) {
            return new ReplicaJson(
                    state.brokerId(),
                    state.nodeState().toString(),
                    state.log() == null ? null : state.log().logEndOffset());
        }
    }
}
