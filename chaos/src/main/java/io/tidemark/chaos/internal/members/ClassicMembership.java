package io.tidemark.chaos.internal.members;

import io.tidemark.broker.group.shared.ConsumerProtocol;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.HeartbeatResponse;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupRequest.MemberIdentity;
import io.tidemark.broker.protocol.message.LeaveGroupResponse;
import io.tidemark.broker.protocol.message.SyncGroupRequest;
import io.tidemark.broker.protocol.message.SyncGroupResponse;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A member of a classic group. It has no assignor: as the leader of other members it leaves and joins again, so that one of them
 * assigns the partitions. Alone in the group, it takes none.
 */
final class ClassicMembership implements Membership {
    private static final int SESSION_TIMEOUT_MS = 45_000;

    /** The group waits for the longest timeout of its members, so this one must not be the longest. */
    private static final int REBALANCE_TIMEOUT_MS = 1_000;

    private static final int NOT_JOINED = -1;

    private final Coordinator coordinator;
    private final Subscription subscription;
    private final BooleanSupplier isLeaving;
    private volatile String memberId = "";
    private int generation = NOT_JOINED;

    ClassicMembership(Coordinator coordinator, Subscription subscription, BooleanSupplier isLeaving) {
        this.coordinator = coordinator;
        this.subscription = subscription;
        this.isLeaving = isLeaving;
    }

    @Override
    public String memberId() {
        return memberId;
    }

    @Override
    public ErrorCode keepUp() {
        ErrorCode error = generation == NOT_JOINED ? join() : heartbeat();
        switch (error) {
            case UNKNOWN_MEMBER_ID -> forget();
            case REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION, MEMBER_ID_REQUIRED -> generation = NOT_JOINED;
            default -> {
                return error;
            }
        }
        return ErrorCode.NONE;
    }

    private ErrorCode join() {
        JoinGroupRequest request = new JoinGroupRequest()
                .setGroupId(subscription.groupId())
                .setMemberId(memberId)
                .setSessionTimeoutMs(SESSION_TIMEOUT_MS)
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS)
                .setProtocolType(ConsumerProtocol.TYPE)
                .setProtocols(subscription.protocols());
        return coordinator
                .ask(request, JoinGroupResponse.class, () -> !memberId.isEmpty() && isLeaving.getAsBoolean())
                .map(this::onJoined)
                .orElse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    private ErrorCode onJoined(JoinGroupResponse joined) {
        ErrorCode error = ErrorCode.forCode(joined.errorCode());
        if (error == ErrorCode.NONE || error == ErrorCode.MEMBER_ID_REQUIRED) {
            memberId = joined.memberId();
        }
        if (error != ErrorCode.NONE) {
            return error;
        }
        return joined.leader().equals(memberId) && joined.members().size() > 1 ? leave() : sync(joined);
    }

    private ErrorCode sync(JoinGroupResponse joined) {
        SyncGroupRequest request = new SyncGroupRequest()
                .setGroupId(subscription.groupId())
                .setMemberId(memberId)
                .setGenerationId(joined.generationId())
                .setProtocolType(ConsumerProtocol.TYPE)
                .setProtocolName(joined.protocolName());
        ErrorCode error = coordinator
                .ask(request, SyncGroupResponse.class, isLeaving)
                .map(response -> ErrorCode.forCode(response.errorCode()))
                .orElse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        generation = error == ErrorCode.NONE ? joined.generationId() : NOT_JOINED;
        return error;
    }

    private ErrorCode heartbeat() {
        HeartbeatRequest request = new HeartbeatRequest()
                .setGroupId(subscription.groupId())
                .setMemberId(memberId)
                .setGenerationId(generation);
        return coordinator
                .ask(request, HeartbeatResponse.class)
                .map(response -> ErrorCode.forCode(response.errorCode()))
                .orElse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    @Override
    public ErrorCode leave() {
        if (memberId.isEmpty()) {
            return ErrorCode.NONE;
        }
        LeaveGroupRequest request = new LeaveGroupRequest()
                .setGroupId(subscription.groupId())
                .setMembers(List.of(new MemberIdentity().setMemberId(memberId)));
        ErrorCode error = coordinator
                .ask(request, LeaveGroupResponse.class)
                .map(response -> ErrorCode.forCode(response.errorCode()))
                .orElse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        if (error == ErrorCode.NONE) {
            forget();
        }
        return error;
    }

    private void forget() {
        memberId = "";
        generation = NOT_JOINED;
    }
}
