package io.tidemark.broker.log;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the batches of a segment file by their headers, without reading the records between them. Stops at a
 * given end position, or before the first bytes that are not a batch; {@link #defect} then says why.
 */
final class BatchScanner {
    private static final int CRC_POSITION = 17;
    private static final int CRC_COVERS_FROM = 21;

    /**
     * If headers are farther apart than this, reading them one by one moves fewer bytes than reading everything between
     * them.
     */
    private static final int SPARSE_BYTES = 2048;

    private final DiskFile file;
    private final int from;
    private final int end;
    private final int chunkBytes;
    /**
     * A copy of the current header, which stays valid while {@link #checkCrc} reads the rest of the batch through the
     * chunk.
     */
    private final ByteBuffer headerBytes = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);

    private final RecordBatch header = new RecordBatch(Unpooled.wrappedBuffer(headerBytes), 0);
    /** The part of the file that was read last; allocated only if more than a header is read at once. */
    private ByteBuffer chunk = ByteBuffer.allocate(0);

    private int chunkStart;
    private int position;
    private int previousPosition;
    private int nextPosition;
    private long leastOffset;
    private boolean startsWithHeader;
    private boolean isSteppedBack;
    private boolean readsAll;
    private @Nullable String defect;
    private @Nullable RecordBatch current;

    /**
     * @param from the position of the first batch
     * @param end the position at which the scan ends
     * @param leastOffset the lowest valid base offset of the first batch
     * @param chunkBytes how many bytes are read at once; at least a header
     */
    BatchScanner(DiskFile file, int from, int end, long leastOffset, int chunkBytes) {
        this.file = file;
        this.end = end;
        this.chunkBytes = Math.max(RecordBatch.HEADER_BYTES, Math.min(chunkBytes, Math.max(0, end - from)));
        this.nextPosition = from;
        this.position = from;
        this.chunkStart = from;
        this.from = from;
        this.leastOffset = leastOffset;
    }

    /** Reads only a header first, because the batches here are known to be large. */
    void startWithHeader() {
        startsWithHeader = true;
    }

    /** Reads the file through this buffer, instead of one with {@code chunkBytes}. Before the first move only. */
    void readInto(ByteBuffer buffer) {
        chunk = buffer.limit(0);
    }

    /** Makes the following call of {@link #next} stay at the current batch. */
    void stepBack() {
        isSteppedBack = true;
    }

    /** Moves to the next batch. Returns false at the end or at a defect. */
    boolean next() throws IOException {
        if (isSteppedBack) {
            isSteppedBack = false;
            return true;
        }
        current = null;
        previousPosition = position;
        position = nextPosition;
        if (position == end) {
            return false;
        }
        if (end - position < RecordBatch.HEADER_BYTES) {
            return fail((end - position) + " bytes are left; expected a batch's header of " + RecordBatch.HEADER_BYTES);
        }
        RecordBatch batch = headerAt(position);
        String problem = batch == null ? "the file ends inside a header" : problemOf(batch);
        if (problem != null || batch == null) {
            return fail(problem);
        }
        current = batch;
        nextPosition = position + batch.sizeInBytes();
        leastOffset = batch.nextOffset();
        return true;
    }

    private boolean fail(@Nullable String problem) {
        defect = "In " + file.path() + " at byte " + position + ": " + problem;
        return false;
    }

    private @Nullable String problemOf(RecordBatch batch) {
        if (batch.magic() != RecordBatch.MAGIC) {
            return "magic is " + batch.magic() + "; expected " + RecordBatch.MAGIC;
        }
        int size = batch.sizeInBytes();
        if (size < RecordBatch.HEADER_BYTES || size > end - position) {
            return "a batch claims " + size + " bytes; expected " + RecordBatch.HEADER_BYTES + " to the "
                    + (end - position) + " bytes left";
        }
        if (batch.baseOffset() < leastOffset || batch.lastOffsetDelta() < 0) {
            return "a batch has base offset " + batch.baseOffset() + " and last offset delta " + batch.lastOffsetDelta()
                    + "; expected at least " + leastOffset + " and 0";
        }
        return null;
    }

    private @Nullable RecordBatch headerAt(int at) throws IOException {
        headerBytes.clear();
        if (at < chunkStart || at + RecordBatch.HEADER_BYTES > chunkStart + chunk.limit()) {
            if (isSparse(at)) {
                return file.read(headerBytes, at) == RecordBatch.HEADER_BYTES ? header : null;
            }
            readChunk(at);
            if (chunk.limit() < RecordBatch.HEADER_BYTES) {
                return null;
            }
        }
        headerBytes.put(0, chunk, at - chunkStart, RecordBatch.HEADER_BYTES);
        return header;
    }

    private boolean isSparse(int at) {
        return !readsAll && (at == from ? startsWithHeader : at - previousPosition >= SPARSE_BYTES);
    }

    private void readChunk(int at) throws IOException {
        if (chunk.capacity() == 0) {
            chunk = ByteBuffer.allocate(chunkBytes);
        }
        chunk.clear();
        chunk.limit(Math.min(chunk.capacity(), end - at));
        file.read(chunk, at);
        chunk.flip();
        chunkStart = at;
    }

    /** Returns the header of the current batch; valid until the next move. */
    RecordBatch header() {
        RecordBatch batch = current;
        if (batch == null) {
            throw new IllegalStateException("Scan of " + file.path() + " is not at a batch");
        }
        return batch;
    }

    /** Returns the position of the current batch or, after the last one, the end of the batches. */
    int position() {
        return position;
    }

    /** Returns why the scan stopped before its end; null if it did not. */
    @Nullable
    String defect() {
        return defect;
    }

    /** Reads the whole batch and verifies its checksum. A mismatch counts as a defect. */
    boolean checkCrc() throws IOException {
        readsAll = true;
        RecordBatch batch = header();
        int expected = batch.crc();
        long offset = batch.baseOffset();
        CRC32C crc = new CRC32C();
        int at = position + CRC_COVERS_FROM;
        while (at < nextPosition) {
            if (at < chunkStart || at >= chunkStart + chunk.limit()) {
                readChunk(at);
                if (chunk.limit() == 0) {
                    return fail("the file ends inside a batch");
                }
            }
            int from = at - chunkStart;
            int count = Math.min(chunk.limit() - from, nextPosition - at);
            crc.update(chunk.slice(from, count));
            at += count;
        }
        if ((int) crc.getValue() != expected) {
            return fail("the batch at offset " + offset + " has checksum " + Integer.toHexString(expected)
                    + " (byte " + (position + CRC_POSITION) + "); its bytes have "
                    + Integer.toHexString((int) crc.getValue()));
        }
        return true;
    }
}
