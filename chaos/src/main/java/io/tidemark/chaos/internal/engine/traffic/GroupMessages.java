package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.HeartbeatResponse;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.SyncGroupRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads what the messages of the four group protocols have in common. */
final class GroupMessages {
    private GroupMessages() {}

    /** What a member does with a request. */
    enum Move {
        JOINS,
        STAYS,
        LEAVES
    }

    record Request(String group, Move move) {}

    static Optional<Request> requestIn(@Nullable ApiMessage message) {
        Request request = null;
        if (message instanceof JoinGroupRequest join) {
            request = new Request(join.groupId(), Move.JOINS);
        } else if (message instanceof SyncGroupRequest sync) {
            request = new Request(sync.groupId(), Move.STAYS);
        } else if (message instanceof HeartbeatRequest heartbeat) {
            request = new Request(heartbeat.groupId(), Move.STAYS);
        } else if (message instanceof LeaveGroupRequest leave) {
            request = new Request(leave.groupId(), Move.LEAVES);
        } else if (message instanceof ConsumerGroupHeartbeatRequest consumer) {
            request = new Request(consumer.groupId(), moveOf(consumer.memberEpoch()));
        } else if (message instanceof ShareGroupHeartbeatRequest share) {
            request = new Request(share.groupId(), moveOf(share.memberEpoch()));
        } else if (message instanceof StreamsGroupHeartbeatRequest streams) {
            request = new Request(streams.groupId(), moveOf(streams.memberEpoch()));
        }
        return Optional.ofNullable(request);
    }

    private static Move moveOf(int memberEpoch) {
        return memberEpoch < 0 ? Move.LEAVES : memberEpoch == 0 ? Move.JOINS : Move.STAYS;
    }

    /** Returns true for the answer to a heartbeat that leaves the member in its group. */
    static boolean confirms(@Nullable ApiMessage answer) {
        return (answer instanceof HeartbeatResponse classic && classic.errorCode() == 0)
                || (answer instanceof ConsumerGroupHeartbeatResponse consumer && consumer.errorCode() == 0)
                || (answer instanceof ShareGroupHeartbeatResponse share && share.errorCode() == 0)
                || (answer instanceof StreamsGroupHeartbeatResponse streams && streams.errorCode() == 0);
    }
}
