package io.tidemark.chaos.internal.proxy;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupRequest.MemberIdentity;
import io.tidemark.broker.protocol.message.LeaveGroupResponse;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transaction.TransactionVersion;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Ends the group memberships and the open transactions of a killed instance. The requests contain the member id, or the
 * producer id and epoch, so that they never affect the restarted instance. They are sent to all brokers repeatedly
 * until the coordinator has answered. Used on the loop of {@link Gateways}.
 */
final class SessionCleanup {
    private static final String CLIENT_ID = "session-timeout";
    private static final short LEAVE_GROUP_VERSION = 4;
    private static final short END_TXN_KEEPING_EPOCH = 4;
    private static final short END_TXN_RAISING_EPOCH = 5;
    private static final short SHARE_HEARTBEAT_VERSION = 1;
    private static final short STREAMS_HEARTBEAT_VERSION = 0;
    private static final int LEAVING_EPOCH = -1;
    private static final long RETRY_MS = 100;

    /** A busy broker may need this many rounds to answer. A new connection in each would keep it from ever doing so. */
    private static final int ROUNDS_FOR_ANSWER = 20;

    private static final Set<ErrorCode> NOT_DONE = Set.of(
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ErrorCode.CONCURRENT_TRANSACTIONS);

    private final Loop loop;
    private final Network network;
    private final List<String> brokers;
    private final short endTxnVersion;
    private final List<CompletableFuture<Void>> answers = new ArrayList<>();

    SessionCleanup(Loop loop, Network network, List<String> brokers, TransactionVersion transactionVersion) {
        this.loop = loop;
        this.network = network;
        this.brokers = brokers;
        this.endTxnVersion = transactionVersion.bumpsEpochAtEnd() ? END_TXN_RAISING_EPOCH : END_TXN_KEEPING_EPOCH;
    }

    /** @param leavesBy the API with which a member of its protocol is removed */
    record Member(String group, String id, ApiKey leavesBy) {}

    /** Removes a member from its group. */
    void leave(Member member) {
        ApiKey api = member.leavesBy();
        Ending ending = switch (api) {
            case SHARE_GROUP_HEARTBEAT ->
                new Ending(
                        api,
                        SHARE_HEARTBEAT_VERSION,
                        new ShareGroupHeartbeatRequest()
                                .setGroupId(member.group())
                                .setMemberId(member.id())
                                .setMemberEpoch(LEAVING_EPOCH));
            case STREAMS_GROUP_HEARTBEAT ->
                new Ending(
                        api,
                        STREAMS_HEARTBEAT_VERSION,
                        new StreamsGroupHeartbeatRequest()
                                .setGroupId(member.group())
                                .setMemberId(member.id())
                                .setMemberEpoch(LEAVING_EPOCH));
            default ->
                new Ending(
                        api,
                        LEAVE_GROUP_VERSION,
                        new LeaveGroupRequest()
                                .setGroupId(member.group())
                                .setMembers(List.of(new MemberIdentity().setMemberId(member.id()))));
        };
        ending.ask();
    }

    /**
     * Aborts the open transaction of a producer, if it has one. On transaction version 2, the abort has to raise the
     * epoch, as a timeout does. A leader would otherwise append a batch that is still being verified after the abort
     * marker, and the next transaction of the same id would commit it (KIP-890).
     */
    void abort(String transactionalId, long producerId, short producerEpoch) {
        if (!transactionalId.isEmpty()) {
            new Ending(
                            ApiKey.END_TXN,
                            endTxnVersion,
                            new EndTxnRequest()
                                    .setTransactionalId(transactionalId)
                                    .setProducerId(producerId)
                                    .setProducerEpoch(producerEpoch)
                                    .setCommitted(false))
                    .ask();
        }
    }

    /** Returns a future that completes when the coordinators have answered all requests so far. */
    CompletableFuture<Void> answered() {
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new));
    }

    /** A request that is repeated until it succeeds or fails for good. */
    private final class Ending implements FrameHandler {
        private final ApiKey apiKey;
        private final short version;
        private final ApiMessage request;
        private final Map<String, Link> unanswered = new HashMap<>();
        private final CompletableFuture<Void> answer = new CompletableFuture<>();
        private int round;

        Ending(ApiKey apiKey, short version, ApiMessage request) {
            this.apiKey = apiKey;
            this.version = version;
            this.request = request;
            answers.add(answer);
        }

        void ask() {
            if (answer.isDone() || round++ % ROUNDS_FOR_ANSWER == 0) {
                List.copyOf(unanswered.values()).forEach(Link::close);
                unanswered.clear();
            }
            if (answer.isDone()) {
                return;
            }
            for (String broker : brokers) {
                if (unanswered.containsKey(broker)) {
                    continue;
                }
                HostPort address = HostPort.parse(broker);
                Link link = network.connect(Endpoint.plaintext(address.host(), address.port()), this);
                link.send(RequestFrames.encode(apiKey, version, 0, CLIENT_ID, request));
                unanswered.put(broker, link);
            }
            loop.schedule(RETRY_MS, this::ask);
        }

        @Override
        public void onFrame(Link link, ByteBuf frame) {
            MessageReader in = new MessageReader(frame.slice());
            ResponseFrames.readHeader(in, apiKey, version);
            ErrorCode error = errorOf(ResponseFrames.readBody(in, apiKey, version));
            if (error == null || !NOT_DONE.contains(error)) {
                answer.complete(null);
            }
            link.close();
        }

        @Override
        public void onClosed(Link link, @Nullable Throwable cause) {
            unanswered.values().remove(link);
        }

        private static @Nullable ErrorCode errorOf(ApiMessage response) {
            if (response instanceof ShareGroupHeartbeatResponse left) {
                return ErrorCode.forCode(left.errorCode());
            }
            if (response instanceof StreamsGroupHeartbeatResponse left) {
                return ErrorCode.forCode(left.errorCode());
            }
            return ErrorCode.forCode(
                    response instanceof LeaveGroupResponse left
                            ? left.errorCode()
                            : ((EndTxnResponse) response).errorCode());
        }
    }
}
