package io.tidemark.broker.log;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.log.index.AbortedTransaction;
import io.tidemark.broker.log.index.OffsetIndex;
import io.tidemark.broker.log.index.TimeIndex;
import io.tidemark.broker.log.index.TimestampOffset;
import io.tidemark.broker.log.index.TransactionIndex;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The three indexes of one segment: offsets, timestamps and aborted transactions. The first two get an entry about
 * every {@code index.interval.bytes}.
 */
final class SegmentIndexes {
    private final Disk disk;
    private final long baseOffset;
    private final int intervalBytes;
    private final OffsetIndex offsets;
    private final TimeIndex times;
    private final TransactionIndex transactions;
    private int bytesSinceEntry;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private long offsetOfMaxTimestamp;
    private boolean needsTransactionRebuild;

    SegmentIndexes(Disk disk, Path directory, long baseOffset, String suffix, LogConfig config) {
        this.disk = disk;
        this.baseOffset = baseOffset;
        this.intervalBytes = config.indexIntervalBytes();
        int maxBytes = config.segmentIndexBytes();
        this.offsets = new OffsetIndex(
                disk, LogFiles.of(directory, baseOffset, LogFiles.OFFSET_INDEX + suffix), baseOffset, maxBytes);
        this.times = new TimeIndex(
                disk, LogFiles.of(directory, baseOffset, LogFiles.TIME_INDEX + suffix), baseOffset, maxBytes);
        this.transactions = new TransactionIndex(
                disk, LogFiles.of(directory, baseOffset, LogFiles.TRANSACTION_INDEX + suffix), baseOffset);
        this.offsetOfMaxTimestamp = baseOffset;
    }

    OffsetIndex offsets() {
        return offsets;
    }

    TimeIndex times() {
        return times;
    }

    int intervalBytes() {
        return intervalBytes;
    }

    /** Returns the size of the larger of the offset index and the time index. */
    int sizeInBytes() {
        return Math.max(offsets.sizeInBytes(), times.sizeInBytes());
    }

    boolean isFull() {
        return offsets.isFull() || times.isFull();
    }

    /** Returns the greatest timestamp in the segment, or -1. */
    long maxTimestamp() {
        return maxTimestamp;
    }

    /** Extends the files to the sizes that they have while the segment is active. */
    void extend() throws IOException {
        offsets.extend();
        times.extend();
    }

    /** Adds a batch at a position of the segment's file. */
    void add(RecordBatch batch, int position) throws IOException {
        noteTimestamp(batch);
        if (bytesSinceEntry > intervalBytes) {
            offsets.append(batch.lastOffset(), position);
            times.appendIfLater(maxTimestamp, offsetOfMaxTimestamp);
            bytesSinceEntry = 0;
        }
        bytesSinceEntry += batch.sizeInBytes();
    }

    private void noteTimestamp(RecordBatch batch) {
        // An empty batch left by compaction has a timestamp but no record to look up.
        if (batch.maxTimestamp() > maxTimestamp && batch.recordCount() > 0) {
            maxTimestamp = batch.maxTimestamp();
            offsetOfMaxTimestamp = batch.lastOffset();
        }
    }

    /**
     * Loads the indexes without a check of the batches that they cover. {@link #readTail} has to follow.
     *
     * @param segmentBytes the size of the segment's file
     * @return false if an index is invalid
     */
    boolean load(int segmentBytes) throws IOException {
        return offsets.load(segmentBytes) && times.load() && transactions.load();
    }

    /** Returns the position of the last index entry, from which {@link #readTail} needs the batches. */
    int tailPosition() throws IOException {
        TimestampOffset last = times.last();
        maxTimestamp = last.timestamp();
        offsetOfMaxTimestamp = last.offset();
        return Math.max(0, offsets.last().position());
    }

    /**
     * Reads the batches after the last index entry.
     *
     * @param tail a scan that begins at {@link #tailPosition}
     * @return the offset after the last batch
     */
    long readTail(BatchScanner tail) throws IOException {
        int from = tail.position();
        long nextOffset = baseOffset;
        while (tail.next()) {
            noteTimestamp(tail.header());
            nextOffset = tail.header().nextOffset();
        }
        bytesSinceEntry = tail.position() - from;
        return nextOffset;
    }

    /** Empties the indexes, before every batch is added again. */
    void reset() throws IOException {
        offsets.reset();
        times.reset();
        transactions.reset();
        needsTransactionRebuild = true;
        bytesSinceEntry = 0;
        maxTimestamp = RecordBatch.NO_TIMESTAMP;
        offsetOfMaxTimestamp = baseOffset;
    }

    void truncateTo(long endOffset) throws IOException {
        offsets.truncateTo(endOffset);
        times.truncateTo(endOffset);
        transactions.truncateTo(endOffset);
    }

    // ---- aborted transactions

    /** Returns the transactions whose abort marker is in this segment, in the order of the markers. */
    List<AbortedTransaction> abortedTransactions() {
        return transactions.entries();
    }

    /** Adds a transaction after its abort marker was appended. */
    void addAborted(AbortedTransaction transaction) throws IOException {
        transactions.append(transaction);
    }

    /**
     * Returns whether the transaction index was lost and must be rebuilt. The segment alone is not enough for that,
     * because a transaction may have begun in an earlier one; {@link ProducerSnapshots#rebuild} does it when it replays
     * the producers.
     */
    boolean needsTransactionRebuild() {
        return needsTransactionRebuild;
    }

    /** Empties the transaction index, which the caller then fills. */
    void restartTransactions() throws IOException {
        transactions.reset();
        needsTransactionRebuild = false;
    }

    // ---- files

    /** Adds the greatest timestamp to the time index. To be called after the last batch. */
    void complete() throws IOException {
        if (maxTimestamp >= 0) {
            times.appendIfLater(maxTimestamp, offsetOfMaxTimestamp);
        }
    }

    /** Trims the files to the size of their content. */
    void trim() throws IOException {
        offsets.trim();
        times.trim();
    }

    /** Makes the complete indexes durable. */
    void force() throws IOException {
        for (Path index : paths()) {
            if (index.equals(transactions.path()) && !disk.exists(index)) {
                continue;
            }
            try (DiskFile open = disk.open(index)) {
                open.force(true);
            }
        }
    }

    /** Closes and unmaps the files without flushing. A later access opens them again. */
    void release() throws IOException {
        offsets.release();
        times.release();
        transactions.release();
    }

    /** Returns the paths of all index files that the segment can have. */
    List<Path> paths() {
        return List.of(offsets.path(), times.path(), transactions.path());
    }

    /** Adopts the new paths after the files or their folder were renamed. */
    void moved(Path directory, String suffix) {
        offsets.moved(LogFiles.of(directory, baseOffset, LogFiles.OFFSET_INDEX + suffix));
        times.moved(LogFiles.of(directory, baseOffset, LogFiles.TIME_INDEX + suffix));
        transactions.moved(LogFiles.of(directory, baseOffset, LogFiles.TRANSACTION_INDEX + suffix));
    }
}
