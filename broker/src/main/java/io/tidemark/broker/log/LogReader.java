package io.tidemark.broker.log;

import io.tidemark.broker.log.index.AbortedTransaction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the records of one log and finds them by their timestamps. Changes nothing. Use it only on the node's loop. */
public final class LogReader {
    private final PartitionLog log;
    private final LogSegments segments;

    LogReader(PartitionLog log, LogSegments segments) {
        this.log = log;
        this.segments = segments;
    }

    /** Returns the file at whose end the log grows. That of a new log may not exist yet. */
    public Path activeFile() {
        return segments.hasFiles() ? segments.active().path() : LogFiles.of(log.directory(), 0, LogFiles.LOG);
    }

    /**
     * Reads batches, beginning with the one that contains {@code startOffset}. All of them come from one segment, so a
     * read can return less than {@code maxBytes} although the log has more. The first batch may begin below {@code
     * startOffset}.
     *
     * @param maxBytes the maximum size; the last batch may be incomplete, the first one never is
     * @param upperBoundOffset exclusive: batches that contain this offset or lie above it are not returned
     * @param minOneBatch returns the first batch completely even if it is larger than {@code maxBytes} (KIP-74)
     * @return an empty slice at the end of the log, if no batch lies below the bound, or if the first batch is too
     *     large
     * @throws OffsetOutOfRangeException if the offset is below the log start offset or above the log end offset
     */
    public LogSlice read(long startOffset, int maxBytes, long upperBoundOffset, boolean minOneBatch)
            throws IOException {
        long logEndOffset = log.logEndOffset();
        if (startOffset < log.localStartOffset() || startOffset > logEndOffset) {
            throw new OffsetOutOfRangeException(
                    log.topicPartition(), startOffset, log.localStartOffset(), logEndOffset);
        }
        if (startOffset >= Math.min(upperBoundOffset, logEndOffset)) {
            return LogSlice.EMPTY;
        }
        return segments.read(
                startOffset, maxBytes, upperBoundOffset < logEndOffset ? upperBoundOffset : null, minOneBatch);
    }

    /**
     * Returns the number of bytes from the batch that contains {@code offset} to the end of the log; 0 if the offset is
     * at or above the log end offset.
     *
     * @throws OffsetOutOfRangeException if the offset is below the log's start
     */
    public long sizeInBytesFrom(long offset) throws IOException {
        if (offset >= log.logEndOffset()) {
            return 0;
        }
        long bytes = read(offset, Integer.MAX_VALUE, Long.MAX_VALUE, false).sizeInBytes();
        for (LogSegment segment : segments.byBaseOffset().tailMap(offset, false).values()) {
            bytes += segment.sizeInBytes();
        }
        return bytes;
    }

    /**
     * Returns the aborted transactions that a {@code read_committed} consumer needs to filter a slice: all that have a
     * record in it, ordered by their abort markers.
     *
     * @param startOffset the offset from which the slice was read
     */
    public List<AbortedTransaction> abortedTransactions(long startOffset, LogSlice slice) throws IOException {
        List<AbortedTransaction> candidates = segments.abortedTransactions(startOffset, log.logEndOffset());
        if (candidates.isEmpty()) {
            // The usual case. Otherwise it pays to read the slice's headers to find its exact end.
            return candidates;
        }
        return segments.abortedTransactions(startOffset, slice.endOffset(startOffset));
    }

    /** Returns the first record with this timestamp or a later one; null if there is none. */
    public @Nullable TimestampedOffset offsetForTimestamp(long timestamp) throws IOException {
        return segments.offsetForTimestamp(timestamp, log.logStartOffset());
    }

    /** Returns the first record with the greatest timestamp; null if the log is empty. */
    public @Nullable TimestampedOffset maxTimestampOffset() throws IOException {
        return segments.maxTimestampOffset(log.logStartOffset());
    }
}
