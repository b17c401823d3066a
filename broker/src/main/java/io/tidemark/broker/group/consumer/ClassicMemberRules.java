package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.MemberFence;
import io.tidemark.broker.group.assignment.MemberState;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.shared.Connection;
import io.tidemark.broker.group.shared.ConsumerProtocol;
import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupResponse;
import io.tidemark.broker.protocol.message.SyncGroupRequest;
import io.tidemark.broker.protocol.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handles SyncGroup, Heartbeat and LeaveGroup requests to a consumer group. */
final class ClassicMemberRules {
    private final SubscribedTopics topics;
    private final MemberTimeouts timeouts;
    private final Departures departures;

    ClassicMemberRules(SubscribedTopics topics, MemberTimeouts timeouts, Departures departures) {
        this.topics = topics;
        this.timeouts = timeouts;
        this.departures = departures;
    }

    /** Returns the member's current assignment, or tells the member to rejoin if a newer one is available. */
    SyncGroupResponse sync(ConsumerGroup group, SyncGroupRequest request, long nowMs) {
        ConsumerMember member = member(group, request.memberId(), request.groupInstanceId(), request.generationId());
        MemberProfile.ClassicTerms classic = classicTerms(member);
        if (differs(request.protocolType(), ConsumerProtocol.TYPE)
                || differs(request.protocolName(), classic.first().name())) {
            throw new Rejection(
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    "Member " + member.id() + " has joined with another protocol");
        }
        boolean isBehind = group.target().epoch() > member.epoch()
                && member.progress().state() != MemberState.UNREVOKED_PARTITIONS;
        if (isBehind) {
            timeouts.awaitJoin(group, member, nowMs);
            throw new Rejection(
                    ErrorCode.REBALANCE_IN_PROGRESS,
                    "Member " + member.id() + " must rejoin to get the new assignment of group " + group.id());
        }
        timeouts.onSync(group, member);
        return new SyncGroupResponse()
                .setProtocolType(request.protocolType())
                .setProtocolName(request.protocolName())
                .setAssignment(
                        ClassicAssignments.write(member.progress().assigned().assignment(), classic, topics.image()));
    }

    private static boolean differs(@Nullable String said, String known) {
        return said != null && !said.equals(known);
    }

    ErrorCode heartbeat(ConsumerGroup group, HeartbeatRequest request, Connection connection, long nowMs) {
        ConsumerMember member = member(group, request.memberId(), request.groupInstanceId(), request.generationId());
        timeouts.renewSession(group, member, connection, nowMs);
        MemberState state = member.progress().state();
        boolean mustRejoin = member.epoch() < group.target().epoch()
                || state == MemberState.UNREVOKED_PARTITIONS
                || (state == MemberState.UNRELEASED_PARTITIONS && !waitsForOthers(group, member));
        if (mustRejoin) {
            timeouts.awaitJoin(group, member, nowMs);
        }
        return mustRejoin ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE;
    }

    /** Returns whether other members still own a partition that this member shall get. */
    private static boolean waitsForOthers(ConsumerGroup group, ConsumerMember member) {
        Assignment target = group.target().of(member.id());
        return target.partitions().entrySet().stream()
                .anyMatch(topic -> topic.getValue().stream()
                        .anyMatch(partition -> !member.progress().assigned().contains(topic.getKey(), partition)
                                && group.isOwned(topic.getKey(), partition)));
    }

    private static ConsumerMember member(
            ConsumerGroup group, String memberId, @Nullable String instanceId, int generation) {
        ConsumerMember member = MemberFence.require(group.index(), memberId, instanceId);
        classicTerms(member);
        if (generation != member.epoch()) {
            throw new Rejection(
                    ErrorCode.ILLEGAL_GENERATION,
                    "Member " + memberId + " has epoch " + member.epoch() + ", not " + generation);
        }
        return member;
    }

    private static MemberProfile.ClassicTerms classicTerms(ConsumerMember member) {
        MemberProfile.ClassicTerms classic = member.profile().classic();
        if (classic == null) {
            throw new Rejection(
                    ErrorCode.UNKNOWN_MEMBER_ID, "Member " + member.id() + " does not use the classic protocol.");
        }
        return classic;
    }

    /** Removes members, of either protocol. Admin clients send this request too (KIP-345). */
    LeaveGroupResponse leave(ConsumerGroup group, LeaveGroupRequest request, ResultBuilder builder) {
        LeaveGroupResponse response = new LeaveGroupResponse();
        List<ConsumerMember> leaving = new ArrayList<>();
        for (LeaveGroupRequest.MemberIdentity identity : request.members()) {
            ErrorCode outcome = ErrorCode.NONE;
            try {
                ConsumerMember member = leavingMember(group, identity);
                if (!leaving.contains(member)) {
                    leaving.add(member);
                }
            } catch (Rejection rejection) {
                outcome = rejection.error();
            }
            response.members()
                    .add(new LeaveGroupResponse.MemberResponse()
                            .setMemberId(identity.memberId())
                            .setGroupInstanceId(identity.groupInstanceId())
                            .setErrorCode(outcome.code()));
        }
        departures.remove(group, leaving, builder);
        return response;
    }

    private static ConsumerMember leavingMember(ConsumerGroup group, LeaveGroupRequest.MemberIdentity identity) {
        ConsumerMember holder = group.staticMember(identity.groupInstanceId());
        // An admin client knows only the instance id of a static member.
        return holder != null && identity.memberId().isEmpty()
                ? holder
                : MemberFence.require(group.index(), identity.memberId(), identity.groupInstanceId());
    }
}
