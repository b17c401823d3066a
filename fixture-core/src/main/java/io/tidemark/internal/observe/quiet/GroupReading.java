package io.tidemark.internal.observe.quiet;

import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.LostCommits;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.internal.observe.inspection.ShareGroupInspection;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.PartitionState;
import io.tidemark.state.SharePartitionState;
import io.tidemark.state.TransactionOutcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares what the groups have committed with the logs of the partitions. */
final class GroupReading {
    private final ClusterNodes nodes;
    private final ClusterView view;

    /** @param view the logs; the groups are read later, so a record that a group has finished is in the logs */
    GroupReading(ClusterNodes nodes, ClusterView view) {
        this.nodes = nodes;
        this.view = view;
    }

    /** Returns what a group has not finished. A partition without an offset counts from its first record. */
    GroupWork workOf(GroupInput input, GroupTrail trail) {
        return workOf(
                input.group(),
                trail,
                input.fetched().stream().collect(Collectors.toMap(name -> name, name -> 0L)),
                false);
    }

    /**
     * @param starts where the group has begun to read the partitions in which it has no offset, by name; 0 for all others
     * @param readsAborted true if the records of aborted transactions are work for the group
     */
    GroupWork workOf(SubscribedGroup subscribed, GroupTrail trail, Map<String, Long> starts, boolean readsAborted) {
        GroupState group = subscribed.state();
        SortedMap<String, Long> unfinished = new TreeMap<>();
        SortedSet<String> withoutOffset = new TreeSet<>();
        if (group.type().equals(GroupState.SHARE)) {
            addDeliveries(subscribed, readsAborted, unfinished, withoutOffset);
        } else {
            addLag(subscribed, trail, starts, readsAborted, unfinished, withoutOffset);
        }
        return new GroupWork(
                group.groupId(),
                group.state(),
                group.members().stream().map(Member::clientId).toList(),
                group.members().stream()
                        .filter(member -> !member.assigned().isEmpty())
                        .map(Member::clientId)
                        .toList(),
                unfinished,
                withoutOffset);
    }

    private void addLag(
            SubscribedGroup subscribed,
            GroupTrail trail,
            Map<String, Long> starts,
            boolean readsAborted,
            SortedMap<String, Long> unfinished,
            Set<String> withoutOffset) {
        GroupState group = subscribed.state();
        Map<String, Long> offsets = new HashMap<>(group.committed());
        offsets.putAll(LostCommits.nextStarts(nodes, view, subscribed, () -> trail));
        partitionsOf(subscribed).forEach(name -> offsets.putIfAbsent(name, starts.getOrDefault(name, 0L)));
        if (group.members().isEmpty()) {
            starts.forEach(offsets::putIfAbsent);
        }
        for (Map.Entry<String, Long> offset : offsets.entrySet()) {
            String name = offset.getKey();
            // The tasks of a streams group and deleted topics are no partitions.
            PartitionState partition = view.partitionNamed(name);

            long lag = partition == null ? 0 : lag(partition, offset.getValue(), readsAborted);
            if (lag > 0) {
                unfinished.put(name, lag);
                if (!group.committed().containsKey(name)) {
                    withoutOffset.add(name);
                }
            }
        }
    }

    private static UnreadGroup unknown(GroupState group) {
        return new UnreadGroup(group.groupId());
    }

    /** A coordinator of a group has not answered for it. */
    static final class UnreadGroup extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private UnreadGroup(String groupId) {
            super("the coordinator of group " + groupId + " is not ready");
        }
    }

    private Set<String> partitionsOf(SubscribedGroup subscribed) {
        Set<String> names = new HashSet<>();
        subscribed.state().members().forEach(member -> names.addAll(member.assigned()));
        view.partitionsOf(subscribed.topics()).forEach(partition -> names.add(partition.name()));
        return names;
    }

    /** Counts records, because the rest of a log may consist of transaction markers and aborted records only. */
    private long lag(PartitionState partition, long fromOffset, boolean readsAborted) {
        return partition.highWatermark().orElse(0) <= fromOffset
                ? 0
                : log(partition, readsAborted).from(fromOffset).count();
    }

    private RecordScan log(PartitionState partition, boolean readsAborted) {
        RecordScan log = new PartitionInspection(nodes, GroupTrail.nameOf(partition)).readable(partition, false);
        return readsAborted ? log : log.without(TransactionOutcome.ABORTED);
    }

    private void addDeliveries(
            SubscribedGroup subscribed,
            boolean readsAborted,
            SortedMap<String, Long> unfinished,
            Set<String> withoutOffset) {
        GroupState group = subscribed.state();
        SortedMap<String, SharePartitionState> deliveries =
                ShareGroupInspection.partitionsIfKnown(nodes, group).orElseThrow(() -> unknown(group));
        deliveries.forEach((name, delivered) -> {
            PartitionState partition = view.partitionNamed(name);
            // A group with share.isolation.level=read_committed finishes aborted records when it fetches them.
            long lag = readsAborted
                            && delivered.lag() == 0
                            && partition != null
                            && partition.highWatermark().isPresent()
                    ? ShareGroupInspection.unfinished(
                            log(partition, true), delivered.startOffset(), delivered.inFlight())
                    : delivered.lag();
            if (lag > 0) {
                unfinished.put(name, lag);
            }
        });
        for (String name : partitionsOf(subscribed)) {
            SharePartitionState delivered = deliveries.get(name);
            PartitionState partition = view.partitionNamed(name);
            long lag = partition == null || (delivered != null && delivered.lag() >= 0)
                    ? 0
                    : lag(partition, 0, readsAborted);
            if (lag > 0) {
                unfinished.put(name, lag);
                withoutOffset.add(name);
            }
        }
    }
}
