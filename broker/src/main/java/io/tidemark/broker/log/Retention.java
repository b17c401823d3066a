package io.tidemark.broker.log;

/**
 * Decides whether a log's first segment is to be deleted.
 *
 * @param config the topic's configs
 * @param highWatermark a segment that reaches above it is never deleted
 * @param nowMs the current time
 */
record Retention(LogConfig config, long highWatermark, long nowMs) {
    boolean isOver(LogSegments segments, long logStartOffset, long logEndOffset) {
        LogSegment first = segments.first();
        long end = segments.endOf(first, logEndOffset);
        // A closed segment can be empty too, after compaction.
        boolean isNew = first == segments.active() && first.sizeInBytes() == 0;
        if (isNew || end > highWatermark) {
            return false;
        }
        boolean belowLogStart = end <= logStartOffset && segments.count() > 1;
        // The retention of a tiered log depends on its remote segments, so tiered storage applies it.
        return belowLogStart
                || (config.delete() && !config.tiered() && (isTooOld(first) || isTooMuch(segments, first)));
    }

    private boolean isTooOld(LogSegment segment) {
        return config.retentionMs() >= 0 && nowMs - segment.ageTimestamp() > config.retentionMs();
    }

    /** Returns whether at least {@code retention.bytes} remain without the segment. */
    private boolean isTooMuch(LogSegments segments, LogSegment segment) {
        return config.retentionBytes() >= 0
                && segments.sizeInBytes() - segment.sizeInBytes() >= config.retentionBytes();
    }
}
