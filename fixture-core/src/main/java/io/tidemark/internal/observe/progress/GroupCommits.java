package io.tidemark.internal.observe.progress;

import io.tidemark.internal.nodes.journal.ProgressHistory;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.internal.observe.timeline.GroupTimeline;
import io.tidemark.state.OffsetCommit;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Finds when the commits of a group have taken effect. One in a transaction does so with the marker of that transaction. */
final class GroupCommits {
    private final Map<String, List<Commit>> byPartition = new HashMap<>();
    private final ProgressHistory history;

    /** @param offset 0 if the offset was deleted */
    record Commit(long nanos, long offset) {}

    /** @param log the partition of {@code __consumer_offsets} that stores the group */
    GroupCommits(String groupId, PartitionInspection log, PartitionState state, ProgressHistory history) {
        int leader = state.leader().orElseThrow();
        this.history = history;
        Map<Long, NavigableSet<Long>> markers = new HashMap<>();
        log.markersOn(leader, state)
                .forEach(marker -> markers.computeIfAbsent(marker.producerId(), first -> new TreeSet<>())
                        .add(marker.offset()));
        log.on(leader, state).forEach(record -> {
            GroupTimeline.deletedOffset(groupId, record).ifPresent(partition -> add(partition, 0, record.offset()));
            for (OffsetCommit commit : GroupTimeline.commits(groupId, "", List.of(record))) {
                if (commit.transactionOutcome() == TransactionOutcome.PLAIN) {
                    add(commit.partition(), commit.offset(), record.offset());
                } else if (commit.isEffective() && markers.containsKey(commit.producerId())) {
                    Long marker = markers.get(commit.producerId()).higher(record.offset());
                    if (marker != null) {
                        add(commit.partition(), commit.offset(), marker);
                    }
                }
            }
        });
    }

    private void add(String partition, long offset, long decidingOffset) {
        history.committedAt(decidingOffset)
                .ifPresent(nanos -> byPartition
                        .computeIfAbsent(partition, first -> new ArrayList<>())
                        .add(new Commit(nanos, offset)));
    }

    /** Returns the commits for a partition such as {@code orders-0}, in chronological order. */
    List<Commit> of(String partition) {
        return byPartition.getOrDefault(partition, List.of()).stream()
                .sorted(Comparator.comparingLong(Commit::nanos))
                .toList();
    }
}
