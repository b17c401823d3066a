package io.tidemark.internal.lifecycle;

import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.state.PartitionState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Follows the replication after a heal. A full ISR does not show that it works again: a stalled follower stays in the ISR
 * until it has lagged for long. Not thread-safe.
 */
final class CatchUp {
    /** The log end offset with which each leader was first seen, so that running producers do not move the goal. */
    private final Map<Leadership, Long> goals = new HashMap<>();

    private record Leadership(String topicId, int partition, int leaderEpoch) {}

    /** Describes each partition whose leader is not ready, or has not committed the records that it had. */
    List<String> missing(ClusterView view, Predicate<PartitionState> canCatchUp) {
        return view.partitions().stream()
                .filter(canCatchUp)
                .filter(state -> !view.hasLeaderInOffice(state.topic(), state.partition()) || !hasReachedGoal(state))
                .map(state -> "the replicas have not caught up in " + state)
                .toList();
    }

    /** Returns true if the ISR has the records that the leader had, also if it is too small to commit them. */
    boolean isCopied(PartitionState state) {
        long goal = goal(state);
        return state.isr().stream().allMatch(id -> state.logEndOffset(id).orElse(goal) >= goal);
    }

    private boolean hasReachedGoal(PartitionState state) {
        return state.highWatermark().orElse(-1) >= goal(state);
    }

    private long goal(PartitionState state) {
        return goals.computeIfAbsent(
                new Leadership(state.topicId(), state.partition(), state.leaderEpoch()),
                first -> state.logEndOffset(state.leader().orElseThrow()).orElse(0));
    }
}
