package io.tidemark.broker.log;

import io.tidemark.broker.log.directory.PartitionMetadata;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Tracks which part of one log is durable, and creates the work that flushes the rest. Use it only on the node's loop.
 */
final class LogDurability {
    private static final long NOTHING_UNFLUSHED = -1;

    private final LogEnvironment environment;
    private final TopicPartition partition;
    private final LogSegments segments;
    private long recoveryPoint;

    /** Whether files beside the segments, or the folder's entries, may not be durable yet. */
    private boolean folderUnforced;

    /** Whether the names of segment files may not be durable yet. */
    private boolean namesUnforced;

    /** Whether the folder's entry in its parent folder may not be durable yet. */
    private boolean folderNameUnforced;

    /** Whether the indexes of the active segment may not be durable yet. */
    private boolean indexesUnforced;

    /** Whether the file with the topic id may not be durable yet. */
    private boolean topicIdUnforced;

    /** The lowest offset at which the log was truncated since the last flush work was created. */
    private long lowestCut = Long.MAX_VALUE;

    /** When the first record was appended that no flush work covers yet. */
    private long unflushedSinceMs = NOTHING_UNFLUSHED;

    LogDurability(LogEnvironment environment, TopicPartition partition, LogSegments segments, LoadedLog files) {
        this.environment = environment;
        this.partition = partition;
        this.segments = segments;
        this.recoveryPoint = files.recoveryPoint();
        this.folderUnforced = files.folderUnforced();
        this.namesUnforced = files.folderUnforced();
        this.folderNameUnforced = files.folderUnforced();
        this.indexesUnforced = files.folderUnforced();
        this.topicIdUnforced = files.folderUnforced();
    }

    /** Returns the recovery point: all records below this offset are durable. */
    long recoveryPoint() {
        return recoveryPoint;
    }

    /** Call this when a file beside the segments, or the folder's entries, have changed. */
    void onFolderChanged() {
        folderUnforced = true;
    }

    /** Call this when a segment was added or removed. */
    void onSegmentNamesChanged() {
        namesUnforced = true;
        folderUnforced = true;
    }

    /**
     * Forces the file with the topic id before the first append. A power loss could otherwise take the id and leave
     * the records, and the next start would take them for those of a deleted topic.
     */
    void forceTopicId(Path directory, Uuid topicId) throws IOException {
        if (topicIdUnforced && !topicId.isZero()) {
            PartitionMetadata.force(environment.disk(), directory.resolve(LogFiles.PARTITION_METADATA), topicId);
            topicIdUnforced = false;
        }
    }

    /** Forces the active segment's indexes, which a flush leaves out. The start after a clean shutdown trusts them. */
    void forceIndexes(Path directory) throws IOException {
        if (indexesUnforced) {
            segments.active().indexes().force();
            environment.disk().forceDirectory(directory);
        }
    }

    void onAppended(long nowMs) {
        indexesUnforced = true;
        if (unflushedSinceMs == NOTHING_UNFLUSHED) {
            unflushedSinceMs = nowMs;
        }
    }

    /** Returns how long the oldest unflushed record has been waiting; -1 if there is none. */
    long waitedMs(long logEndOffset, long nowMs) {
        return unflushedSinceMs == NOTHING_UNFLUSHED || recoveryPoint >= logEndOffset ? -1 : nowMs - unflushedSinceMs;
    }

    boolean isDurableUpTo(long logEndOffset) {
        return recoveryPoint == logEndOffset && !folderUnforced;
    }

    /** Lowers the recovery point, also in the checkpoint file: records written after a truncation are not durable. */
    void onTruncated(long cutOffset) throws IOException {
        lowestCut = Math.min(lowestCut, cutOffset);
        recoveryPoint = Math.min(recoveryPoint, cutOffset);
        indexesUnforced = true;
        environment.recoveryPoints().lower(partition, cutOffset);
    }

    FlushWork flushWork(Path directory, long logEndOffset) {
        Path folder = folderUnforced ? directory : null;
        boolean folderName = folderNameUnforced;
        folderUnforced = false;
        folderNameUnforced = false;
        lowestCut = Long.MAX_VALUE;
        unflushedSinceMs = NOTHING_UNFLUSHED;
        return new FlushWork(
                environment,
                folder,
                folderName,
                // If the log rolled exactly at the recovery point, the flush before that did not force the previous
                // segment's indexes.
                List.copyOf(segments.from(recoveryPoint - 1)),
                segments.active(),
                logEndOffset);
    }

    /** Moves the recovery point to a flushed offset, but not above an offset at which the log was truncated since. */
    void flushed(long offset, long logEndOffset) {
        recoveryPoint = Math.max(recoveryPoint, Math.min(Math.min(offset, lowestCut), logEndOffset));
    }

    /**
     * Forces the names of the segment files before another segment is added or removed. Otherwise a power loss could
     * keep a later segment without the first one, so that the log would seem to start there; or bring the first one
     * back without the second.
     */
    void forceSegmentNames(Path directory) throws IOException {
        if (namesUnforced) {
            environment.disk().forceDirectory(directory);
            namesUnforced = false;
        }
    }
}
