package io.tidemark.broker.log.index;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;

/**
 * The headers and positions of some batches of a segment, in memory. Recovery keeps them for work that would otherwise
 * need a second pass over the file.
 */
public final class BatchHeaders {
    private static final int ENTRY_BYTES = Integer.BYTES + RecordBatch.HEADER_BYTES;

    /** The position and the header of each batch. */
    private final ByteBuf entries;

    private boolean isComplete = true;

    /** @param maxBytes how much memory the headers may take */
    public BatchHeaders(int maxBytes) {
        this.entries = Unpooled.buffer(0, maxBytes);
    }

    /** Receives the header of a batch, which is valid only during the call. */
    @FunctionalInterface
    public interface Visitor {
        void visit(RecordBatch header, int position) throws IOException;
    }

    /** Adds a copy of a header if there is room for it. */
    public void add(RecordBatch header, int position) {
        isComplete = entries.maxWritableBytes() >= ENTRY_BYTES;
        if (isComplete) {
            entries.writeInt(position).writeBytes(header.headerBytes());
        }
    }

    /** Returns false if a header did not fit. */
    public boolean isComplete() {
        return isComplete;
    }

    public void forEach(Visitor visitor) throws IOException {
        for (int at = 0; at < entries.writerIndex(); at += ENTRY_BYTES) {
            visitor.visit(new RecordBatch(entries, at + Integer.BYTES), entries.getInt(at));
        }
    }
}
