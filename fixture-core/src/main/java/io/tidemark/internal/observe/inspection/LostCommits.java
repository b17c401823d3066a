package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.state.PartitionState;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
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
     * given state. Partitions without a leader are left out.
     */
    public static Map<String, Long> nextStarts(
            ClusterNodes nodes, ClusterView view, SubscribedGroup group, Supplier<Readers> readers) {
        Map<String, Long> starts = new HashMap<>();
        group.state().committed().forEach((name, offset) -> {
            PartitionState partition = view.partitionNamed(name);
            if (partition != null
                    && partition.highWatermark().isPresent()
                    && (partition.leaderEpoch() > 0
                            || offset > partition.highWatermark().getAsLong())) {
                long start =
                        startOf(nodes, partition, offset, group.leaderEpochs().getOrDefault(name, -1), readers);
                if (start < offset) {
                    starts.put(name, start);
                }
            }
        });
        return starts;
    }

    /** Returns true if a commit is not lost, as far as that shows without the requests of the consumers. */
    public static boolean isSurelyKept(ClusterNodes nodes, PartitionState partition, GroupInspection.Committed commit) {
        return commit.leaderEpoch() >= 0
                ? endOf(nodes, partition, commit.leaderEpoch(), commit.offset()) >= commit.offset()
                : partition.leaderEpoch() == 0
                        && commit.offset() <= partition.highWatermark().orElse(-1);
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
