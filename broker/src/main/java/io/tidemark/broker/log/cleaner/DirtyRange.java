package io.tidemark.broker.log.cleaner;

import io.tidemark.broker.log.LogConfig;
import io.tidemark.broker.log.SegmentSource;
import java.io.IOException;
import java.util.List;

/**
 * The part of a log that can be compacted.
 *
 * @param firstDirtyOffset records below it were compacted before
 * @param endOffset the base offset of the first segment that must not be compacted yet
 * @param cleanBytes the size of the segments below {@code firstDirtyOffset}
 * @param dirtyBytes the size of the segments from {@code firstDirtyOffset} to {@code endOffset}
 * @param isOverdue whether {@code max.compaction.lag.ms} has passed, so that the dirty ratio does not matter
 */
record DirtyRange(long firstDirtyOffset, long endOffset, long cleanBytes, long dirtyBytes, boolean isOverdue) {
    /**
     * @param segments all segments of the log, the active one last
     * @param cleanedTo the offset up to which the log was compacted, -1 for never
     * @param lastStableOffset the replica's own, also on a follower
     */
    static DirtyRange of(
            List<SegmentSource> segments,
            long logStartOffset,
            long cleanedTo,
            long lastStableOffset,
            LogConfig config,
            long nowMs)
            throws IOException {
        long firstDirty = Math.max(logStartOffset, cleanedTo);
        long cleanBytes = 0;
        long dirtyBytes = 0;
        long end = segments.getFirst().baseOffset();
        long earliestMs = Long.MAX_VALUE;
        for (SegmentSource segment : segments.subList(0, segments.size() - 1)) {
            boolean isDirty = segment.endOffset() > firstDirty;
            if (segment.endOffset() > lastStableOffset || (isDirty && isTooYoung(segment, config, nowMs))) {
                break;
            }
            end = segment.endOffset();
            if (!isDirty) {
                cleanBytes += segment.sizeInBytes();
                continue;
            }
            dirtyBytes += segment.sizeInBytes();
            if (earliestMs == Long.MAX_VALUE && config.maxCompactionLagMs() < Long.MAX_VALUE) {
                long firstMs = segment.firstTimestamp();
                earliestMs = firstMs >= 0 ? firstMs : Long.MAX_VALUE;
            }
        }
        boolean isOverdue = earliestMs < nowMs - config.maxCompactionLagMs();
        return new DirtyRange(firstDirty, end, cleanBytes, dirtyBytes, isOverdue);
    }

    private static boolean isTooYoung(SegmentSource segment, LogConfig config, long nowMs) {
        return config.minCompactionLagMs() > 0 && segment.maxTimestamp() > nowMs - config.minCompactionLagMs();
    }

    /** Returns the uncompacted share of the bytes, from 0 to 1. */
    double ratio() {
        long bytes = cleanBytes + dirtyBytes;
        return bytes == 0 ? 0 : (double) dirtyBytes / bytes;
    }

    boolean isWorthCleaning(double minRatio) {
        return dirtyBytes > 0 && (isOverdue || ratio() > minRatio);
    }
}
