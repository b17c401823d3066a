package io.tidemark.broker.simulation.group;

import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.group.ConsumerGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions;
import io.tidemark.broker.protocol.group.StreamsGroupCurrentMemberAssignmentValue;
import io.tidemark.broker.protocol.group.StreamsGroupCurrentMemberAssignmentValue.TaskIds;
import io.tidemark.broker.simulation.world.InvariantViolation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The logged state of a consumer group (KIP-848) or a streams group (KIP-1071), with the rules that it follows after each
 * batch of records.
 */
final class ConsumerGroupModel {
    /** The member epoch of a static member that has left for a while. */
    private static final int AWAY = -2;

    /** The epoch of a streams group's first target assignment, which is empty and not logged. */
    private static final int FIRST_TARGET_EPOCH = 1;

    private final String id;
    private final Set<Ownership> everOwned;
    private final Map<String, Member> members = new TreeMap<>();
    private int epoch = -1;
    private int targetEpoch = -1;
    private boolean wasEmpty = true;

    /**
     * What only one member can own: a partition, or an active task.
     *
     * @param source the topic id, or the id of the subtopology, which is the name of its only topic
     */
    private record Slot(String source, int partition) {}

    /**
     * The logged assignment of a member.
     *
     * @param assigned the epoch in which the member got each partition
     * @param revoking the same for the partitions that the member has to revoke
     */
    private record Member(int epoch, Map<Slot, Integer> assigned, Map<Slot, Integer> revoking) {
        @Nullable
        Integer ownedSince(Slot slot) {
            return assigned.getOrDefault(slot, revoking.get(slot));
        }
    }

    /** @param everOwned outlives the group, because a member can join a new group of that name with its old id */
    ConsumerGroupModel(String id, Set<Ownership> everOwned) {
        this.everOwned = everOwned;
        this.id = id;
    }

    boolean hasMember(String memberId) {
        return members.containsKey(memberId);
    }

    void onEpoch(int newEpoch) {
        require(newEpoch >= epoch, "INV-56", "its epoch goes back from " + epoch + " to " + newEpoch);
        epoch = newEpoch;
    }

    void onStreamsEpoch(int newEpoch) {
        onEpoch(newEpoch);
        targetEpoch = Math.max(targetEpoch, FIRST_TARGET_EPOCH);
    }

    void onTargetEpoch(int newEpoch) {
        require(newEpoch >= targetEpoch, "INV-56", "its assignment goes back from " + targetEpoch + " to " + newEpoch);
        targetEpoch = newEpoch;
    }

    /** @param value null if the member has left */
    void onMember(String memberId, @Nullable ConsumerGroupCurrentMemberAssignmentValue value) {
        onMember(
                memberId,
                value == null
                        ? null
                        : new Member(
                                value.memberEpoch(),
                                slots(value.assignedPartitions()),
                                slots(value.partitionsPendingRevocation())));
    }

    /** @param value null if the member has left */
    void onMember(String memberId, @Nullable StreamsGroupCurrentMemberAssignmentValue value) {
        onMember(
                memberId,
                value == null
                        ? null
                        : new Member(
                                value.memberEpoch(),
                                tasks(value.activeTasks()),
                                tasks(value.activeTasksPendingRevocation())));
    }

    private void onMember(String memberId, @Nullable Member member) {
        if (member == null) {
            members.remove(memberId);
            return;
        }
        Member before = members.get(memberId);
        int now = member.epoch;
        require(
                before == null || now == AWAY || now >= before.epoch,
                "INV-56",
                "the epoch of " + memberId + " goes back from " + before + " to " + now);
        members.put(memberId, member);
    }

    private static Map<Slot, Integer> slots(List<TopicPartitions> topics) {
        Map<Slot, Integer> slots = new HashMap<>();
        for (TopicPartitions topic : topics) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                List<Integer> epochs = topic.assignmentEpochs();
                slots.put(
                        new Slot(topic.topicId().toString(), topic.partitions().get(i)),
                        epochs == null ? 0 : epochs.get(i));
            }
        }
        return slots;
    }

    private static Map<Slot, Integer> tasks(List<TaskIds> lists) {
        Map<Slot, Integer> slots = new HashMap<>();
        for (TaskIds list : lists) {
            for (int i = 0; i < list.partitions().size(); i++) {
                slots.put(
                        new Slot(list.subtopologyId(), list.partitions().get(i)),
                        list.assignmentEpochs().get(i));
            }
        }
        return slots;
    }

    /** Returns whether the group had no members before the current batch. */
    boolean wasEmpty() {
        return wasEmpty;
    }

    record Ownership(String memberId, int memberEpoch, Slot slot) {}

    /** Checks the group after all records of a batch. */
    void check() {
        wasEmpty = members.isEmpty();
        Map<Slot, String> owners = new HashMap<>();
        members.forEach((memberId, member) -> {
            require(
                    member.epoch <= targetEpoch && targetEpoch <= epoch,
                    "INV-70",
                    "member " + memberId + " has epoch " + member.epoch + " of assignment " + targetEpoch);
            for (Map<Slot, Integer> slots : List.of(member.assigned, member.revoking)) {
                for (Slot slot : slots.keySet()) {
                    everOwned.add(new Ownership(memberId, member.epoch, slot));
                    String other = owners.put(slot, memberId);
                    require(other == null, "INV-69", slot + " belongs to " + other + " and to " + memberId);
                }
            }
        });
    }

    /**
     * Checks a committed offset when it was appended: the member must own the partition, or still have to revoke it, and
     * must have got it before the epoch of the commit ended (KIP-1251).
     */
    void checkCommit(String memberId, int memberEpoch, TopicImage topic, int partition) {
        Member member = members.get(memberId);
        Slot slot = new Slot(topic.id().toString(), partition);
        Integer since = member == null ? null : member.ownedSince(slot);
        if (member != null && since == null) {
            since = member.ownedSince(new Slot(topic.name(), partition));
        }
        boolean mayCommit = member != null && since != null && since <= memberEpoch && memberEpoch <= member.epoch;
        // Kafka's ConsumerGroup.validateOffsetCommit does not look at the partitions of a commit in the member's
        // current epoch. A member that revokes partitions in two steps keeps its epoch, so a late commit for those of
        // the first step is accepted.
        boolean isLate = member != null
                && memberEpoch == member.epoch
                && (everOwned.contains(new Ownership(memberId, memberEpoch, slot))
                        || everOwned.contains(new Ownership(memberId, memberEpoch, new Slot(topic.name(), partition))));
        require(
                mayCommit || isLate,
                "INV-57",
                "offsets of " + slot + " were committed by " + memberId + " in epoch " + memberEpoch + ", which is now "
                        + member);
    }

    private void require(boolean holds, String rule, String what) {
        if (!holds) {
            throw new InvariantViolation("[" + rule + "] Group " + id + " in epoch " + epoch + ": " + what);
        }
    }
}
