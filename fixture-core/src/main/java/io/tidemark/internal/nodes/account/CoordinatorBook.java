package io.tidemark.internal.nodes.account;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.EntityVisitor;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AddOffsetsToTxnRequest;
import io.tidemark.broker.protocol.message.AddOffsetsToTxnResponse;
import io.tidemark.broker.protocol.message.AddPartitionsToTxnResponse;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.FindCoordinatorRequest;
import io.tidemark.broker.protocol.message.FindCoordinatorResponse;
import io.tidemark.broker.protocol.message.HeartbeatResponse;
import io.tidemark.broker.protocol.message.InitProducerIdRequest;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.OffsetCommitResponse;
import io.tidemark.broker.protocol.message.SaslHandshakeResponse;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitResponse;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what clients do at the coordinators of their groups and transactions, and the errors of other requests. The API is
 * compared before each {@code instanceof}, which would load the class of a message that the test never sends.
 */
final class CoordinatorBook {
    private static final int MOST = 2_000;

    final Newest<List<Object>, Commit> commits = new Newest<>(MOST);
    final Newest<Long, Milestone> milestones = new Newest<>(MOST);

    /** What enters the answer to the last request of a connection. It holds no request, which may be large. */
    private final Newest<List<Object>, Pending> pending =
            new Newest<>(10 * MOST, open -> 10 + open.offsets().size());

    private long lastId;

    /** @param onSuccess what the client has achieved if the answer has no error */
    private record Pending(String owner, Milestone.@Nullable Type onSuccess, Map<TopicPartition, Long> offsets) {}

    void onRequest(Call call, ApiMessage request, short version) {
        List<String> owners = new ArrayList<>();
        request.visitEntities(
                new EntityVisitor() {
                    @Override
                    public void groupId(String groupId) {
                        if (owners.isEmpty()) {
                            call.client().groupId = AccountKeeper.shortened(groupId);
                        }
                        owners.add(groupId);
                    }

                    @Override
                    public void transactionalId(String transactionalId) {
                        owners.add(transactionalId);
                    }
                },
                version);
        if (call.api() == ApiKey.FIND_COORDINATOR && request instanceof FindCoordinatorRequest find) {
            owners.add(
                    find.coordinatorKeys().isEmpty()
                            ? find.key()
                            : find.coordinatorKeys().getFirst());
        } else if (call.api() == ApiKey.ADD_OFFSETS_TO_TXN && request instanceof AddOffsetsToTxnRequest add) {
            owners.add(add.transactionalId());
        }
        String owner = owners.isEmpty() ? "" : AccountKeeper.shortened(owners.getLast());
        Map<TopicPartition, Long> offsets = offsetsOf(call, request);
        for (Map.Entry<TopicPartition, Long> asked : offsets.entrySet()) {
            call.client().askedCommits.put(asked.getKey(), commitOf(call, owner, asked.getKey(), asked.getValue()));
        }
        pending.put(call.connection(), new Pending(owner, aimOf(call, request, owner), offsets));
    }

    private static Commit commitOf(Call call, String groupId, TopicPartition partition, long offset) {
        return new Commit(
                call.when(), call.client().id(), groupId, partition, offset, call.api() == ApiKey.TXN_OFFSET_COMMIT);
    }

    private Milestone.@Nullable Type aimOf(Call call, ApiMessage request, String owner) {
        if (call.api() == ApiKey.JOIN_GROUP && request instanceof JoinGroupRequest join) {
            if (call.client().pollIntervalMs == 0) {
                call.client().beganWithState = StreamsSubscription.hasLocalState(join);
            }
            return onMemberEpoch(call, owner, 0, join.rebalanceTimeoutMs());
        } else if (call.api() == ApiKey.CONSUMER_GROUP_HEARTBEAT
                && request instanceof ConsumerGroupHeartbeatRequest beat) {
            return onMemberEpoch(call, owner, beat.memberEpoch(), beat.rebalanceTimeoutMs());
        } else if (call.api() == ApiKey.STREAMS_GROUP_HEARTBEAT
                && request instanceof StreamsGroupHeartbeatRequest beat) {
            return onMemberEpoch(call, owner, beat.memberEpoch(), beat.rebalanceTimeoutMs());
        } else if (call.api() == ApiKey.SHARE_GROUP_HEARTBEAT && request instanceof ShareGroupHeartbeatRequest beat) {
            return onMemberEpoch(call, owner, beat.memberEpoch(), 0);
        } else if (call.api() == ApiKey.LEAVE_GROUP && request instanceof LeaveGroupRequest leave) {
            add(
                    call,
                    Milestone.Type.LEFT,
                    owner,
                    leave.members().isEmpty()
                            ? null
                            : leave.members().getFirst().reason());
        } else if (call.api() == ApiKey.END_TXN && request instanceof EndTxnRequest end) {
            return end.committed() ? Milestone.Type.COMMITTED : Milestone.Type.ABORTED;
        } else if (call.api() == ApiKey.INIT_PRODUCER_ID
                && request instanceof InitProducerIdRequest init
                && !owner.isEmpty()) {
            call.client().transactionTimeoutMs = init.transactionTimeoutMs();
            return Milestone.Type.INITIALIZED;
        }
        return null;
    }

