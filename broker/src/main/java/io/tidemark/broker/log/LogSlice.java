package io.tidemark.broker.log;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive batches in one segment file: the result of a read. The bytes are read from the file only when they are
 * requested. If the segment is closed, or truncated below the slice's end, before that, reading them fails with an
 * {@link IOException}; a slice never returns different bytes.
 */
public final class LogSlice implements BatchSlice {
    private static final int HEADERS_CHUNK_BYTES = 4096;

    static final LogSlice EMPTY = new LogSlice(null, 0, 0);

    private final @Nullable LogSegment segment;
    private final int start;
    private final int size;
    private final int seenTruncations;

    LogSlice(@Nullable LogSegment segment, int start, int size) {
        this(segment, start, size, segment == null ? 0 : segment.truncations());
    }

    private LogSlice(@Nullable LogSegment segment, int start, int size, int seenTruncations) {
        this.segment = segment;
        this.start = start;
        this.size = size;
        this.seenTruncations = seenTruncations;
    }

    /**
     * Returns the offset after the last complete batch of the slice.
     *
     * @param startOffset the offset from which the slice was read; returned if there is no complete batch
     */
    long endOffset(long startOffset) throws IOException {
        if (segment == null) {
            return startOffset;
        }
        long end = startOffset;
        BatchScanner scanner = untouched(segment).scan(start, start + size, HEADERS_CHUNK_BYTES);
        while (scanner.next()) {
            end = scanner.header().nextOffset();
        }
        return end;
    }

    @Override
    public void forEachHeader(Consumer<RecordBatch> visitor) throws IOException {
        if (segment != null) {
            BatchScanner scanner = untouched(segment).scan(start, start + size, HEADERS_CHUNK_BYTES);
            while (scanner.next()) {
                visitor.accept(scanner.header());
            }
        }
    }

    @Override
    public LogSlice part(int fromPosition, int toPosition) {
        return new LogSlice(segment, start + fromPosition, toPosition - fromPosition, seenTruncations);
    }

    @Override
    public int sizeInBytes() {
        return size;
    }

    /** Announces that a coordinator loads these batches, and returns what that has to wait for. */
    public DiskWait beforeLoad() {
        return segment == null || size == 0 ? DiskWait.NONE : segment.beforeLoad(start, size);
    }

    @Override
    public DiskWait beforeSend() {
        return segment == null || size == 0 ? DiskWait.NONE : segment.beforeRead(start, size);
    }

    @Override
    public boolean isIn(Path file) {
        return segment != null && size > 0 && segment.path().equals(file);
    }

    @Override
    public long transferTo(WritableByteChannel target, long position, long count) throws IOException {
        if (position < 0 || position > size) {
            throw new IllegalArgumentException("Position " + position + " is outside of " + this);
        }
        long wanted = Math.min(count, size - position);
        if (segment == null || wanted <= 0) {
            return 0;
        }
        return untouched(segment).file().transferTo(start + position, wanted, target);
    }

    @Override
    public ByteBuf toByteBuf() throws IOException {
        if (segment == null || size == 0) {
            return Unpooled.EMPTY_BUFFER;
        }
        ByteBuffer bytes = ByteBuffer.allocate(size);
        copyTo(bytes, 0);
        return Unpooled.wrappedBuffer(bytes.flip());
    }

    @Override
    public void copyTo(ByteBuffer target, int position) throws IOException {
        int expected = target.remaining();
        int count = segment == null ? 0 : untouched(segment).file().read(target, start + position);
        if (count != expected) {
            throw new IOException("Read of " + this + " from its byte " + position + " got " + count
                    + " bytes; expected " + expected);
        }
    }

    private LogSegment untouched(LogSegment from) throws IOException {
        if (!from.isUntouched(start + size, seenTruncations)) {
            throw new IOException("The log was truncated before " + this + " was read; its bytes are no longer valid");
        }
        return from;
    }

    @Override
    public String toString() {
        return "LogSlice[" + size + " bytes from byte " + start + " of " + segment + "]";
    }
}
