package io.tidemark.broker.faults.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.faults.event.NodeEvent.ClientMessage;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ShareFetchResponse;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reports what the client of one link asks and is answered, as {@link ClientMessage}s. On the node's loop only. */
final class LinkReport {
    /** None of these carries a password. */
    private static final Set<ApiKey> REPORTED = EnumSet.of(
            ApiKey.PRODUCE,
            ApiKey.FETCH,
            ApiKey.LIST_OFFSETS,
            ApiKey.METADATA,
            ApiKey.OFFSET_COMMIT,
            ApiKey.OFFSET_FETCH,
            ApiKey.FIND_COORDINATOR,
            ApiKey.JOIN_GROUP,
            ApiKey.HEARTBEAT,
            ApiKey.LEAVE_GROUP,
            ApiKey.SASL_HANDSHAKE,
            ApiKey.CREATE_TOPICS,
            ApiKey.INIT_PRODUCER_ID,
            ApiKey.ADD_PARTITIONS_TO_TXN,
            ApiKey.ADD_OFFSETS_TO_TXN,
            ApiKey.END_TXN,
            ApiKey.TXN_OFFSET_COMMIT,
            ApiKey.CONSUMER_GROUP_HEARTBEAT,
            ApiKey.SHARE_GROUP_HEARTBEAT,
            ApiKey.SHARE_FETCH,
            ApiKey.SHARE_ACKNOWLEDGE,
            ApiKey.STREAMS_GROUP_HEARTBEAT);

    /** A larger message is not decoded a second time, unless its size comes from records. */
    private static final int MOST_BYTES = 1 << 20;

    private static final int HEAD_BYTES = 4096;
    private static final int BATCH_HEADER_BYTES = 61;
    private static final int LENGTH_AT = 8;
    private static final short FIRST_FLEXIBLE_FETCH = 12;

    private final long linkId;
    private final Consumer<ClientMessage> listener;
    private boolean awaitsAnswer;

    LinkReport(long linkId, Consumer<ClientMessage> listener) {
        this.linkId = linkId;
        this.listener = listener;
    }

    void onRequest(InterceptedRequest request, ByteBuf frame) {
        awaitsAnswer = false;
        if (!REPORTED.contains(request.apiKey())
                || (request.sizeInBytes() > MOST_BYTES && request.apiKey() != ApiKey.PRODUCE)) {
            return;
        }
        try {
            MessageReader in = new MessageReader(frame.slice());
            RequestFrames.readHeader(in);
            ApiMessage body = RequestFrames.readBody(in, request.apiKey(), request.version());
            if (body instanceof ProduceRequest produce) {
                produce.topicData()
                        .forEach(topic -> topic.partitionData().forEach(data -> data.setRecords(head(data.records()))));
            }
            listener.accept(new ClientMessage(linkId, request.clientId(), request.version(), true, body));
            awaitsAnswer = true;
        } catch (InvalidMessageException e) {
            // The node refuses it, or it has a version that only the Apache Kafka behind a proxy knows.
        }
    }

    void onAnswer(InterceptedRequest request, OutboundFrame answer) {
        if (!awaitsAnswer) {
            return;
        }
        try {
            boolean isShared = request.apiKey() == ApiKey.SHARE_FETCH;
            MessageReader in =
                    new MessageReader(withoutFiles(answer, isShared || request.version() >= FIRST_FLEXIBLE_FETCH));
            ResponseFrames.readHeader(in, request.apiKey(), request.version());
            ApiMessage body = ResponseFrames.readBody(in, request.apiKey(), request.version());
            if (body instanceof FetchResponse fetch) {
                fetch.responses()
                        .forEach(topic ->
                                topic.partitions().forEach(data -> data.setRecords(lastHeader(data.records()))));
            } else if (isShared && body instanceof ShareFetchResponse fetch) {
                fetch.responses()
                        .forEach(topic -> topic.partitions().forEach(data -> data.setRecords(BufferRecords.EMPTY)));
            }
            listener.accept(new ClientMessage(linkId, request.clientId(), request.version(), false, body));
        } catch (InvalidMessageException e) {
            // The client cannot read it either, so the request counts as unanswered.
        }
    }

    /** Returns the bytes of an answer, with one byte in place of the records of each file, which are not read. */
    private static ByteBuf withoutFiles(OutboundFrame answer, boolean isFlexible) {
        if (answer.parts().size() == 1 && answer.parts().getFirst() instanceof OutboundFrame.Bytes only) {
            return only.buffer().slice();
        }
        ByteBuf all = Unpooled.buffer();
        for (OutboundFrame.Part part : answer.parts()) {
            if (part instanceof OutboundFrame.Bytes bytes) {
                all.writeBytes(bytes.buffer().slice());
            } else if (isFlexible) {
                int varintBytes = (Integer.SIZE - Integer.numberOfLeadingZeros(part.sizeInBytes() + 1) + 6) / 7;
                all.writerIndex(all.writerIndex() - varintBytes).writeByte(2).writeByte(0);
            } else {
                all.setInt(all.writerIndex() - Integer.BYTES, 1).writeByte(0);
            }
        }
        return all;
    }

    private static Records head(@Nullable Records records) {
        return records instanceof BufferRecords bytes ? copy(bytes.toByteBuf(), 0, HEAD_BYTES) : BufferRecords.EMPTY;
    }

    private static Records lastHeader(@Nullable Records records) {
        if (!(records instanceof BufferRecords inMemory)) {
            return BufferRecords.EMPTY;
        }
        ByteBuf bytes = inMemory.toByteBuf();
        int last = -1;
        for (int at = 0; bytes.writerIndex() - at >= BATCH_HEADER_BYTES; ) {
            int size = LENGTH_AT + Integer.BYTES + bytes.getInt(at + LENGTH_AT);
            if (size < BATCH_HEADER_BYTES || size > bytes.writerIndex() - at) {
                break;
            }
            last = at;
            at += size;
        }
        return last < 0 ? copy(bytes, 0, 1) : copy(bytes, last, BATCH_HEADER_BYTES);
    }

    private static Records copy(ByteBuf bytes, int from, int most) {
        return new BufferRecords(
                Unpooled.wrappedBuffer(ByteBufUtil.getBytes(bytes, from, Math.min(most, bytes.writerIndex() - from))));
    }
}
