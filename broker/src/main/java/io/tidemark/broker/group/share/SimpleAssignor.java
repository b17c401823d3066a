package io.tidemark.broker.group.share;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.AssignorInput;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Assigns each partition to at least one member and each member at least one partition, if it subscribes to any. Members
 * read the same number of partitions, as far as their subscriptions allow it, and keep most of those that they had.
 */
public final class SimpleAssignor implements PartitionAssignor {
    /** The partitions of a member, while they are assigned. */
    private static final class Draft {
        private final String memberId;
        private final AssignorInput.Member member;
        private final SortedMap<Uuid, SortedSet<Integer>> partitions = new TreeMap<>();
        private int size;

        Draft(String memberId, AssignorInput.Member member) {
            this.memberId = memberId;
            this.member = member;
        }

        void add(Uuid topicId, int partition) {
            partitions.computeIfAbsent(topicId, id -> new TreeSet<>()).add(partition);
            size++;
        }

        boolean isSubscribedTo(Uuid topicId) {
            return member.topicIds().contains(topicId);
        }

        /** Returns whether the member has the partition already and has not reached its quota. */
        boolean keeps(Uuid topicId, int partition, int quota) {
            return size < quota && member.current().contains(topicId, partition);
        }
    }

    @Override
    public String name() {
        return "simple";
    }

    @Override
    public SortedMap<String, Assignment> assign(AssignorInput input) {
        List<Draft> drafts = new ArrayList<>();
        input.members().forEach((memberId, member) -> drafts.add(new Draft(memberId, member)));
        int partitionCount = input.partitionCounts().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        if (partitionCount > 0) {
            int sharers = divideUp(drafts.size(), partitionCount);
            int quota = divideUp(partitionCount * sharers, drafts.size());
            input.partitionCounts().forEach((topicId, count) -> {
                for (int partition = 0; partition < count; partition++) {
                    assign(topicId, partition, sharers, quota, drafts);
                }
            });
            drafts.forEach(draft -> giveOne(input, draft));
        }
        SortedMap<String, Assignment> result = new TreeMap<>();
        drafts.forEach(draft -> result.put(draft.memberId, Assignment.of(draft.partitions)));
        return result;
    }

    private static int divideUp(int dividend, int divisor) {
        return (dividend + divisor - 1) / divisor;
    }

    /** Assigns a partition: first to members that keep it, then to those with the fewest partitions. */
    private static void assign(Uuid topicId, int partition, int sharers, int quota, List<Draft> drafts) {
        Comparator<Draft> order = Comparator.comparing((Draft draft) -> !draft.keeps(topicId, partition, quota))
                .thenComparing(draft -> draft.size)
                .thenComparing(draft -> draft.memberId);
        drafts.stream()
                .filter(draft -> draft.isSubscribedTo(topicId))
                .sorted(order)
                .limit(sharers)
                .forEach(draft -> draft.add(topicId, partition));
    }

    /** Gives a member that got nothing a partition of its first topic. */
    private static void giveOne(AssignorInput input, Draft draft) {
        if (draft.size == 0) {
            draft.member.topicIds().stream()
                    .filter(topicId -> input.partitionCount(topicId) > 0)
                    .findFirst()
                    .ifPresent(topicId -> draft.add(
                            topicId, Math.floorMod(draft.memberId.hashCode(), input.partitionCount(topicId))));
        }
    }
}
