package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.assignment.AssignedMember;
import io.tidemark.broker.group.assignment.MemberFence;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.consumer.ConsumerDeadline.OfMember;
import io.tidemark.broker.group.consumer.ConsumerDeadline.PatternLookup;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.Connection;
import io.tidemark.broker.group.shared.Deadlines;
import io.tidemark.broker.group.shared.Deadlines.Due;
import io.tidemark.broker.group.shared.Group;
import io.tidemark.broker.group.shared.GroupDeadline;
import io.tidemark.broker.group.shared.Groups;
import io.tidemark.broker.group.shared.MigratingGroup;
import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.group.shared.Sessions;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupResponse;
import io.tidemark.broker.protocol.message.SyncGroupRequest;
import io.tidemark.broker.protocol.message.SyncGroupResponse;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests, records and timeouts of the consumer groups of a shard. Request methods throw a {@link Rejection} if
 * the group refuses the request.
 */
public final class ConsumerGroups {
    /** The type of consumer groups, as ListGroups shows it. */
    public static final String TYPE = ConsumerGroup.TYPE;

    private final ConsumerSettings settings;
    private final Groups groups;
    private final Deadlines<GroupDeadline> deadlines;
    private final SubscribedTopics topics;
    private final MemberTimeouts timeouts;
    private final PatternRules patterns;
    private final Upgrades upgrades;
    private final Departures departures;
    private final HeartbeatRules heartbeatRules;
    private final ClassicJoinRules joinRules;
    private final ClassicMemberRules classicRules;
    private final ClassicGroupSource classicGroups;
    private final ConsumerReplay replay;

    /** The classic groups of the shard, which can become consumer groups and the other way round. */
    public interface ClassicGroupSource {
        /** Returns the members of a classic group. */
        MigratingGroup membersOf(String groupId);

        /** Tells the waiting members of a classic group to rejoin, because it becomes a consumer group. */
        void release(String groupId, ResultBuilder builder);

        /** Writes the records of a classic group, which then starts a rebalance if {@code mustRebalance}. */
        void adopt(MigratingGroup group, boolean mustRebalance, ResultBuilder builder);
    }

    /**
     * @param groups all groups of the shard
     * @param deadlines all timeouts of the shard
     * @param random the source for the ids of members that have none
     */
    public ConsumerGroups(
            ConsumerSettings settings,
            SubscribedTopics topics,
            Groups groups,
            Deadlines<GroupDeadline> deadlines,
            Sessions sessions,
            ClassicGroupSource classicGroups,
            RandomGenerator random) {
        this.settings = settings;
        this.groups = groups;
        this.deadlines = deadlines;
        this.topics = topics;
        this.classicGroups = classicGroups;
        this.timeouts = new MemberTimeouts(settings, deadlines, sessions);
        this.patterns = new PatternRules(settings, topics, timeouts);
        this.upgrades = new Upgrades(settings, topics, timeouts);
        Downgrades downgrades = new Downgrades(settings, topics, timeouts, classicGroups::adopt);
        this.departures = new Departures(topics, timeouts, downgrades);
        GroupUpdates updates = new GroupUpdates(settings, topics, timeouts);
        this.heartbeatRules = new HeartbeatRules(settings, updates, patterns, timeouts, random);
        this.joinRules = new ClassicJoinRules(settings, topics, updates, patterns, timeouts, downgrades, random);
        this.classicRules = new ClassicMemberRules(topics, timeouts, departures);
        this.replay = new ConsumerReplay();
    }

    // ---- requests of the consumer protocol

    public ConsumerGroupHeartbeatResponse heartbeat(
            ConsumerGroupHeartbeatRequest request, Caller caller, ResultBuilder builder) {
        HeartbeatChecks.checkFields(request, caller.apiVersion(), settings.assignorNames());
        if (request.memberEpoch() < 0) {
            return leave(request, builder);
        }
        ConsumerGroup group = group(request, builder);
        ConsumerGroupHeartbeatResponse response = heartbeatRules.heartbeat(group, request, caller, builder);
        classicGroups.release(request.groupId(), builder);
        return response;
    }

