package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.account.Account;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Compares what the groups have committed with the logs of the partitions. */
final class GroupReading {
    private final ClusterNodes nodes;
    private final ClusterView view;
    private final Supplier<Account> accounts;
    private final Map<String, PartitionState> partitions;

    /** @param view the logs; the groups are read later, so a record that a group has finished is in the logs */
    GroupReading(ClusterNodes nodes, ClusterView view, Supplier<Account> accounts) {
        this.accounts = accounts;
        this.nodes = nodes;
        this.view = view;
        this.partitions =
                view.partitions().stream().collect(Collectors.toMap(PartitionState::name, Function.identity()));
    }

    /** Returns what a group has not finished. A partition without an offset counts from its first record. */
    GroupWork workOf(GroupInput input) {
        return workOf(
                input.group(), input.fetched().stream().collect(Collectors.toMap(name -> name, name -> 0L)), false);
    }

    /**
     * @param starts where the group has begun to read the partitions in which it has no offset, by name; 0 for all others
     * @param readsAborted true if the records of aborted transactions are work for the group
     */
    GroupWork workOf(SubscribedGroup subscribed, Map<String, Long> starts, boolean readsAborted) {
        GroupState group = subscribed.state();
        SortedMap<String, Long> unfinished = new TreeMap<>();
        SortedSet<String> withoutOffset = new TreeSet<>();
        if (group.type().equals(GroupState.SHARE)) {
            addDeliveries(subscribed, readsAborted, unfinished, withoutOffset);
        } else {
            addLag(subscribed, starts, readsAborted, unfinished, withoutOffset);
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
            Map<String, Long> starts,
            boolean readsAborted,
            SortedMap<String, Long> unfinished,
            Set<String> withoutOffset) {
        GroupState group = subscribed.state();
        SortedSet<String> names = partitionsOf(subscribed);
        names.addAll(group.committed().keySet());
        if (group.members().isEmpty()) {
            names.addAll(starts.keySet());
        }
        Map<String, Long> offsets = new TreeMap<>(group.committed());
        offsets.putAll(nextStarts(group).orElseThrow(() -> unknown(group)));
        for (String name : names) {
            // The tasks of a streams group and deleted topics are no partitions.
            PartitionState partition = partitions.get(name);
            long from = offsets.getOrDefault(name, starts.getOrDefault(name, 0L));
            long lag = partition == null ? 0 : lag(partition, from, readsAborted);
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

    /** See {@link LostCommits#nextStarts}. */
    Optional<SortedMap<String, Long>> nextStarts(GroupState group) {
        return LostCommits.nextStarts(nodes, view, group, () -> new GroupTrail(group, accounts.get()));
    }

    private SortedSet<String> partitionsOf(SubscribedGroup subscribed) {
        SortedSet<String> names = new TreeSet<>(subscribed.state().assigned());
        partitions.forEach((name, partition) -> {
            if (subscribed.topics().contains(partition.topic())) {
                names.add(name);
            }
        });
        return names;
    }

    private long lag(PartitionState partition, long fromOffset, boolean readsAborted) {
        return lag(partition, fromOffset, readsAborted, offset -> false);
    }

    private long lag(PartitionState partition, long fromOffset, boolean readsAborted, LongPredicate isFinished) {
        if (partition.leader().isEmpty() || partition.highWatermark().orElse(0) <= fromOffset) {
            return 0;
        }
        // The rest may consist of transaction markers and aborted records only.
        AtomicLong lag = new AtomicLong();
        new PartitionInspection(nodes, new TopicPartition(partition.topic(), partition.partition()))
                .forEachReadable(partition, false, record -> {
                    if (record.offset() >= fromOffset
                            && !isFinished.test(record.offset())
                            && (readsAborted || record.transactionOutcome() != TransactionOutcome.ABORTED)) {
                        lag.incrementAndGet();
                    }
                });
        return lag.get();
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
            PartitionState partition = partitions.get(name);
            // A group with share.isolation.level=read_committed finishes aborted records when it fetches them.
            long lag = readsAborted && delivered.lag() == 0 && partition != null
                    ? lag(partition, delivered.startOffset(), true, offset -> delivered
                            .inFlight(offset)
                            .filter(records -> records.state().isFinal())
                            .isPresent())
                    : delivered.lag();
            if (lag > 0) {
                unfinished.put(name, lag);
            }
        });
        for (String name : partitionsOf(subscribed)) {
            SharePartitionState delivered = deliveries.get(name);
            PartitionState partition = partitions.get(name);
            long lag = partition == null ? 0 : lag(partition, 0, readsAborted);
            if ((delivered == null || delivered.lag() < 0) && lag > 0) {
                unfinished.put(name, lag);
                withoutOffset.add(name);
            }
        }
    }
}
