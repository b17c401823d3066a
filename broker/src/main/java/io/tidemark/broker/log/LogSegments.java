package io.tidemark.broker.log;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.log.LogSegment.BatchLocation;
import io.tidemark.broker.log.directory.PartitionMetadata;
import io.tidemark.broker.log.index.AbortedTransaction;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The segments of a log, ordered by base offset. The last one is active. A new log has none until {@link #createFirst};
 * from then on there is always at least one.
 */
final class LogSegments {
    private final LogEnvironment environment;
    private final NavigableMap<Long, LogSegment> segments;
    private final long createdMs;
    private @Nullable LogSegment active;

    private LogSegments(LogEnvironment environment, NavigableMap<Long, LogSegment> segments, long createdMs) {
        this.environment = environment;
        this.segments = segments;
        this.createdMs = createdMs;
        this.active = segments.isEmpty() ? null : segments.lastEntry().getValue();
    }

    /** @param segments at least one */
    static LogSegments of(LogEnvironment environment, NavigableMap<Long, LogSegment> segments) {
        return new LogSegments(
                environment, segments, segments.firstEntry().getValue().createdMs());
    }

    static LogSegments none(LogEnvironment environment, long nowMs) {
        return new LogSegments(environment, new TreeMap<>(), nowMs);
    }

    /** Returns false for a new log until {@link #createFirst}. */
    boolean hasFiles() {
        return active != null;
    }

    /** Returns when the log was created or opened. A new log gives this time to its first segment. */
    long createdMs() {
        return createdMs;
    }

    /** Creates the folder of a new log, with its topic id and its first segment. Forces nothing and maps nothing. */
    void createFirst(Path directory, Uuid topicId, LogConfig config) throws IOException {
        Disk disk = environment.disk();
        if (disk.isDirectory(directory)) {
            throw new IOException(
                    "Folder " + directory + " of a new log exists already; expected none. On a file system"
                            + " that ignores case, the names of two topics must differ in more than their case");
        }
        disk.createDirectories(directory);
        if (!topicId.isZero()) {
            PartitionMetadata.write(disk, directory.resolve(LogFiles.PARTITION_METADATA), topicId);
        }
        add(directory, 0, config, createdMs);
    }

    private void add(Path directory, long baseOffset, LogConfig config, long nowMs) throws IOException {
        LogSegment segment = LogSegment.create(environment.disk(), directory, baseOffset, config, nowMs);
        segments.put(baseOffset, segment);
        active = segment;
    }

    LogSegment first() {
        return segments.firstEntry().getValue();
    }

    /** Returns the base offset of the first segment, or 0 if there is none yet. */
    long firstOffset() {
        return hasFiles() ? segments.firstKey() : 0;
    }

    LogSegment active() {
        return Objects.requireNonNull(active, "The log has no files yet");
    }

    int count() {
        return segments.size();
    }

    NavigableMap<Long, LogSegment> byBaseOffset() {
        return segments;
    }

    long sizeInBytes() {
        long bytes = 0;
        for (LogSegment segment : segments.values()) {
            bytes += segment.sizeInBytes();
        }
        return bytes;
    }

    /** Returns the segment that contains an offset, and all later ones. */
    Collection<LogSegment> from(long offset) {
        Long floor = segments.floorKey(offset);
        return segments.tailMap(floor == null ? offset : floor, true).values();
    }

    /**
     * Reads batches of one segment, beginning with the first batch that reaches {@code startOffset}.
     *
     * @param boundOffset exclusive: batches that reach this offset are not returned; null for no bound
     */
    LogSlice read(long startOffset, int maxBytes, @Nullable Long boundOffset, boolean minOneBatch) throws IOException {
        for (LogSegment segment : from(startOffset)) {
            BatchLocation first = segment.locateForReader(startOffset);
            if (first != null) {
                BatchLocation bound = boundOffset == null ? null : segment.locate(boundOffset);
                int end = bound == null ? segment.sizeInBytes() : bound.position();
                int limit = minOneBatch ? Math.max(maxBytes, first.sizeInBytes()) : maxBytes;
                int size = Math.min(end - first.position(), limit);
                return size < first.sizeInBytes() ? LogSlice.EMPTY : new LogSlice(segment, first.position(), size);
            }
            // Compaction has left a gap that extends to the next segment.
        }
        return LogSlice.EMPTY;
    }

    /**
     * Returns the aborted transactions that have a record from {@code startOffset} (inclusive) to {@code
     * upperBoundOffset} (exclusive), ordered by their markers.
     */
    List<AbortedTransaction> abortedTransactions(long startOffset, long upperBoundOffset) {
        List<AbortedTransaction> found = new ArrayList<>();
        for (LogSegment segment : from(startOffset)) {
            for (AbortedTransaction transaction : segment.indexes().abortedTransactions()) {
                if (transaction.lastOffset() >= startOffset && transaction.firstOffset() < upperBoundOffset) {
                    found.add(transaction);
                }
                if (transaction.lastStableOffset() >= upperBoundOffset) {
                    return found;
                }
            }
        }
        return found;
    }

    /**
     * Returns the first record at or above {@code fromOffset} with this timestamp or a later one; null if there is
     * none.
     */
    @Nullable
    TimestampedOffset offsetForTimestamp(long timestamp, long fromOffset) throws IOException {
        for (LogSegment segment : from(fromOffset)) {
            if (segment.maxTimestamp() >= timestamp) {
                TimestampedOffset found = segment.search().firstAtOrAfter(timestamp, fromOffset);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /**
     * Returns the first record with the greatest timestamp at or above {@code fromOffset}; null if there are no
     * records.
     */
    @Nullable
    TimestampedOffset maxTimestampOffset(long fromOffset) throws IOException {
        LogSegment newest = null;
        for (LogSegment segment : from(fromOffset)) {
            if (segment.sizeInBytes() > 0 && (newest == null || segment.maxTimestamp() > newest.maxTimestamp())) {
                newest = segment;
            }
        }
        return newest == null ? null : newest.search().firstAtOrAfter(newest.maxTimestamp(), fromOffset);
    }

    /** Returns the base offset of the next segment, or the log end offset for the last segment. */
    long endOf(LogSegment segment, long logEndOffset) {
        Long next = segments.higherKey(segment.baseOffset());
        return next == null ? logEndOffset : next;
    }

    /** Starts a new active segment. If the current one is empty, it is deleted. */
    void roll(Path directory, long baseOffset, LogConfig config, long nowMs) throws IOException {
        if (active().sizeInBytes() == 0) {
            deleteNow(active());
        } else {
            active().seal();
        }
        add(directory, baseOffset, config, nowMs);
    }

    /** Deletes all segments and starts an empty one. */
    void restartAt(Path directory, long baseOffset, LogConfig config, long nowMs) throws IOException {
        deleteDurably(segments, directory);
        add(directory, baseOffset, config, nowMs);
        environment.disk().forceDirectory(directory);
    }

    /**
     * Truncates the log to an offset at or above the first segment's base offset. The truncation is durable on return.
     * Otherwise a power loss could mix batches from before and after it, each of them with a valid checksum.
     *
     * @return the new log end offset
     */
    long truncateTo(long offset, Path directory, LogConfig config) throws IOException {
        deleteDurably(segments.tailMap(offset, false), directory);
        LogSegment last = segments.lastEntry().getValue();
        active = last;
        last.truncateTo(offset);
        last.extendForAppends(config);
        last.file().force(true);
        return last.sizeInBytes() == 0 ? last.baseOffset() : last.nextOffset();
    }

    /** Deletes segments from the last to the first, so that a process killed in between leaves a log without a gap. */
    private void deleteDurably(NavigableMap<Long, LogSegment> deleted, Path directory) throws IOException {
        if (deleted.isEmpty()) {
            return;
        }
        for (LogSegment segment : new ArrayList<>(deleted.descendingMap().values())) {
            deleteNow(segment);
        }
        environment.disk().forceDirectory(directory);
    }

    private void deleteNow(LogSegment segment) throws IOException {
        segments.remove(segment.baseOffset());
        segment.release();
        for (Path path : segment.paths()) {
            environment.disk().delete(path);
        }
    }

    /**
     * Removes the first segment. Its files are renamed now and deleted after a delay, for readers that still use them.
     */
    void removeFirst(long deleteDelayMs) throws IOException {
        LogSegment segment = first();
        segments.remove(segment.baseOffset());
        List<Path> renamed = moveAside(environment.disk(), segment);
        environment.deletions().deleteLater(renamed, segment::release, deleteDelayMs);
    }

    /** Renames a segment's files to {@code .deleted}. Readers that have them open are not affected. */
    static List<Path> moveAside(Disk disk, LogSegment segment) throws IOException {
        segment.indexes().release();
        List<Path> renamed = new ArrayList<>();
        for (Path path : segment.paths()) {
            if (disk.exists(path)) {
                Path target = path.resolveSibling(path.getFileName() + LogFiles.DELETED);
                // An earlier compaction may have left a segment of this name, which still has readers.
                for (int attempt = 1; disk.exists(target); attempt++) {
                    target = path.resolveSibling(path.getFileName() + "." + attempt + LogFiles.DELETED);
                }
                disk.rename(path, target);
                renamed.add(target);
            }
        }
        return renamed;
    }

    /** Replaces closed segments with one segment that has the base offset of the first of them. */
    void replace(List<SegmentSource> replaced, LogSegment replacement) {
        for (SegmentSource source : replaced) {
            segments.remove(source.baseOffset());
        }
        segments.put(replacement.baseOffset(), replacement);
    }

    void release() throws IOException {
        IOException failure = null;
        for (LogSegment segment : segments.values()) {
            try {
                segment.release();
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    void releaseIndexes() throws IOException {
        for (LogSegment segment : segments.values()) {
            segment.indexes().release();
        }
    }

    void moved(Path directory) {
        for (LogSegment segment : segments.values()) {
            segment.moved(directory);
        }
    }
}
