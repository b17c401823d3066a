package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.ReplicaSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * The state of a replica of a partition at one moment.
 *
 * <pre>{@code
 * ReplicaState second = cluster.partition("orders", 0).snapshot().replica(2);
 * System.out.println(second.nodeState() + " " + second.log());
 * }</pre>
 *
 * @param brokerId the id of the broker that has the replica
 * @param nodeState the state of that broker
 * @param log the state of the replica's log; null if the broker does not run or has not opened the replica yet
 */
@ApiStatus.Stable
public record ReplicaState(
        int brokerId, NodeState nodeState, @Nullable ReplicaSnapshot log) {
    /** Returns for example {@code broker 2  leader    epoch 1  log 0..3  high watermark 3}. */
    @Override
    public String toString() {
        if (log == null) {
            return "broker " + brokerId + "  "
                    + (nodeState == NodeState.RUNNING ? "running, without this partition" : nodeState);
        }
        return "broker " + brokerId + "  " + (log.isLeader() ? "leader  " : "follower") + "  epoch " + log.leaderEpoch()
                + "  log " + log.logStartOffset() + ".." + log.logEndOffset() + "  high watermark "
                + log.highWatermark();
    }
}
