package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.LostCommits;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.observe.inspection.Settling;
import io.tidemark.internal.observe.inspection.ShareGroupInspection;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.SharePartitionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;

/**
 * The records that a group has not committed or acknowledged. What its consumers have polled does not matter.
 *
 * @param records their number in each partition that the group reads, by name
 * @param behindLostCommits the partitions that have such records below the committed offset
 */
public record Backlog(GroupState group, SortedMap<String, Long> records, List<String> behindLostCommits) {
    /** Counts the records of a partition from an offset on, and throws if it has no leader. */
    public interface Counter {
        long from(ClusterView settled, String partition, long offset);
    }

    /**
     * @param selected accepts the names of the partitions that are wanted
     * @throws IllegalStateException if the lag is not known now
     */
    public static Backlog of(
            ClusterNodes nodes,
            Settling settling,
            Supplier<Account> accounts,
            SubscribedGroup subscribed,
            Predicate<String> selected,
            Counter counter) {
        GroupState group = subscribed.state();
        boolean isShare = group.type().equals(GroupState.SHARE);
        ClusterView first = isShare ? settling.await(Selection.all()) : nodes.view();
        // A coordinator that is cut off still answers with its old state.
        if (Selection.storing(InternalTopics.CONSUMER_OFFSETS, group.groupId()).in(first).stream()
                .anyMatch(stored -> stored.leader().orElse(-1) != group.coordinator())) {
            throw coordinatorMoves();
        }
        GroupTrail trail = new GroupTrail(group, accounts.get());
        GroupInput input = GroupInput.of(subscribed, trail, first);
        // Each partition has the offset from which it counts here, and gets its lag at the end.
        SortedMap<String, Long> records = new TreeMap<>(group.committed());
        input.partitionNames(first).forEach(name -> records.putIfAbsent(name, 0L));
        Map<String, SharePartitionState> deliveries = isShare
                ? ShareGroupInspection.partitionsIfKnown(nodes, group).orElseThrow(Backlog::coordinatorMoves)
                : Map.of();
        deliveries.keySet().forEach(name -> records.putIfAbsent(name, 0L));
        if (!input.isComplete() || (records.isEmpty() && group.members().isEmpty())) {
            throw new IllegalStateException("nothing shows which partitions the group reads, because "
                    + (group.members().isEmpty() ? "it has neither members nor offsets" : "it is rebalancing"));
        }
        records.keySet().removeIf(selected.negate());
        ClusterView view = settling.await(first, Selection.named(records.keySet()));
        ToLongBiFunction<String, Long> countFrom = (name, offset) -> counter.from(view, name, offset);
        Map<String, Long> starts = LostCommits.nextStarts(nodes, view, subscribed, () -> trail);
        List<String> behindLostCommits = new ArrayList<>();
        records.replaceAll((name, offset) -> {
            long lag = isShare ? unacknowledged(name, deliveries, countFrom) : countFrom.applyAsLong(name, offset);
            if (!isLed(view, name) && group.committed().containsKey(name)) {
                throw noLeader(name);
            }
            long fromStart = starts.containsKey(name) ? countFrom.applyAsLong(name, starts.get(name)) : lag;
            if (fromStart > lag) {
                behindLostCommits.add(name);
            }
            return Math.max(lag, fromStart);
        });
        return new Backlog(group, records, behindLostCommits);
    }

    /** Only the log of a leader shows whether a commit was lost. */
    private static boolean isLed(ClusterView view, String name) {
        PartitionState partition = view.partitionNamed(name);
        return partition != null && ClusterView.hasLeaderInOffice(partition);
    }

    private static long unacknowledged(
            String name, Map<String, SharePartitionState> deliveries, ToLongBiFunction<String, Long> countFrom) {
        SharePartitionState delivered = deliveries.get(name);
        if (delivered == null || delivered.startOffset() < 0) {
            return countFrom.applyAsLong(name, 0L);
        }
        if (delivered.lag() < 0) {
            throw noLeader(name);
        }
        return delivered.lag();
    }

    private static IllegalStateException noLeader(String name) {
        return new IllegalStateException(name + " has no leader that is ready");
    }

    private static IllegalStateException coordinatorMoves() {
        return new IllegalStateException("a coordinator of the group is down, or has just changed");
    }
}
