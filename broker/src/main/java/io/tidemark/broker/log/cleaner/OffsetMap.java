package io.tidemark.broker.log.cleaner;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * The last offset of each key in a part of a log. Stores the keys themselves, not hashes, so that different keys cannot
 * collide. Their memory is limited; a log with more keys is compacted in several runs.
 */
final class OffsetMap {
    /** Approximate memory of an entry without the bytes of its key. */
    private static final int ENTRY_BYTES = 120;

    private final long maxBytes;
    private final Map<ByteBuffer, Long> offsets = new HashMap<>();
    private long bytes;
    private long endOffset;

    /** @param startOffset the offset at which the part begins */
    OffsetMap(long maxBytes, long startOffset) {
        this.maxBytes = maxBytes;
        this.endOffset = startOffset;
    }

    void put(ByteBuf key, long offset) {
        if (offsets.put(ByteBuffer.wrap(ByteBufUtil.getBytes(key)), offset) == null) {
            bytes += ENTRY_BYTES + key.readableBytes();
        }
    }

    /** Records that all records below an offset are in the map. */
    void reached(long newEndOffset) {
        endOffset = newEndOffset;
    }

    /**
     * Returns whether the memory limit is reached. An empty map is never full, so that each run processes at least one
     * batch.
     */
    boolean isFull() {
        return bytes > 0 && bytes >= maxBytes;
    }

    /** Returns the offset below which all records are in the map. */
    long endOffset() {
        return endOffset;
    }

    /** Returns whether the map has a later record with the same key. */
    boolean isSuperseded(ByteBuf key, long offset) {
        Long last = offsets.get(key.nioBuffer());
        return last != null && last > offset;
    }
}
