package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.GroupSurvey;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.observe.inspection.ShareGroupInspection;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.state.GroupState;
import io.tidemark.state.SharePartitionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;

/**
 * The records that a group has not committed or acknowledged. What its consumers have polled does not matter.
 *
 * @param records their number in each partition that the group reads, by name
 * @param behindLostCommits the partitions that have such records below the committed offset
 */
public record Backlog(SortedMap<String, Long> records, List<String> behindLostCommits) {
    /**
     * @param selected accepts the names of the partitions that are wanted
     * @param countFrom counts the records of a partition from an offset on, and throws if it has no leader
     * @throws IllegalStateException if the lag is not known now
     */
    public static Backlog of(
            ClusterNodes nodes,
            Account account,
            GroupState group,
            Predicate<String> selected,
            ToLongBiFunction<String, Long> countFrom) {
        ClusterView view = nodes.view();
        // A coordinator that is cut off still answers with its old state.
        if (Selection.storing(InternalTopics.CONSUMER_OFFSETS, group.groupId()).in(view).stream()
                .anyMatch(stored -> stored.leader().orElse(-1) != group.coordinator())) {
            throw coordinatorMoves();
        }
        SubscribedGroup surveyed = GroupSurvey.of(nodes, group).orElseThrow(Backlog::coordinatorMoves);
        GroupInput input = GroupInput.of(surveyed, account, view.partitions());
        SortedSet<String> names = input.partitionNames(view.partitions());
        names.addAll(group.committed().keySet());
        boolean isShare = group.type().equals(GroupState.SHARE);
        Map<String, SharePartitionState> deliveries = isShare
                ? ShareGroupInspection.partitionsIfKnown(nodes, group).orElseThrow(Backlog::coordinatorMoves)
                : Map.of();
        names.addAll(deliveries.keySet());
        if (!input.isComplete() || (names.isEmpty() && group.members().isEmpty())) {
            throw new IllegalStateException("nothing shows which partitions the group reads, because "
                    + (group.members().isEmpty() ? "it has neither members nor offsets" : "it is rebalancing"));
        }
        names.removeIf(selected.negate());
        Map<String, Long> starts =
                new GroupReading(nodes, view, () -> account).nextStarts(group).orElseThrow(Backlog::coordinatorMoves);
        Backlog backlog = new Backlog(new TreeMap<>(), new ArrayList<>());
        for (String name : names) {
            long lag = isShare
                    ? unacknowledged(name, deliveries, countFrom)
                    : countFrom.applyAsLong(name, group.committed().getOrDefault(name, 0L));
            if (group.committed().containsKey(name) && !isLed(view, name)) {
                throw noLeader(name);
            }
            long fromStart = starts.containsKey(name) ? countFrom.applyAsLong(name, starts.get(name)) : lag;
            if (fromStart > lag) {
                backlog.behindLostCommits().add(name);
            }
            backlog.records().put(name, Math.max(lag, fromStart));
        }
        return backlog;
    }

    /** Only the log of a leader shows whether a commit was lost. */
    private static boolean isLed(ClusterView view, String name) {
        int dash = name.lastIndexOf('-');
        return view.hasLeaderInOffice(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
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
