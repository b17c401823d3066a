package io.tidemark.internal.observe.progress;

import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TransactionOutcome;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Tells the records of a log from the offsets that a read_committed consumer skips: markers and aborted records. */
final class LogRanges {
    /** The end of each range of skipped offsets, by its start. Ranges do not touch. */
    private final NavigableMap<Long, Long> skipped = new TreeMap<>();

    private long endOffset;
    private boolean hasGaps;

    /**
     * Reads the log of the leader from an offset on. All lower offsets count as records.
     *
     * @param skipsRemoved true if the offsets that compaction or deletion have removed count as skipped, false if as records
     */
    static LogRanges of(PartitionInspection log, PartitionState state, long fromOffset, boolean skipsRemoved) {
        LogRanges ranges = new LogRanges();
        ranges.endOffset = fromOffset;
        long highWatermark = log.highWatermark(state);
        log.on(state.leader().orElseThrow(), state).from(fromOffset).forEachBatch((batch, outcome) -> {
            ranges.removedUpTo(batch.baseOffset(), skipsRemoved);
            if (batch.isControl() || outcome == TransactionOutcome.ABORTED) {
                ranges.skip(batch.baseOffset(), batch.nextOffset());
            }
            ranges.endOffset = batch.nextOffset();
        });
        ranges.removedUpTo(highWatermark, skipsRemoved);
        return ranges;
    }

    private void removedUpTo(long offset, boolean isSkipped) {
        if (offset > endOffset) {
            hasGaps = true;
            if (isSkipped) {
                skip(endOffset, offset);
            }
        }
    }

    private void skip(long from, long to) {
        Map.Entry<Long, Long> last = skipped.lastEntry();
        skipped.put(last != null && last.getValue() == from ? last.getKey() : from, to);
    }

    /** Returns the first offset from the given one on that is not skipped. It may be beyond the end of the log. */
    long nextRecord(long offset) {
        Map.Entry<Long, Long> range = skipped.floorEntry(offset);
        return range == null ? offset : Math.max(offset, range.getValue());
    }

    boolean hasGaps() {
        return hasGaps;
    }
}
