package io.tidemark.internal.observe.progress;

import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.internal.nodes.journal.ClusterJournal;
import io.tidemark.internal.nodes.journal.ProgressHistory;
import io.tidemark.internal.nodes.journal.ProgressHistory.Step;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.observe.progress.GroupCommits.Commit;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/**
 * One search for the longest stall of some partitions or of a group. It throws an {@link IllegalStateException} if one of the logs has no
 * leader. Each history is read before its log, so that the log has all offsets of the history.
 */
public final class StallSearch {
    private final ClusterNodes nodes;
    private final ClusterJournal journal;
    private final ClusterView view;
    private final Span span;
    private final NavigableSet<Long> progressNanos = new TreeSet<>();
    private final List<Stall> stalls = new ArrayList<>();
    private final SortedSet<String> incomplete = new TreeSet<>();
    private long resolutionNanos;

    /**
     * The time that is searched. What comes before both the first progress and the first fault is the start of the application, and does
     * not count.
     */
    public record Span(long fromNanos, OptionalLong firstFaultNanos, long toNanos) {}

    /**
     * @param resolutionNanos how much longer or shorter each stall may have been
     * @param incomplete the partitions whose logs lack records, so that the stall may have been much shorter
     */
    public record Result(Stall longest, long resolutionNanos, SortedSet<String> incomplete) {}

    public StallSearch(ClusterNodes nodes, ClusterJournal journal, Span span) {
        this.nodes = nodes;
        this.journal = journal;
        this.span = span;
        // A node in another process sends its state after its earlier events.
        this.view = nodes.view();
    }

    /** Returns what the journal has of a partition. */
    public static ProgressHistory historyOf(ClusterJournal journal, PartitionState state) {
        return journal.progress(new TopicIdPartition(Uuid.fromString(state.topicId()), nameOf(state)));
    }

    private static TopicPartition nameOf(PartitionState state) {
        return new TopicPartition(state.topic(), state.partition());
    }

    /** Returns the longest time in which no record became readable in any of the partitions; empty if none did at all. */
    public Optional<Result> ofPartitions(List<PartitionState> partitions) {
        boolean hasTransactions = view.hasTopic(InternalTopics.TRANSACTION_STATE);
        for (PartitionState partition : partitions) {
            List<Step> steps = history(partition).steps();
            long readOffset = steps.stream()
                    .filter(step -> step.nanos() < span.fromNanos())
                    .mapToLong(Step::lastStableOffset)
                    .max()
                    .orElse(0);
            // Without transactions each offset is a record, also if it has been removed since.
            LongUnaryOperator nextRecord =
                    hasTransactions ? ranges(partition, readOffset, true)::nextRecord : offset -> offset;
            for (Step step : steps) {
                if (nextRecord.applyAsLong(readOffset) < step.lastStableOffset()) {
                    progressNanos.add(step.nanos());
                }
                readOffset = Math.max(readOffset, step.lastStableOffset());
            }
        }
        String what = "without a new record for read_committed consumers";
        long lastNanos = span.fromNanos();
        for (long nanos : progressNanos.tailSet(lastNanos)) {
            stalls.add(new Stall(what, lastNanos, nanos, true));
            lastNanos = nanos;
        }
        stalls.add(new Stall(what, lastNanos, span.toNanos(), false));
        return result();
    }

    /**
     * Returns the longest time in which a record waited in one of the partitions while the offset of the group stood still there; empty if
     * the group has committed no record.
     */
    public Optional<Result> ofGroup(String groupId, Collection<String> partitionNames) {
        for (PartitionState stored :
                Selection.storing(InternalTopics.CONSUMER_OFFSETS, groupId).in(view)) {
            ProgressHistory history = history(stored);
            // Compaction removes commits. This notes it.
            ranges(stored, 0, false);
            GroupCommits commits = new GroupCommits(groupId, logOf(stored), stored, history);
            view.partitions().stream()
                    .filter(partition -> partitionNames.contains(partition.name()))
                    .forEach(partition -> addWaits(partition, commits.of(partition.name())));
        }
        return result();
    }

    private void addWaits(PartitionState partition, List<Commit> commits) {
        ProgressHistory history = history(partition);
        if (hasFallen(history)) {
            throw new IllegalStateException(
                    partition.name() + " has lost committed records, so its offsets do not show what was to be read");
        }
        LogRanges log = ranges(partition, lowestOffsetInSpan(commits), false);
        Commit last = new Commit(span.fromNanos(), 0);
        for (Commit commit : commits) {
            if (commit.offset() != last.offset()) {
                long next = log.nextRecord(last.offset());
                addWait(partition, last, history.stableAt(next), OptionalLong.of(commit.nanos()));
                if (commit.offset() > next) {
                    progressNanos.add(commit.nanos());
                }
                last = commit;
            }
        }
        addWait(partition, last, history.stableAt(log.nextRecord(last.offset())), OptionalLong.empty());
    }

    /** Returns the lowest offset at which a group has stood in the time that is searched. */
    private long lowestOffsetInSpan(List<Commit> commits) {
        long lowest = 0;
        for (Commit commit : commits) {
            lowest = commit.nanos() < span.fromNanos() ? commit.offset() : Math.min(lowest, commit.offset());
        }
        return Math.max(0, lowest);
    }

    private void addWait(PartitionState partition, Commit last, OptionalLong inputNanos, OptionalLong endNanos) {
        inputNanos.ifPresent(nanos -> stalls.add(new Stall(
                "at offset " + last.offset() + " of " + partition.name() + ", with records to read",
                Math.max(nanos, last.nanos()),
                endNanos.orElse(span.toNanos()),
                endNanos.isPresent())));
    }

    private ProgressHistory history(PartitionState partition) {
        // Without a leader, nothing shows whether the partition has lost records.
        logOf(partition).highWatermark(partition);
        ProgressHistory history = historyOf(journal, partition);
        resolutionNanos = Math.max(resolutionNanos, history.resolutionNanos());
        if (hasFallen(history)) {
            incomplete.add(partition.name());
        }
        return history;
    }

    private boolean hasFallen(ProgressHistory history) {
        return history.lastFall()
                .filter(fall -> fall.nanos() >= span.fromNanos())
                .isPresent();
    }

    private LogRanges ranges(PartitionState partition, long fromOffset, boolean skipsRemoved) {
        LogRanges ranges = LogRanges.of(logOf(partition), partition, fromOffset, skipsRemoved);
        if (ranges.hasGaps()) {
            incomplete.add(partition.name());
        }
        return ranges;
    }

    private PartitionInspection logOf(PartitionState partition) {
        return new PartitionInspection(nodes, nameOf(partition));
    }

    private Optional<Result> result() {
        return Optional.ofNullable(progressNanos.ceiling(span.fromNanos())).map(firstNanos -> {
            long beginNanos = Math.min(firstNanos, span.firstFaultNanos().orElse(firstNanos));
            Stall longest = stalls.stream()
                    .map(stall -> stall.since(beginNanos))
                    .max(Comparator.comparingLong(Stall::lengthNanos))
                    .orElse(new Stall("", beginNanos, beginNanos, true));
            return new Result(longest, resolutionNanos, incomplete);
        });
    }
}
