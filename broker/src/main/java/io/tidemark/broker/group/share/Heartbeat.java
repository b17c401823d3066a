package io.tidemark.broker.group.share;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.AssignorInput;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.assignment.TargetUpdate;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.types.Uuid;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Decides on a heartbeat of a share group's member, in three steps: a new group epoch if a subscription or the topics have
 * changed, a new target assignment for it, and the member's step to the target assignment. Each step writes its records
 * and passes on the values that the records will set.
 */
final class Heartbeat {

    private final ShareGroup group;
    private final ShareSettings settings;
    private final SubscribedTopics topics;
    private final ResultBuilder builder;
    private final SortedMap<String, ShareMember> members;
    private int groupEpoch;

    Heartbeat(ShareGroup group, ShareSettings settings, SubscribedTopics topics, ResultBuilder builder) {
        this.group = group;
        this.settings = settings;
        this.topics = topics;
        this.builder = builder;
        this.members = new TreeMap<>(group.members());
        this.groupEpoch = group.epoch();
    }

    /**
     * Handles the heartbeat of a member.
     *
     * @param sent the member with what its client has sent
     * @return the member after the heartbeat
     */
    ShareMember handle(ShareMember sent) {
        ShareMember known = members.put(sent.id(), sent);
        boolean isNew = known == null;
        if (isNew || !known.equals(sent)) {
            builder.record(ShareGroupRecords.member(group.id(), sent));
        }
        updateGroupEpoch(isNew || !known.topics().equals(sent.topics()));
        return reconcile(sent);
    }

    /** Returns the group epoch after the heartbeat. */
    int groupEpoch() {
        return groupEpoch;
    }

    /** Returns the names of all topics to which members subscribe after the heartbeat. */
    SortedSet<String> subscribedTopics() {
        return ShareGroup.topics(members);
    }

    /** Removes a member that has left or whose session is over. */
    void remove(String memberId) {
        members.remove(memberId);
        ShareGroupRecords.memberTombstones(group.id(), memberId).forEach(builder::record);
        updateGroupEpoch(true);
        if (members.isEmpty()) {
            // The next member then gets its assignment without delay.
            builder.record(ShareGroupRecords.INSTANCE.targetEpoch(group.id(), groupEpoch, 0));
        }
    }

    private void updateGroupEpoch(boolean hasNewSubscription) {
        long hash = topics.hashOf(ShareGroup.topics(members));
        if (hasNewSubscription || hash != group.metadataHash() || hasUnassigned()) {
            groupEpoch = group.epoch() + 1;
            builder.record(ShareGroupRecords.epoch(group.id(), groupEpoch, hash));
        }
    }

    /** Returns whether partitions that have become assignable are not in the target assignment. */
    private boolean hasUnassigned() {
        if (group.epoch() > group.target().epoch()) {
            return false;
        }
        Collection<Assignment> assigned = group.target().byMember().values();
        for (Map.Entry<Uuid, Integer> topic : assignable().entrySet()) {
            for (int partition = 0; partition < topic.getValue(); partition++) {
                int number = partition;
                if (assigned.stream().noneMatch(each -> each.contains(topic.getKey(), number))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns how many partitions of each subscribed topic can be assigned. */
    private SortedMap<Uuid, Integer> assignable() {
        SortedMap<Uuid, Integer> counts = new TreeMap<>();
        for (Uuid topicId : topics.idsOf(ShareGroup.topics(members))) {
            int count = group.partitions().assignableCount(topicId);
            if (count > 0) {
                counts.put(topicId, count);
            }
        }
        return counts;
    }

    private ShareMember reconcile(ShareMember member) {
        int targetEpoch = group.target().epoch();
        Assignment target = group.target().of(member.id());
        if (groupEpoch > targetEpoch
                && group.target().mayBeReplaced(settings.assignmentIntervalMs(group.id()), builder.nowMs())) {
            target = new TargetUpdate(settings.assignor(), ShareGroupRecords.INSTANCE)
                    .write(group.id(), groupEpoch, input(), group.target(), builder)
                    .getOrDefault(member.id(), Assignment.EMPTY);
            targetEpoch = groupEpoch;
        }
        Assignment assigned = subscribed(target, member);
        if (member.epoch() == targetEpoch && member.assigned().equals(assigned)) {
            return member;
        }
        int previousEpoch = member.epoch() == targetEpoch ? member.previousEpoch() : member.epoch();
        ShareMember next = member.at(targetEpoch, previousEpoch, assigned);
        builder.record(ShareGroupRecords.current(group.id(), next));
        return next;
    }

    private AssignorInput input() {
        SortedMap<String, AssignorInput.Member> inputs = new TreeMap<>();
        members.forEach((memberId, member) -> inputs.put(
                memberId,
                new AssignorInput.Member(
                        null,
                        member.rackId(),
                        topics.idsOf(member.topics()),
                        group.target().of(memberId))));
        // As in Kafka, the names count, also those of topics that do not exist.
        boolean isUniform =
                members.values().stream().map(ShareMember::topics).distinct().count() == 1;
        return new AssignorInput(inputs, assignable(), isUniform, topics.image());
    }

    /** A member never receives a partition of a topic to which it no longer subscribes. */
    private Assignment subscribed(Assignment target, ShareMember member) {
        SortedSet<Uuid> topicIds = topics.idsOf(member.topics());
        SortedMap<Uuid, SortedSet<Integer>> kept = new TreeMap<>(target.partitions());
        kept.keySet().retainAll(topicIds);
        return Assignment.of(kept);
    }
}
