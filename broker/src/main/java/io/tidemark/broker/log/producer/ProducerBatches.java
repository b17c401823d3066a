package io.tidemark.broker.log.producer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The headers of a segment's batches that have a producer id, as its recovery has read them. The state of the producers
 * is then rebuilt without a second pass over the file. They take at most a hundredth of the segment's size.
 */
public final class ProducerBatches {
    private static final int ENTRY_BYTES = Integer.BYTES + RecordBatch.HEADER_BYTES;
    private static final int PART_OF_SEGMENT = 100;

    /** The position and the header of each batch. */
    private final ByteBuf entries;

    private boolean isComplete = true;

    public ProducerBatches(int segmentBytes) {
        this.entries = Unpooled.buffer(0, segmentBytes / PART_OF_SEGMENT);
    }

    /** Receives the header of a batch, which is valid only during the call. */
    @FunctionalInterface
    public interface Visitor {
        void visit(RecordBatch header, int position) throws IOException;
    }

    public void add(ByteBuffer header, int position) {
        isComplete = isComplete && entries.maxWritableBytes() >= ENTRY_BYTES;
        if (isComplete) {
            entries.writeInt(position).writeBytes(header);
        }
    }

    /** Returns false if the batches were too small for all their headers to fit. */
    public boolean isComplete() {
        return isComplete;
    }

    public void forEach(Visitor visitor) throws IOException {
        for (int at = 0; at < entries.writerIndex(); at += ENTRY_BYTES) {
            visitor.visit(new RecordBatch(entries, at + Integer.BYTES), entries.getInt(at));
        }
    }
}
