package io.tidemark.internal.nodes.account;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AddOffsetsToTxnRequest;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.InitProducerIdRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.broker.types.TopicPartition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the close calls apart from other commits, so that those of a long test do not push them out. */
final class CloseCallBook {

    private static final int MOST = 2_000;

    /** From this part of a timeout on, a client is close to it. */
    private static final int CLOSE_PERCENT = 90;

    final Newest<List<Object>, CloseCall> calls = new Newest<>(MOST);

    private final Newest<List<Object>, Committed> committed = new Newest<>(MOST);
    private final Newest<String, When> transactionStarts = new Newest<>(MOST);
    private final Newest<String, Integer> timeoutsMs = new Newest<>(MOST);
    private final Newest<List<Object>, Ending> endings = new Newest<>(MOST);

    private record Committed(When when, long offset) {}

    private record Ending(When when, String transactionalId) {}

    void onRequest(Call call, ApiMessage request) {
        switch (call.api()) {
            case PRODUCE -> onTransaction(call, ((ProduceRequest) request).transactionalId());
            case ADD_OFFSETS_TO_TXN -> onTransaction(call, ((AddOffsetsToTxnRequest) request).transactionalId());
            case TXN_OFFSET_COMMIT -> onTransaction(call, ((TxnOffsetCommitRequest) request).transactionalId());
            case INIT_PRODUCER_ID -> {
                InitProducerIdRequest init = (InitProducerIdRequest) request;
                String id = AccountKeeper.shortened(init.transactionalId());
                timeoutsMs.put(id, init.transactionTimeoutMs());
                transactionStarts.remove(id);
            }
            case END_TXN -> {
                EndTxnRequest end = (EndTxnRequest) request;
                onEnd(call, AccountKeeper.shortened(end.transactionalId()), end.committed());
            }
            case OFFSET_COMMIT -> {
                OffsetCommitRequest commit = (OffsetCommitRequest) request;
                if (!commit.memberId().isEmpty()) {
                    String groupId = AccountKeeper.shortened(commit.groupId());
                    onPoll(call, groupId);
                    CoordinatorBook.offsetsOf(call, commit)
                            .forEach((partition, offset) -> onCommit(call, groupId, partition, offset));
                }
            }
            default -> {}
        }
    }

    /** A commit of a transaction that has failed did not go well by luck. */
    void onAnswer(Call call, EndTxnResponse answer) {
        Ending ending = endings.remove(call.connection());
        ErrorCode error = ErrorCode.forCode(answer.errorCode());
        if (ending != null && error != ErrorCode.NONE) {
            calls.remove(List.of(ending.when().nanos(), CloseCall.Type.SLOW_TRANSACTION));
        }
        if (ending != null && !error.isRetriable()) {
            transactionStarts.remove(ending.transactionalId());
        }
    }

    private void onTransaction(Call call, @Nullable String transactionalId) {
        String id = AccountKeeper.shortened(transactionalId);
        if (!id.isEmpty() && transactionStarts.get(id) == null) {
            transactionStarts.put(id, call.when());
        }
    }

    private void onEnd(Call call, String id, boolean isCommit) {
        endings.put(call.connection(), new Ending(call.when(), id));
        When start = transactionStarts.get(id);
        Integer timeoutMs = timeoutsMs.get(id);
        if (isCommit && start != null && timeoutMs != null) {
            onTime(call, CloseCall.Type.SLOW_TRANSACTION, id, call.when().timeMs() - start.timeMs(), timeoutMs);
        }
    }

    /** A broker does not see polls, so the time counts from the last fetch since the member has joined. */
    private void onPoll(Call call, String groupId) {
        ClientProfile client = call.client();
        client.last(ApiKey.FETCH)
                .filter(client.lastJoin::isBefore)
                .ifPresent(fetch -> onTime(
                        call, CloseCall.Type.SLOW_POLL, groupId, fetch.msUntil(call.when()), client.pollIntervalMs));
    }

    private void onTime(Call call, CloseCall.Type type, String owner, long tookMs, long timeoutMs) {
        if (timeoutMs > 0 && 100 * tookMs >= CLOSE_PERCENT * timeoutMs) {
            calls.put(
                    List.of(call.when().nanos(), type),
                    new CloseCall(call.when(), type, call.client().id(), owner, null, tookMs, timeoutMs));
        }
    }

    private void onCommit(Call call, String groupId, TopicPartition partition, long offset) {
        List<Object> key = List.of(groupId, partition);
        Committed before = committed.get(key);
        committed.put(key, new Committed(call.when(), offset));
        if (before != null && offset < before.offset()) {
            // A test that reads again what an earlier one has committed has no near miss.
            calls.put(
                    List.of(call.when().nanos(), partition),
                    new CloseCall(
                            before.when(),
                            CloseCall.Type.BACKWARD_COMMIT,
                            call.client().id(),
                            groupId,
                            partition,
                            offset,
                            before.offset()));
        }
    }

    /** A producer that outlasts a reset keeps its timeout. */
    void clear() {
        calls.clear();
        committed.clear();
        transactionStarts.clear();
    }
}
