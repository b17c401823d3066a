package io.tidemark.chaos.internal.members;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest.TopicPartitions;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.state.GroupState;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A member of a consumer group (KIP-848) or a share group (KIP-932). It accepts each assignment in its next heartbeat. */
final class HeartbeatMembership implements Membership {
    private static final int JOINING = 0;
    private static final int LEAVING = -1;
    private static final int REBALANCE_TIMEOUT_MS = 300_000;

    private final Coordinator coordinator;
    private final Subscription subscription;
    private final String memberId = UUID.randomUUID().toString();
    private volatile boolean hasHadPartitions;
    private int memberEpoch = JOINING;
    private List<TopicPartitions> owned = List.of();

    HeartbeatMembership(Coordinator coordinator, Subscription subscription) {
        this.coordinator = coordinator;
        this.subscription = subscription;
    }

    @Override
    public String memberId() {
        return memberId;
    }

    /** Thread-safe. */
    boolean hasHadPartitions() {
        return hasHadPartitions;
    }

    @Override
    public ErrorCode keepUp() {
        ErrorCode error = heartbeat(memberEpoch);
        if (error != ErrorCode.UNKNOWN_MEMBER_ID && error != ErrorCode.FENCED_MEMBER_EPOCH) {
            return error;
        }
        memberEpoch = JOINING;
        owned = List.of();
        return ErrorCode.NONE;
    }

    @Override
    public ErrorCode leave() {
        return heartbeat(LEAVING);
    }

    private ErrorCode heartbeat(int sentEpoch) {
        boolean isShare = subscription.group().type().equals(GroupState.SHARE);
        return (isShare ? ofShareGroup(sentEpoch) : ofConsumerGroup(sentEpoch))
                .orElse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    private Optional<ErrorCode> ofShareGroup(int sentEpoch) {
        ShareGroupHeartbeatRequest request = new ShareGroupHeartbeatRequest()
                .setGroupId(subscription.groupId())
                .setMemberId(memberId)
                .setMemberEpoch(sentEpoch)
                .setSubscribedTopicNames(sentEpoch == JOINING ? subscription.topics() : null);
        return coordinator.ask(request, ShareGroupHeartbeatResponse.class).map(response -> {
            ShareGroupHeartbeatResponse.Assignment assignment = response.assignment();
            return onResponse(
                    response.errorCode(),
                    response.memberEpoch(),
                    assignment != null && !assignment.topicPartitions().isEmpty());
        });
    }

    private Optional<ErrorCode> ofConsumerGroup(int sentEpoch) {
        ConsumerGroupHeartbeatRequest request = new ConsumerGroupHeartbeatRequest()
                .setGroupId(subscription.groupId())
                .setMemberId(memberId)
                .setMemberEpoch(sentEpoch)
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS)
                .setSubscribedTopicNames(subscription.topics())
                .setTopicPartitions(owned);
        return coordinator.ask(request, ConsumerGroupHeartbeatResponse.class).map(response -> {
            ConsumerGroupHeartbeatResponse.Assignment assignment = response.assignment();
            if (assignment != null) {
                owned = assignment.topicPartitions().stream()
                        .map(topic -> new TopicPartitions()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList();
            }
            return onResponse(response.errorCode(), response.memberEpoch(), !owned.isEmpty());
        });
    }

    private ErrorCode onResponse(short errorCode, int newEpoch, boolean hasPartitions) {
        if (hasPartitions) {
            hasHadPartitions = true;
        }
        if (errorCode == ErrorCode.NONE.code()) {
            memberEpoch = newEpoch;
        }
        return ErrorCode.forCode(errorCode);
    }
}
