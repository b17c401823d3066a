package io.tidemark.quiet;

import io.tidemark.account.Account;
import io.tidemark.account.Delivery;
import io.tidemark.account.Seek;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.inspection.PartitionInspection;
import io.tidemark.inspection.SubscribedGroup;
import io.tidemark.names.KnownNames;
import io.tidemark.node.ClusterNodes;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks that there is input, and that the groups have received it. Their offsets do not show that, because a consumer that
 * starts at the end of a log commits that position too.
 */
record InputReceipt(ClusterNodes nodes, Account account, ProofScope scope) {
    /** @param partitions all partitions; those that are read have a leader */
    List<String> missing(List<PartitionState> partitions, List<SubscribedGroup> groups) {
        SortedSet<String> topics = partitions.stream()
                .map(PartitionState::topic)
                .filter(topic -> !InternalTopics.contains(topic))
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> open = scope.inputs().stream()
                .filter(input -> !topics.contains(input))
                .map(input -> "there is no topic " + input + ". "
                        + new KnownNames("topics", List.copyOf(topics)).insteadOf(input))
                .toList();
        if (!open.isEmpty()) {
            return open;
        }
        return missing(partitions, groups, true)
                .or(() -> scope.needsNewInput() ? Optional.empty() : missing(partitions, groups, false))
                .orElse(List.of("nothing was written to " + String.join(" or ", scope.inputs())
                        + (scope.needsNewInput() ? " since the test began" : "")
                        + ", so the application was not put to the test"));
    }

    /** Returns nothing if there is no input. */
    private Optional<List<String>> missing(
            List<PartitionState> partitions, List<SubscribedGroup> groups, boolean isOnlyNew) {
        Set<String> open = new LinkedHashSet<>();
        boolean hasInput = false;
        for (PartitionState partition : partitions) {
            boolean isInput = scope.inputs().contains(partition.topic());
            List<GroupState> readers = groups.stream()
                    .filter(group -> group.topics().contains(partition.topic()))
                    .map(SubscribedGroup::state)
                    .toList();
            NavigableSet<Long> offsets =
                    isInput || !readers.isEmpty() ? offsetsOf(partition, isOnlyNew) : new TreeSet<>();
            if (offsets.isEmpty()) {
                continue;
            }
            hasInput |= isInput;
            if (readers.isEmpty()) {
                open.add("no group of an application reads " + partition.topic()
                        + ": it has not joined yet, has stopped, or reads without a group");
            }
            for (GroupState group : readers) {
                NavigableSet<Long> skipped = skippedBy(group, nameOf(partition), offsets);
                if (!skipped.isEmpty()) {
                    open.add(
                            "group " + group.groupId() + " has never received the record at offset " + skipped.first()
                                    + " of " + partition.name()
                                    + ", but has moved past it; set auto.offset.reset=earliest, or call awaitReading on the group before the test writes");
                }
            }
        }
        return hasInput ? Optional.of(List.copyOf(open)) : Optional.empty();
    }

    private NavigableSet<Long> offsetsOf(PartitionState partition, boolean isOnlyNew) {
        long end = partition.highWatermark().orElse(0);
        if (end == 0) {
            return new TreeSet<>();
        }
        return new PartitionInspection(nodes, nameOf(partition))
                .recordsOn(partition.leader().orElseThrow()).stream()
                        .filter(record ->
                                record.offset() < end && record.transactionOutcome() != TransactionOutcome.ABORTED)
                        .filter(isOnlyNew ? scope.newRecords().apply(partition) : record -> true)
                        .map(ReplicaRecord::offset)
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    private NavigableSet<Long> skippedBy(GroupState group, TopicPartition partition, NavigableSet<Long> offsets) {
        if (group.type().equals(GroupState.SHARE)) {
            // The account has no deliveries to share groups.
            return new TreeSet<>();
        }
        NavigableSet<Long> skipped = new TreeSet<>(offsets);
        if (!account.hasAllReads()) {
            // A delivery may be forgotten, so only a known start at the end of the log counts.
            long start = account.seeks().stream()
                    .filter(seek -> seek.origin() == Seek.Origin.LATEST
                            && seek.partition().equals(partition)
                            && seek.groupId().equals(group.groupId()))
                    .mapToLong(Seek::offset)
                    .min()
                    .orElse(0);
            skipped.tailSet(start).clear();
        }
        for (Delivery delivery : account.deliveries()) {
            if (delivery.partition().equals(partition)
                    && delivery.fromOffset() < delivery.endOffset()
                    && (delivery.groupId().equals(group.groupId())
                            || group.members().stream()
                                    .anyMatch(member -> member.clientId().equals(delivery.clientId())))) {
                skipped.subSet(delivery.fromOffset(), delivery.endOffset()).clear();
            }
        }
        return skipped;
    }

    private static TopicPartition nameOf(PartitionState partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }
}
