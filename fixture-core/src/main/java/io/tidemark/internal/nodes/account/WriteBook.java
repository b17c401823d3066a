package io.tidemark.internal.nodes.account;

import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.types.TopicPartition;
import java.util.List;

/** Keeps the newest writes. */
final class WriteBook {
    private static final int MOST_BYTES = 2 << 20;
    private static final int ENTRY_BYTES = 300;

    final Newest<Long, Write> writes =
            new Newest<>(MOST_BYTES, write -> ENTRY_BYTES + write.head().readableBytes());
    private final Newest<List<Object>, Long> unanswered = new Newest<>(MOST_BYTES / ENTRY_BYTES);
    private long lastId;

    void onRequest(Call call, ProduceRequest request) {
        String transactionalId = AccountKeeper.shortened(request.transactionalId());
        request.topicData()
                .forEach(topic -> topic.partitionData().forEach(data -> {
                    TopicPartition partition = call.partition(topic.name(), topic.topicId(), data.index());
                    if (data.records() instanceof BufferRecords head
                            && head.sizeInBytes() >= RecordBatch.HEADER_BYTES) {
                        writes.put(
                                ++lastId,
                                new Write(
                                        call.when(),
                                        call.client().id(),
                                        call.nodeId(),
                                        partition,
                                        request.acks(),
                                        transactionalId,
                                        head.toByteBuf(),
                                        null,
                                        -1));
                        unanswered.put(call.connection(partition), lastId);
                    }
                }));
    }

    void onAnswer(Call call, ProduceResponse answer) {
        call.client().throttleMs = Math.max(call.client().throttleMs, answer.throttleTimeMs());
        answer.responses()
                .forEach(topic -> topic.partitionResponses().forEach(result -> {
                    TopicPartition partition = call.partition(topic.name(), topic.topicId(), result.index());
                    String message = result.recordErrors().isEmpty()
                            ? result.errorMessage()
                            : result.recordErrors().getFirst().batchIndexErrorMessage();
                    long offset = call.succeeds(partition, result.errorCode(), message) ? result.baseOffset() : -1;
                    Long id = unanswered.remove(call.connection(partition));
                    if (id != null) {
                        writes.update(id, write -> write.answered(ErrorCode.forCode(result.errorCode()), offset));
                        Write answered = writes.get(id);
                        if (answered != null) {
                            call.client().onAnswer(answered);
                            if (call.client().isInjected(call.when())) {
                                call.client().markInjected(answered.when());
                            }
                        }
                    }
                }));
    }
}
