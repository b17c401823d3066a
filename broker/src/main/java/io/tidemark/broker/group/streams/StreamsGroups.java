package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.assignment.AssignedMember;
import io.tidemark.broker.group.assignment.MemberFence;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.Deadlines;
import io.tidemark.broker.group.shared.Deadlines.Due;
import io.tidemark.broker.group.shared.Group;
import io.tidemark.broker.group.shared.GroupDeadline;
import io.tidemark.broker.group.shared.Groups;
import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.group.shared.Sessions;
import io.tidemark.broker.group.streams.Heartbeat.Outcome;
import io.tidemark.broker.group.streams.StreamsDeadline.Revocation;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.List;

/** Handles the requests, records and timeouts of the streams groups of a shard (KIP-1071). */
public final class StreamsGroups {
    /** The type of these groups, as ListGroups shows it. */
    public static final String TYPE = StreamsGroup.TYPE;

    private final SubscribedTopics topics;
    private final Groups groups;
    private final Deadlines<GroupDeadline> deadlines;
    private final GroupTimers timers;
    private final Memberships memberships;
    private final Assignments assignments;
    private final Heartbeat heartbeat;
    private final HeartbeatResponses responses;
    private final StreamsReplay replay = new StreamsReplay();

    /**
     * @param groups all groups of the shard
     * @param deadlines all timeouts of the shard
     */
    public StreamsGroups(
            StreamsSettings settings,
            SubscribedTopics topics,
            Groups groups,
            Deadlines<GroupDeadline> deadlines,
            Sessions sessions) {
        this.topics = topics;
        this.groups = groups;
        this.deadlines = deadlines;
        this.timers = new GroupTimers(settings, deadlines, sessions);
        this.memberships = new Memberships(settings, timers);
        this.assignments = new Assignments(settings, topics, timers);
        this.heartbeat = new Heartbeat(memberships, assignments, topics);
        this.responses = new HeartbeatResponses(settings);
    }

    // ---- requests

    /** @throws Rejection if the request is not valid; nothing that it has decided takes effect */
    public StreamsHeartbeat heartbeat(StreamsGroupHeartbeatRequest request, Caller caller, ResultBuilder builder) {
        RequestRules.check(request);
        StreamsGroup group = group(request, builder);
        GroupDraft draft = new GroupDraft(group, replay, builder);
        if (RequestRules.leaves(request)) {
            return new StreamsHeartbeat(leave(draft, request), List.of());
        }
        Outcome outcome = heartbeat.handle(draft, request, caller);
        if (request.shutdownApplication()) {
            group.live().onStopRequest(request.memberId());
        }
        // A new group forgets its live state when its first records are replayed, as in Apache Kafka.
        boolean isNew = groups.find(group.id()) == null;
        if (outcome.hasNewEndpoint()) {
            group.live().onEndpointsChanged();
        }
        timers.onHeartbeat(
                group.id(), outcome.before().progress(), outcome.after(), caller.connection(), builder.nowMs());
        StreamsGroupHeartbeatResponse response = responses.of(draft.group(), request, outcome, caller.apiVersion());
        return new StreamsHeartbeat(
                isNew ? response.setEndpointInformationEpoch(0) : response,
                outcome.plan().missing());
    }

    /** Returns the group of a request. The first member creates it, also in place of an empty classic group. */
    private StreamsGroup group(StreamsGroupHeartbeatRequest request, ResultBuilder builder) {
        Group known = groups.find(request.groupId());
        if (known instanceof StreamsGroup group) {
            return group;
        }
        boolean isFree = known == null || (known.type().equals("classic") && known.isEmpty());
        if (!isFree || request.memberEpoch() != MemberProfile.JOIN_EPOCH) {
            throw new Rejection(
                    ErrorCode.GROUP_ID_NOT_FOUND, "Group " + request.groupId() + " is not a streams group.");
        }
        if (known != null) {
            known.tombstones().forEach(builder::record);
        }
        return new StreamsGroup(request.groupId());
    }

    private StreamsGroupHeartbeatResponse leave(GroupDraft draft, StreamsGroupHeartbeatRequest request) {
        // A member that has just been fenced can still stop the application.
        if (request.shutdownApplication()) {
            draft.group().live().onStopRequest(request.memberId());
        }
        StreamsMember member = MemberFence.require(draft.group().members(), request.memberId(), request.instanceId());
        if (request.memberEpoch() == AssignedMember.AWAY) {
            memberships.suspend(draft, member);
        } else {
            memberships.remove(draft, member);
        }
        return new StreamsGroupHeartbeatResponse().setMemberId(member.id()).setMemberEpoch(request.memberEpoch());
    }

    public DescribedGroup describe(String groupId) {
        StreamsGroup group = groups.find(groupId, StreamsGroup.class);
        if (group == null) {
            return StreamsViews.notFound(groupId);
        }
        DescribedGroup described = StreamsViews.describe(group);
        Topology topology = group.topology();
        return topology == null
                ? described
                : described.setTopology(StreamsViews.describe(
                        topology, TopicPlan.of(topology, topics.image().topics())));
    }

    // ---- the shard

    /**
     * Applies a record.
     *
     * @return false if it is not one of a streams group
     */
    public boolean replay(CoordinatorRecord record) {
        return replay.replay(groups, record);
    }

    /** Begins the timeouts of all groups when the shard is loaded. */
    public void onLoaded(long nowMs) {
        groups.all(StreamsGroup.class).forEach(group -> timers.onLoaded(group, nowMs));
    }

    public void onDeadline(Due<GroupDeadline> due, ResultBuilder builder) {
        StreamsDeadline deadline = (StreamsDeadline) due.key();
        StreamsGroup group = groups.find(deadline.groupId(), StreamsGroup.class);
        if (group == null) {
            return;
        }
        if (due.leftMs() > 0) {
            // Members had no time to act if the clock has leapt.
            deadlines.postpone(due, builder.nowMs(), Long.MAX_VALUE);
        } else if (deadline instanceof Revocation revocation) {
            remove(group, revocation.memberId(), builder);
        } else {
            assign(group, builder);
        }
    }

    /**
     * Computes the first assignment of a group when its members had time to join. They get it with their next heartbeats.
     * Without a known plan, the first of these heartbeats computes it.
     */
    private void assign(StreamsGroup group, ResultBuilder builder) {
        Topology topology = group.topology();
        TopicPlan plan = group.live().lastPlan();
        if (topology != null && plan != null && !group.isEmpty()) {
            assignments.updateTarget(new GroupDraft(group, replay, builder), topology, plan);
        }
    }

    /** Removes a member whose session has ended. */
    public void onSessionOver(String groupId, String memberId, ResultBuilder builder) {
        StreamsGroup group = groups.find(groupId, StreamsGroup.class);
        if (group != null) {
            remove(group, memberId, builder);
        }
    }

    private void remove(StreamsGroup group, String memberId, ResultBuilder builder) {
        StreamsMember member = group.members().find(memberId);
        if (member != null) {
            memberships.remove(new GroupDraft(group, replay, builder), member);
        }
    }
}