    /** Returns the group of a heartbeat. If a member joins, the group is created, or converted from a classic group. */
    private ConsumerGroup group(ConsumerGroupHeartbeatRequest request, ResultBuilder builder) {
        String groupId = request.groupId();
        Group known = groups.find(groupId);
        if (known instanceof ConsumerGroup group) {
            return group;
        }
        boolean joins = request.memberEpoch() == 0;
        if (!joins || (known != null && !known.type().equals("classic"))) {
            throw notFound(groupId);
        }
        if (known == null) {
            return new ConsumerGroup(groupId);
        }
        if (known.isEmpty()) {
            known.tombstones().forEach(builder::record);
            return new ConsumerGroup(groupId);
        }
        MigratingGroup classic = classicGroups.membersOf(groupId);
        upgrades.check(groupId, known.protocolType(), classic.members().size());
        known.tombstones().forEach(builder::record);
        return upgrades.write(classic, builder);
    }

    private static Rejection notFound(String groupId) {
        return new Rejection(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a consumer group.");
    }

    private ConsumerGroupHeartbeatResponse leave(ConsumerGroupHeartbeatRequest request, ResultBuilder builder) {
        ConsumerGroup group = require(request.groupId());
        ConsumerMember member = MemberFence.require(group.index(), request.memberId(), request.instanceId());
        if (request.memberEpoch() == AssignedMember.AWAY) {
            departures.awayForAWhile(group, member, builder);
        } else {
            departures.remove(group, List.of(member), builder);
        }
        return new ConsumerGroupHeartbeatResponse().setMemberId(member.id()).setMemberEpoch(request.memberEpoch());
    }

    public DescribedGroup describe(String groupId) {
        return ConsumerViews.describe(
                groupId, groups.find(groupId, ConsumerGroup.class), settings.defaultAssignor(), topics.image());
    }

    // ---- requests of the classic protocol

    /** Returns whether the group exists, is a consumer group and has members. */
    public boolean hasMembers(String groupId) {
        ConsumerGroup group = groups.find(groupId, ConsumerGroup.class);
        return group != null && !group.isEmpty();
    }

    public JoinGroupResponse join(JoinGroupRequest request, Caller caller, ResultBuilder builder) {
        return joinRules.join(require(request.groupId()), request, caller, builder);
    }

    public SyncGroupResponse sync(SyncGroupRequest request, long nowMs) {
        return classicRules.sync(require(request.groupId()), request, nowMs);
    }

    public ErrorCode heartbeat(HeartbeatRequest request, Connection connection, long nowMs) {
        return classicRules.heartbeat(require(request.groupId()), request, connection, nowMs);
    }

    public LeaveGroupResponse leave(LeaveGroupRequest request, ResultBuilder builder) {
        return classicRules.leave(require(request.groupId()), request, builder);
    }

    private ConsumerGroup require(String groupId) {
        ConsumerGroup group = groups.find(groupId, ConsumerGroup.class);
        if (group == null) {
            throw notFound(groupId);
        }
        return group;
    }

    // ---- the shard

    /**
     * Applies a record.
     *
     * @return false if it is not one of a consumer group
     */
    public boolean replay(CoordinatorRecord record) {
        return replay.replay(groups, record);
    }

    /** Begins the sessions of all members when the shard is loaded. */
    public void onLoaded(long nowMs) {
        for (ConsumerGroup group : groups.all(ConsumerGroup.class)) {
            group.members().values().forEach(member -> timeouts.begin(group, member, nowMs));
        }
    }

    public void onDeadline(Due<GroupDeadline> due, ResultBuilder builder) {
        ConsumerDeadline deadline = (ConsumerDeadline) due.key();
        ConsumerGroup group = groups.find(deadline.groupId(), ConsumerGroup.class);
        if (group == null) {
            return;
        }
        if (deadline instanceof PatternLookup) {
            patterns.lookUp(group, builder);
        } else if (due.leftMs() > 0) {
            // Members had no time to act if the clock has leapt.
            deadlines.postpone(due, builder.nowMs(), Long.MAX_VALUE);
        } else if (deadline instanceof OfMember step) {
            onMemberOverdue(group, step, builder);
        }
    }

    private void onMemberOverdue(ConsumerGroup group, OfMember deadline, ResultBuilder builder) {
        ConsumerMember member = group.member(deadline.memberId());
        // A static member that is away revokes nothing. Its session limits its absence.
        boolean isAway = member != null && member.epoch() == AssignedMember.AWAY;
        remove(group, isAway ? null : member, builder);
    }

    /** Removes a member whose session has ended. */
    public void onSessionOver(String groupId, String memberId, ResultBuilder builder) {
        ConsumerGroup group = groups.find(groupId, ConsumerGroup.class);
        if (group != null) {
            remove(group, group.member(memberId), builder);
        }
    }

    private void remove(ConsumerGroup group, @Nullable ConsumerMember member, ResultBuilder builder) {
        if (member != null) {
            departures.remove(group, List.of(member), builder);
        }
    }
}
