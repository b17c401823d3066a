package io.tidemark.inspection;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.OffsetFetchResponse;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.node.ClusterNodes;
import io.tidemark.node.ClusterView;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the commits of a group that stand for records which a truncation has removed. A commit names the leader epoch of the
 * last record that was read, and the next consumer goes back to where that epoch ends in the leader's log (KIP-320). A commit
 * without a leader epoch shows its loss only if it is beyond the log end. The next consumer then follows {@code auto.offset.reset}.
 */
public final class LostCommits {
    private LostCommits() {}

    /**
     * Returns the offset at which the group's next consumer starts, by partition name, where that is below the offset in the
     * given state. Partitions without a leader are left out. Empty if the coordinator does not answer.
     *
     * @param resetsToEnd whether the group's consumers are known to begin a partition at its end
     */
    public static Optional<SortedMap<String, Long>> nextStarts(
            ClusterNodes nodes, ClusterView view, GroupState group, Predicate<PartitionState> resetsToEnd) {
        SortedMap<String, PartitionState> doubtful = new TreeMap<>();
        for (PartitionState partition : view.partitions()) {
            Long offset = group.committed().get(partition.name());
            if (offset != null
                    && partition.highWatermark().isPresent()
                    && (partition.leaderEpoch() > 0
                            || offset > partition.highWatermark().getAsLong())) {
                doubtful.put(partition.name(), partition);
            }
        }
        SortedMap<String, Long> starts = new TreeMap<>();
        if (doubtful.isEmpty()) {
            return Optional.of(starts);
        }
        OffsetFetchResponse response = GroupInspection.offsets(nodes.broker(group.coordinator()), group.groupId());
        if (response == null || response.groups().get(0).errorCode() != ErrorCode.NONE.code()) {
            return Optional.empty();
        }
        response.groups().get(0).topics().forEach(topic -> topic.partitions().forEach(commit -> {
            TopicPartition name = new TopicPartition(topic.name(), commit.partitionIndex());
            PartitionState partition = doubtful.get(name.toString());
            if (partition == null || commit.committedOffset() < 0) {
                return;
            }
            // The group may have committed again since the given state was read.
            long start = commit.committedOffset();
            int leaderEpoch = commit.committedLeaderEpoch();
            if (leaderEpoch >= 0 && leaderEpoch < partition.leaderEpoch()) {
                start = Math.min(
                        start,
                        new PartitionInspection(nodes, name)
                                .endBeforeLeaderEpoch(partition.leader().orElseThrow(), leaderEpoch + 1));
            } else if (leaderEpoch < 0
                    // A member that has the partition goes on from its own position.
                    && !group.assigned().contains(partition.name())
                    && isBeyondEnd(nodes, partition, start)
                    && !resetsToEnd.test(partition)) {
                start = partition.logStartOffset().orElse(0);
            }
            if (start < group.committed().getOrDefault(partition.name(), 0L)) {
                starts.put(partition.name(), start);
            }
        }));
        return Optional.of(starts);
    }

    /** The log may have grown since its state was read, so its batches decide. */
    private static boolean isBeyondEnd(ClusterNodes nodes, PartitionState partition, long offset) {
        int leader = partition.leader().orElseThrow();
        return offset > partition.logEndOffset(leader).orElse(0)
                && offset
                        > new PartitionInspection(nodes, new TopicPartition(partition.topic(), partition.partition()))
                                .endBeforeLeaderEpoch(leader, Integer.MAX_VALUE);
    }
}
