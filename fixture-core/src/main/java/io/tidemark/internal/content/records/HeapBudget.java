package io.tidemark.internal.content.records;

import io.tidemark.errors.ClusterException;
import io.tidemark.state.ReplicaRecord;
import org.jspecify.annotations.Nullable;

/**
 * Limits what one call keeps of a log to half of the heap. Brokers in this JVM share the heap, and an {@code OutOfMemoryError}
 * would halt them. The sizes are estimates. Not thread-safe.
 */
public final class HeapBudget {
    private static final int RECORD_BYTES = 80;
    private static final int HEADER_BYTES = 80;
    private static final int ARRAY_BYTES = 20;

    /** G1 gives an array of this size whole regions, which can take twice its size. */
    private static final int LARGE_ARRAY_BYTES = 1 << 19;

    private final String what;
    private final String remedy;
    private final long maxBytes;
    private long bytes;

    /**
     * @param what begins the message of a refusal, for example {@code The records of orders}
     * @param remedy what to do instead, for example {@code Read them with forEachRecord}
     */
    public HeapBudget(String what, String remedy) {
        this(what, remedy, Runtime.getRuntime().maxMemory());
    }

    HeapBudget(String what, String remedy, long heapBytes) {
        this.what = what;
        this.remedy = remedy;
        this.maxBytes = heapBytes / 2;
    }

    /** Adds a record that is kept. */
    public void add(ReplicaRecord record) {
        add(sizeOf(record));
    }

    /** Returns the memory that a record takes. */
    public static long sizeOf(ReplicaRecord record) {
        long size = RECORD_BYTES + sizeOf(record.key()) + sizeOf(record.value());
        for (ReplicaRecord.Header header : record.headers()) {
            size += HEADER_BYTES + header.name().length() + sizeOf(header.value());
        }
        return size;
    }

    /**
     * Adds something else that is kept.
     *
     * @throws ClusterException if the sum exceeds the limit
     */
    public void add(long sizeInBytes) {
        bytes += sizeInBytes;
        if (bytes > maxBytes) {
            throw new ClusterException(what + " need more than " + (maxBytes >> 20)
                    + " MB of memory. The limit is half of the heap, so that the rest of this JVM keeps running. "
                    + remedy + ", or raise -Xmx");
        }
    }

    private static long sizeOf(byte @Nullable [] array) {
        return array == null ? 0 : ARRAY_BYTES + (array.length < LARGE_ARRAY_BYTES ? 1L : 2L) * array.length;
    }
}
