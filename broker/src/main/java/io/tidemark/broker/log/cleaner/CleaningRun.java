package io.tidemark.broker.log.cleaner;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.log.LogCleaning;
import io.tidemark.broker.log.SegmentReplacement;
import io.tidemark.broker.log.SegmentSource;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compacts one log in small steps. Reads all headers to find the aborted transactions, then the keys of the dirty
 * range, and then rewrites everything up to the end of that range, one group of segments at a time.
 *
 * <pre>
 * TRANSACTIONS -> KEYS -> REWRITE -> (swap, on the loop) -> REWRITE ... -> DONE
 * </pre>
 *
 * <p>Runs beside the loop, one step at a time.
 */
final class CleaningRun {
    /** The work that follows a step. */
    enum Next {
        /** Call {@link #work} again. */
        PIECE,
        /** Swap in the completed replacement. */
        SWAP,
        /** Nothing: the run is complete. */
        NOTHING
    }

    private enum Stage {
        TRANSACTIONS,
        KEYS,
        REWRITE,
        DONE
    }

    private final LogCleaning cleaning;
    private final DirtyRange range;
    private final int pieceBytes;
    private final AbortedTransactions aborted = new AbortedTransactions();
    private final OffsetMap offsets;
    private final BatchCleaner cleaner;
    private final long keptOffset;
    private Stage stage = Stage.TRANSACTIONS;
    private Iterator<SegmentSource> segments;
    private Iterator<List<SegmentSource>> groups =
            List.<List<SegmentSource>>of().iterator();
    private SegmentSource.@Nullable Walk walk;
    private @Nullable SegmentReplacement replacement;
    private long bytes;

    CleaningRun(LogCleaning cleaning, DirtyRange range, CleanerSettings settings, long nowMs) {
        this.cleaning = cleaning;
        this.range = range;
        this.pieceBytes = Math.max(1, settings.pieceBytes());
        this.offsets = new OffsetMap(settings.keyBytes(), range.firstDirtyOffset());
        this.keptOffset = lastOffsetBelowAnEmptyEnd();
        this.cleaner = new BatchCleaner(
                offsets, aborted, this::mustStay, nowMs, cleaning.config().deleteRetentionMs());
        this.segments = cleaning.segments().iterator();
    }

    /**
     * Returns an offset to keep if the log ends with an empty segment, else -1. Without it the log could end with a
     * gap, and no reader would reach the log end offset.
     */
    private long lastOffsetBelowAnEmptyEnd() {
        SegmentSource active = cleaning.segments().get(cleaning.segments().size() - 1);
        return active.sizeInBytes() == 0 && active.baseOffset() == range.endOffset() ? range.endOffset() - 1 : -1;
    }

    private boolean mustStay(RecordBatch batch) {
        return cleaning.isLastOfItsProducer(batch) || batch.lastOffset() == keptOffset;
    }

    /** Returns the offset up to which the log is compacted after the run (exclusive). */
    long cleanedTo() {
        return offsets.endOffset();
    }

    /** Returns the bytes read and written since the last call. */
    long takeBytes() {
        long taken = bytes;
        bytes = 0;
        return taken;
    }

    /** Runs one step and returns what has to follow. */
    Next work() throws IOException {
        long until = bytes + pieceBytes;
        while (bytes < until) {
            switch (stage) {
                case TRANSACTIONS -> readTransactions();
                case KEYS -> readKeys();
                case REWRITE -> {
                    if (rewrite()) {
                        return Next.SWAP;
                    }
                }
                case DONE -> {
                    return Next.NOTHING;
                }
            }
        }
        return Next.PIECE;
    }

    /** Moves to the next batch of the current stage's segments; returns null at their end. */
    private SegmentSource.@Nullable Walk advance() throws IOException {
        while (true) {
            SegmentSource.Walk current = walk;
            if (current != null && current.next()) {
                return current;
            }
            if (!segments.hasNext()) {
                walk = null;
                return null;
            }
            walk = segments.next().walk();
        }
    }

    private void readTransactions() throws IOException {
        SegmentSource.Walk at = advance();
        if (at == null) {
            stage = Stage.KEYS;
            segments = cleaning.segments().stream()
                    .filter(segment ->
                            segment.endOffset() > range.firstDirtyOffset() && segment.endOffset() <= range.endOffset())
                    .iterator();
            return;
        }
        RecordBatch header = at.header();
        bytes += Math.min(header.sizeInBytes(), SegmentSource.CHUNK_BYTES);
        if (!header.hasProducerId()) {
            return;
        }
        if (header.isControl()) {
            aborted.onMarker(header, EndTransactionMarker.of(at.batch()));
        } else {
            aborted.onData(header);
        }
    }

    private void readKeys() throws IOException {
        SegmentSource.Walk at = advance();
        if (at == null || offsets.isFull()) {
            if (at == null) {
                offsets.reached(Math.max(offsets.endOffset(), range.endOffset()));
            }
            forceSegments();
            startRewrite();
            return;
        }
        RecordBatch header = at.header();
        if (header.lastOffset() < range.firstDirtyOffset()) {
            return;
        }
        bytes += header.sizeInBytes();
        if (!header.isControl() && !aborted.contains(header)) {
            for (LogRecord record : at.batch().records()) {
                ByteBuf key = record.key();
                if (key != null) {
                    offsets.put(key, record.offset());
                }
            }
        }
        offsets.reached(header.nextOffset());
    }

    /**
     * Forces the dirty segments before the records that they supersede are deleted. Otherwise a power loss could take
     * both.
     */
    private void forceSegments() throws IOException {
        for (SegmentSource segment : cleaning.segments()) {
            if (segment.endOffset() > range.firstDirtyOffset()) {
                segment.force();
            }
        }
        // The names of the files too: a segment created since the last flush may not have a durable one yet.
        cleaning.force();
    }

    private void startRewrite() {
        stage = Stage.REWRITE;
        walk = null;
        List<SegmentSource> known = cleaning.segments().stream()
                .filter(segment ->
                        segment.baseOffset() < offsets.endOffset() && segment.endOffset() <= range.endOffset())
                .toList();
        groups = SegmentGroups.of(known, cleaning.config()).iterator();
    }

    /** Returns true when a replacement is complete. */
    private boolean rewrite() throws IOException {
        SegmentReplacement current = replacement;
        if (current == null) {
            if (!groups.hasNext()) {
                stage = Stage.DONE;
                return false;
            }
            List<SegmentSource> group = groups.next();
            segments = group.iterator();
            current = cleaning.replace(group);
            replacement = current;
        }
        SegmentSource.Walk at = advance();
        if (at == null) {
            current.complete();
            replacement = null;
            return true;
        }
        bytes += at.header().sizeInBytes();
        RecordBatch batch = at.batch();
        ByteBuf kept = cleaner.clean(batch);
        int keptCount = kept == null ? 0 : new RecordBatch(kept, kept.readerIndex()).recordCount();
        if (keptCount < batch.recordCount() && !batch.isControl()) {
            current.onRecordLeftOut();
        }
        if (kept != null) {
            bytes += kept.readableBytes();
            current.append(kept);
        }
        return false;
    }
}
