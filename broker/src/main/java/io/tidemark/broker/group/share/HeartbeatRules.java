package io.tidemark.broker.group.share;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import java.util.List;

/** Checks ShareGroupHeartbeat requests. */
final class HeartbeatRules {
    /** The member epoch in the request of a member that joins. */
    static final int JOIN_EPOCH = 0;
    /** The member epoch in the request of a member that leaves. */
    static final int LEAVE_EPOCH = -1;

    private static final int MAX_MEMBER_ID_LENGTH = 36;

    private HeartbeatRules() {}

    /** Checks a request by itself. */
    static ErrorCode check(ShareGroupHeartbeatRequest request) {
        String rackId = request.rackId();
        List<String> topics = request.subscribedTopicNames();
        boolean isValid = !request.groupId().isBlank()
                && !request.memberId().isBlank()
                && request.memberId().length() <= MAX_MEMBER_ID_LENGTH
                && (rackId == null || !rackId.isBlank())
                && request.memberEpoch() >= LEAVE_EPOCH
                && (request.memberEpoch() != JOIN_EPOCH || (topics != null && !topics.isEmpty()));
        return isValid ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
    }

    /**
     * Checks whether the member may send this epoch. The previous epoch is valid too, because the last response may have
     * been lost.
     */
    static ErrorCode checkMember(ShareGroup group, ShareGroupHeartbeatRequest request, int maxSize) {
        ShareMember member = group.member(request.memberId());
        int epoch = request.memberEpoch();
        if (member == null) {
            boolean isFull = epoch != LEAVE_EPOCH && group.members().size() >= maxSize;
            return isFull
                    ? ErrorCode.GROUP_MAX_SIZE_REACHED
                    : epoch == JOIN_EPOCH ? ErrorCode.NONE : ErrorCode.UNKNOWN_MEMBER_ID;
        }
        boolean isValid = epoch == LEAVE_EPOCH
                || epoch == JOIN_EPOCH
                || epoch == member.epoch()
                || epoch == member.previousEpoch();
        return isValid ? ErrorCode.NONE : ErrorCode.FENCED_MEMBER_EPOCH;
    }
}
