package io.tidemark.broker.record;

import io.netty.buffer.ByteBuf;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Consecutive batches in a buffer, as in a request or a response. If the last batch is incomplete, as can happen in a
 * fetch response, the iteration ends before it.
 */
public final class RecordBatches implements Iterable<RecordBatch> {
    private final ByteBuf buffer;

    private RecordBatches(ByteBuf buffer) {
        this.buffer = buffer;
    }

    /** Creates a view of the buffer's readable bytes; does not change its indexes. */
    public static RecordBatches of(ByteBuf buffer) {
        return new RecordBatches(buffer);
    }

    /** @throws CorruptBatchException from the iteration, at a batch with an invalid length or an unsupported magic */
    @Override
    public Iterator<RecordBatch> iterator() {
        return new Walk(buffer);
    }

    private static final class Walk implements Iterator<RecordBatch> {
        private final ByteBuf buffer;
        private final int end;
        private int index;

        Walk(ByteBuf buffer) {
            this.buffer = buffer;
            this.index = buffer.readerIndex();
            this.end = buffer.writerIndex();
        }

        @Override
        public boolean hasNext() {
            if (end - index < RecordBatch.HEADER_BYTES) {
                return false;
            }
            int length = buffer.getInt(index + RecordBatch.LENGTH);
            byte magic = buffer.getByte(index + RecordBatch.MAGIC_POSITION);
            if (magic != RecordBatch.MAGIC) {
                throw new CorruptBatchException(
                        "Batch at byte " + index + " has magic " + magic + "; expected " + RecordBatch.MAGIC);
            }
            if (length < RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD_BYTES) {
                throw new CorruptBatchException("Batch at byte " + index + " has length " + length
                        + "; expected at least " + (RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD_BYTES));
            }
            return length <= end - index - RecordBatch.LOG_OVERHEAD_BYTES;
        }

        @Override
        public RecordBatch next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            RecordBatch batch = new RecordBatch(buffer, index);
            index += batch.sizeInBytes();
            return batch;
        }
    }
}
