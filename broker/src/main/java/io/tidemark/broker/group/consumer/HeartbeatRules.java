package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.MemberFence;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest.TopicPartitions;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Handles the heartbeats of members that join a group or are in it. */
final class HeartbeatRules {
    private final ConsumerSettings settings;
    private final GroupUpdates updates;
    private final PatternRules patterns;
    private final MemberTimeouts timeouts;
    private final RandomGenerator random;

    HeartbeatRules(
            ConsumerSettings settings,
            GroupUpdates updates,
            PatternRules patterns,
            MemberTimeouts timeouts,
            RandomGenerator random) {
        this.settings = settings;
        this.updates = updates;
        this.patterns = patterns;
        this.timeouts = timeouts;
        this.random = random;
    }

    /** @param group the group, which is not logged yet if the first member joins it */
    ConsumerGroupHeartbeatResponse heartbeat(
            ConsumerGroup group, ConsumerGroupHeartbeatRequest request, Caller caller, ResultBuilder builder) {
        Assignment owned = owned(request);
        settings.checkSize(group, request.memberId(), request.instanceId());
        ConsumerMember before = member(group, request, owned, builder);
        ConsumerMember changed = before.with(before.profile().updated(request, caller));

        if (!changed.equals(before)) {
            builder.record(ConsumerRecords.profile(group.id(), changed));
        }
        boolean hasNewTopics = !changed.profile()
                .subscription()
                .topics()
                .equals(before.profile().subscription().topics());
        PatternRules.Change pattern = patterns.update(group, before, changed, caller.connection(), builder);
        boolean mustRebalance = hasNewTopics
                || pattern == PatternRules.Change.CHANGED_AND_RESOLVED
                || prefersOtherAssignor(group, changed);
        int groupEpoch = updates.updateEpoch(group, changed, mustRebalance, builder);
        GroupUpdates.Target target = updates.updateTarget(group, groupEpoch, changed, builder);
        boolean hasNewSubscription = hasNewTopics || pattern != PatternRules.Change.NONE;
        ConsumerMember after = updates.reconcile(group, changed, target, hasNewSubscription, owned, builder);
        timeouts.renewSession(group, after, caller.connection(), builder.nowMs());
        return response(request, group, before, after);
    }

    private ConsumerMember member(
            ConsumerGroup group,
            ConsumerGroupHeartbeatRequest request,
            @Nullable Assignment owned,
            ResultBuilder builder) {
        String instanceId = request.instanceId();
        if (request.memberEpoch() != 0) {
            ConsumerMember member = MemberFence.require(group.index(), request.memberId(), instanceId);
            MemberFence.checkEpoch(
                    member,
                    request.memberEpoch(),
                    owned != null && member.progress().assigned().containsAll(owned));
            return member;
        }
        // Only version 0 may leave the id to the coordinator (KIP-1082).
        String memberId = request.memberId().isEmpty() ? Uuid.random(random).toString() : request.memberId();
        return instanceId == null
                ? JoiningMembers.dynamic(group, memberId)
                : JoiningMembers.withInstanceId(group, memberId, instanceId, false, builder);
    }

    private boolean prefersOtherAssignor(ConsumerGroup group, ConsumerMember changed) {
        String byDefault = settings.defaultAssignor();
        return !group.roster()
                .preferredAssignor(byDefault)
                .equals(group.rosterWith(changed).preferredAssignor(byDefault));
    }

    /** Returns the partitions that the member reports to own, or null if they have not changed. */
    private static @Nullable Assignment owned(ConsumerGroupHeartbeatRequest request) {
        List<TopicPartitions> topics = request.topicPartitions();
        return topics == null ? null : Assignment.of(topics, TopicPartitions::topicId, TopicPartitions::partitions);
    }

    private ConsumerGroupHeartbeatResponse response(
            ConsumerGroupHeartbeatRequest request, ConsumerGroup group, ConsumerMember before, ConsumerMember after) {
        ConsumerGroupHeartbeatResponse response = new ConsumerGroupHeartbeatResponse()
                .setMemberId(after.id())
                .setMemberEpoch(after.epoch())
                .setHeartbeatIntervalMs(settings.heartbeatIntervalMs(group.id()));
        boolean hasNewAssignment =
                !after.progress().assigned().equals(before.progress().assigned());
        if (request.memberEpoch() == 0 || isComplete(request) || hasNewAssignment) {
            response.setAssignment(assignment(after.progress().assigned()));
        }
        return response;
    }

    /** Returns whether the request has all fields. A member sends such a request if it has missed a response. */
    private static boolean isComplete(ConsumerGroupHeartbeatRequest request) {
        boolean hasSubscription = request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null;
        return request.rebalanceTimeoutMs() != -1 && hasSubscription && request.topicPartitions() != null;
    }

    private static ConsumerGroupHeartbeatResponse.Assignment assignment(OwnedPartitions assigned) {
        List<ConsumerGroupHeartbeatResponse.TopicPartitions> topics = new ArrayList<>();
        assigned.epochs()
                .forEach((topicId, epochs) -> topics.add(new ConsumerGroupHeartbeatResponse.TopicPartitions()
                        .setTopicId(topicId)
                        .setPartitions(new ArrayList<>(epochs.keySet()))));
        return new ConsumerGroupHeartbeatResponse.Assignment().setTopicPartitions(topics);
    }
}