    private Milestone.@Nullable Type onMemberEpoch(Call call, String groupId, int epoch, int rebalanceTimeoutMs) {
        if (epoch == 0) {
            call.client().pollIntervalMs = rebalanceTimeoutMs;
            call.client().lastJoin = call.when();
            add(call, Milestone.Type.ASKED_TO_JOIN, groupId, null);
            return Milestone.Type.JOINED;
        }
        if (epoch < 0) {
            add(call, Milestone.Type.LEFT, groupId, null);
        }
        return null;
    }

    static Map<TopicPartition, Long> offsetsOf(Call call, ApiMessage request) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (call.api() == ApiKey.OFFSET_COMMIT && request instanceof OffsetCommitRequest commit) {
            commit.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> offsets.put(
                                    call.partition(topic.name(), topic.topicId(), each.partitionIndex()),
                                    each.committedOffset())));
        } else if (call.api() == ApiKey.TXN_OFFSET_COMMIT && request instanceof TxnOffsetCommitRequest commit) {
            commit.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> offsets.put(
                                    call.partition(topic.name(), topic.topicId(), each.partitionIndex()),
                                    each.committedOffset())));
        }
        return offsets;
    }

    void onAnswer(Call call, ApiMessage answer) {
        Pending open = pending.remove(call.connection());
        if (open == null) {
            return;
        }
        if (call.api() == ApiKey.OFFSET_COMMIT && answer instanceof OffsetCommitResponse commit) {
            commit.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> onCommit(
                                    call,
                                    open,
                                    call.partition(topic.name(), topic.topicId(), each.partitionIndex()),
                                    each.errorCode())));
        } else if (call.api() == ApiKey.TXN_OFFSET_COMMIT && answer instanceof TxnOffsetCommitResponse commit) {
            commit.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> onCommit(
                                    call,
                                    open,
                                    call.partition(topic.name(), topic.topicId(), each.partitionIndex()),
                                    each.errorCode())));
        } else if (succeeds(call, open.owner(), answer) && open.onSuccess() != null) {
            add(call, open.onSuccess(), open.owner(), null);
        }
    }

    private void onCommit(Call call, Pending open, TopicPartition partition, short errorCode) {
        Long offset = open.offsets().get(partition);
        if (call.succeeds(open.owner(), errorCode, null) && offset != null) {
            // An idle consumer repeats its commit for ever.
            List<Object> key = List.of(call.client().id(), open.owner(), partition, offset);
            if (commits.get(key) == null) {
                commits.put(key, commitOf(call, open.owner(), partition, offset));
            }
        }
    }

    private static boolean succeeds(Call call, String owner, ApiMessage answer) {
        if (call.api() == ApiKey.FIND_COORDINATOR && answer instanceof FindCoordinatorResponse find) {
            return call.succeeds(
                    owner,
                    find.coordinators().isEmpty()
                            ? find.errorCode()
                            : find.coordinators().getFirst().errorCode(),
                    null);
        } else if (call.api() == ApiKey.SASL_HANDSHAKE && answer instanceof SaslHandshakeResponse handshake) {
            return call.succeeds(owner, handshake.errorCode(), null);
        } else if (call.api() == ApiKey.JOIN_GROUP && answer instanceof JoinGroupResponse join) {
            return call.succeeds(owner, join.errorCode(), null);
        } else if (call.api() == ApiKey.HEARTBEAT && answer instanceof HeartbeatResponse beat) {
            return call.succeeds(owner, beat.errorCode(), null);
        } else if (call.api() == ApiKey.CONSUMER_GROUP_HEARTBEAT
                && answer instanceof ConsumerGroupHeartbeatResponse beat) {
            return call.succeeds(owner, beat.errorCode(), beat.errorMessage());
        } else if (call.api() == ApiKey.STREAMS_GROUP_HEARTBEAT
                && answer instanceof StreamsGroupHeartbeatResponse beat) {
            return call.succeeds(owner, beat.errorCode(), beat.errorMessage());
        } else if (call.api() == ApiKey.SHARE_GROUP_HEARTBEAT && answer instanceof ShareGroupHeartbeatResponse beat) {
            return call.succeeds(owner, beat.errorCode(), beat.errorMessage());
        } else if (call.api() == ApiKey.INIT_PRODUCER_ID && answer instanceof InitProducerIdResponse init) {
            return call.succeeds(owner, init.errorCode(), null);
        } else if (call.api() == ApiKey.ADD_OFFSETS_TO_TXN && answer instanceof AddOffsetsToTxnResponse add) {
            return call.succeeds(owner, add.errorCode(), null);
        } else if (call.api() == ApiKey.ADD_PARTITIONS_TO_TXN && answer instanceof AddPartitionsToTxnResponse add) {
            return add.resultsByTopicV3AndBelow().stream()
                    .flatMap(topic -> topic.resultsByPartition().stream())
                    .filter(each -> each.partitionErrorCode() != ErrorCode.OPERATION_NOT_ATTEMPTED.code())
                    .allMatch(each -> call.succeeds(owner, each.partitionErrorCode(), null));
        }
        return call.api() == ApiKey.END_TXN
                && answer instanceof EndTxnResponse end
                && call.succeeds(owner, end.errorCode(), null);
    }

    private void add(Call call, Milestone.Type type, String owner, @Nullable String reason) {
        milestones.put(
                ++lastId,
                new Milestone(
                        call.when(),
                        call.client().id(),
                        type,
                        owner,
                        AccountKeeper.shortened(reason),
                        call.client().last(ApiKey.FETCH).orElse(call.when()).msUntil(call.when())));
    }
}
