package io.tidemark.assertions;

import io.tidemark.ClusterInternals;
import io.tidemark.PartitionHandle;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.state.PartitionState;
import java.util.List;
import java.util.Optional;

/**
 * The result of comparing the records of each replica of a partition below the high watermark with those of the leader.
 *
 * @param state the partition
 * @param difference that of the first broker that has one
 */
record ReplicaLogs(PartitionState state, Optional<String> difference) {
    /** Compares the replicas of a partition; empty if it does not exist or has no leader that is ready. */
    static Optional<ReplicaLogs> of(PartitionHandle partition) {
        PartitionState state = partition.snapshotIfPresent().orElse(null);
        if (state == null || state.highWatermark().isEmpty()) {
            return Optional.empty();
        }
        List<LogComparison.Replica> followers = state.followers().stream()
                .map(brokerId -> replica(partition, brokerId, state))
                .toList();
        LogComparison.Replica leader = replica(partition, state.leader().orElseThrow(), state);
        return Optional.of(new ReplicaLogs(state, LogComparison.firstDifference(leader, followers)));
    }

    private static LogComparison.Replica replica(PartitionHandle partition, int brokerId, PartitionState state) {
        return new LogComparison.Replica(
                brokerId,
                ClusterInternals.recordsOn(partition, brokerId, state)
                        .below(state.highWatermark().orElseThrow()));
    }

    static Expectation<ReplicaLogs> identical() {
        return new Expectation<>(
                "records below the high watermark",
                "the same on every replica",
                logs -> logs.difference().<Verdict>map(NotYet::new).orElseGet(Met::new));
    }

    @Override
    public String toString() {
        return state.toString();
    }
}
