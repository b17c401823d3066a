package io.tidemark.lifecycle;

import io.tidemark.node.ClusterView;
import io.tidemark.state.PartitionState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the replication after a heal. A full ISR does not show that it works again: a stalled follower stays in the ISR
 * until it has lagged for long. Not thread-safe.
 */
final class CatchUp {
    /** The log end offset with which each leader was first seen, so that running producers do not move the goal. */
    private final Map<Leadership, Long> goals = new HashMap<>();

    private record Leadership(String topicId, int partition, int leaderEpoch) {}

    /** Describes each partition whose leader is not ready, or has not committed the records that it had. */
    List<String> missing(ClusterView view) {
        return view.partitions().stream()
                .filter(state -> !view.hasLeaderInOffice(state.topic(), state.partition()) || !hasReachedGoal(state))
                .map(state -> "the replicas have not caught up in " + state)
                .toList();
    }

    private boolean hasReachedGoal(PartitionState state) {
        long goal = goals.computeIfAbsent(
                new Leadership(state.topicId(), state.partition(), state.leaderEpoch()),
                first -> state.logEndOffset(state.leader().orElseThrow()).orElse(0));
        return state.highWatermark().orElse(-1) >= goal;
    }
}
