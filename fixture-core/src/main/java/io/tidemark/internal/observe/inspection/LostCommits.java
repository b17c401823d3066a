package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.OffsetFetchResponse;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Finds the commits of a group that stand for records which a truncation has removed. A commit names the leader epoch of the
 * last record that was read, and the next consumer goes back to where that epoch ends in the leader's log (KIP-320). A commit
 * without a leader epoch shows its loss only if it is beyond the log end. The next consumer then follows {@code auto.offset.reset}.
 * A consumer that has read the lost records itself goes back whatever it has committed.
 */
public final class LostCommits {
    private LostCommits() {}

    /** What the requests of a group's consumers show. */
    public interface Readers {
        /** Returns true if they are known to begin a partition at its end. */
        boolean resetsToEnd(PartitionState partition);

        /** Returns the leader epoch under which a consumer that still reads has got the last committed record; -1 if unknown. */
        int leaderEpochOfCommit(PartitionState partition, long offset);

        /** Returns where a consumer that still reads has begun again, because it has found the committed offset out of range. */
        OptionalLong resetSinceCommit(PartitionState partition, long offset);
    }

    /**
     * Returns the offset at which the group's next consumer starts, by partition name, where that is below the offset in the
     * given state. Partitions without a leader are left out. Empty if the coordinator does not answer.
     */
    public static Optional<SortedMap<String, Long>> nextStarts(
            ClusterNodes nodes, ClusterView view, GroupState group, Supplier<Readers> readers) {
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
            long start = startOf(nodes, partition, commit.committedOffset(), commit.committedLeaderEpoch(), readers);
            if (start < group.committed().getOrDefault(partition.name(), 0L)) {
                starts.put(partition.name(), start);
            }
        }));
        return Optional.of(starts);
    }

    private static long startOf(
            ClusterNodes nodes,
            PartitionState partition,
            long offset,
            int committedLeaderEpoch,
            Supplier<Readers> known) {
        if (committedLeaderEpoch >= 0) {
            return endOf(nodes, partition, committedLeaderEpoch, offset);
        }
        Readers readers = known.get();
        int leaderEpoch = readers.leaderEpochOfCommit(partition, offset);
        long start =
                Math.min(offset, readers.resetSinceCommit(partition, offset).orElse(offset));
        if (leaderEpoch >= 0 && leaderEpoch < partition.leaderEpoch()) {
            return endOf(nodes, partition, leaderEpoch, start);
        }
        return isBeyondEnd(nodes, partition, offset) && !readers.resetsToEnd(partition)
                ? partition.logStartOffset().orElse(0)
                : start;
    }

    /** Returns where a leader epoch ends in the leader's log, but at most {@code maxOffset}. The current one has no end. */
    private static long endOf(ClusterNodes nodes, PartitionState partition, int leaderEpoch, long maxOffset) {
        return leaderEpoch >= partition.leaderEpoch()
                ? maxOffset
                : new PartitionInspection(nodes, new TopicPartition(partition.topic(), partition.partition()))
                        .endBeforeLeaderEpoch(partition, leaderEpoch + 1, maxOffset);
    }

    /** The log may have grown since its state was read, so its batches decide. */
    private static boolean isBeyondEnd(ClusterNodes nodes, PartitionState partition, long offset) {
        int leader = partition.leader().orElseThrow();
        return offset > partition.logEndOffset(leader).orElse(0)
                && offset
                        > new PartitionInspection(nodes, new TopicPartition(partition.topic(), partition.partition()))
                                .endBeforeLeaderEpoch(partition, Integer.MAX_VALUE, offset);
    }
}
