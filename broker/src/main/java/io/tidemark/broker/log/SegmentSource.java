package io.tidemark.broker.log;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A segment as the cleaner sees it: with its size and end offset at the time this object was created. May be read
 * beside the loop, because only the file is used. Reads fail once the log is closed.
 */
public final class SegmentSource {
    /** The most bytes that are read at once to find headers. */
    public static final int CHUNK_BYTES = 64 * 1024;

    private final LogSegment segment;
    private final long endOffset;
    private final int sizeInBytes;
    private final long maxTimestamp;
    private final int indexBytes;

    SegmentSource(LogSegment segment, long endOffset) {
        this.segment = segment;
        this.endOffset = endOffset;
        this.sizeInBytes = segment.sizeInBytes();
        this.maxTimestamp = segment.maxTimestamp();
        this.indexBytes = segment.indexes().sizeInBytes();
    }

    LogSegment segment() {
        return segment;
    }

    public long baseOffset() {
        return segment.baseOffset();
    }

    /** Returns the base offset of the next segment, or the log end offset for the last segment. */
    public long endOffset() {
        return endOffset;
    }

    public int sizeInBytes() {
        return sizeInBytes;
    }

    /** Returns the size of the larger of the offset index and the time index. */
    public int indexBytes() {
        return indexBytes;
    }

    /** Returns the greatest timestamp of the segment's records, -1 for none. */
    public long maxTimestamp() {
        return maxTimestamp;
    }

    /**
     * Returns the greatest timestamp of the first batch, from which {@code max.compaction.lag.ms} is counted; -1 if
     * there is none.
     */
    public long firstTimestamp() throws IOException {
        BatchScanner scanner = scan(RecordBatch.HEADER_BYTES);
        return scanner.next() ? scanner.header().maxTimestamp() : RecordBatch.NO_TIMESTAMP;
    }

    /** Returns an iteration over the batches, beginning with the first. */
    public Walk walk() {
        return new Walk(scan(CHUNK_BYTES));
    }

    /** Makes its batches durable. Blocks. */
    public void force() throws IOException {
        segment.file().force(false);
    }

    private BatchScanner scan(int chunkBytes) {
        return new BatchScanner(segment.file(), 0, sizeInBytes, segment.baseOffset(), chunkBytes);
    }

    @Override
    public String toString() {
        return "SegmentSource[" + baseOffset() + " to " + endOffset + ", " + sizeInBytes + " bytes]";
    }

    /** An iteration over the batches of a segment. */
    public final class Walk {
        private final BatchScanner scanner;

        private Walk(BatchScanner scanner) {
            this.scanner = scanner;
        }

        /**
         * Moves to the next batch. Returns false at the end.
         *
         * @throws CorruptBatchException if the next bytes are not a batch of this segment
         */
        public boolean next() throws IOException {
            boolean moved = scanner.next();
            String defect = scanner.defect();
            if (defect != null) {
                throw new CorruptBatchException(defect);
            }
            if (moved && header().nextOffset() > endOffset) {
                throw new CorruptBatchException("In " + segment + " at byte " + scanner.position()
                        + ": a batch ends at offset " + header().lastOffset() + "; expected less than " + endOffset);
            }
            return moved;
        }

        /** Returns the current batch. Only its header may be read. Valid until the next move. */
        public RecordBatch header() {
            return scanner.header();
        }

        /**
         * Reads the whole current batch into a new buffer. Like Kafka's cleaner, this does not verify the checksum.
         *
         * @throws CorruptBatchException if the file ends inside the batch
         */
        public RecordBatch batch() throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(scanner.header().sizeInBytes());
            segment.file().read(bytes, scanner.position());
            ByteBuf whole = Unpooled.wrappedBuffer(bytes.flip());
            RecordBatch batch = new RecordBatch(whole, 0);
            if (whole.readableBytes() != scanner.header().sizeInBytes()) {
                throw new CorruptBatchException("In " + segment + " at byte " + scanner.position()
                        + ": the batch at offset " + scanner.header().baseOffset() + " is incomplete");
            }
            return batch;
        }
    }
}
