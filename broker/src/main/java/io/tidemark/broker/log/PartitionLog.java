package io.tidemark.broker.log;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.log.directory.PartitionMetadata;
import io.tidemark.broker.log.producer.ProducerState;
import io.tidemark.broker.record.AppendOrigin;
import io.tidemark.broker.record.AppendTerms;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.ProduceValidator;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordsRejectedException;
import io.tidemark.broker.record.TimestampType;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The log of one partition. Use it only on the node's loop, except where a method says otherwise. If a method throws an
 * {@link IOException}, the disk has failed and the log must be treated as offline.
 */
public final class PartitionLog {
    private final LogEnvironment environment;
    private final TopicPartition partition;
    private Uuid topicId;
    private final LeaderEpochs epochs;
    private final LogSegments segments;
    private final LogReader reader;
    private final LogProducers producers;
    private final LogCompaction compaction;
    private final LogDurability durability;
    private Path directory;
    private LogConfig config;
    private ProduceValidator validator;
    private long logStartOffset;
    private long logEndOffset;
    private Runnable onRemoval = () -> {};

    /** Takes over the open files and rebuilds the state of the producers from them. */
    PartitionLog(
            LogEnvironment environment, TopicPartition partition, Path directory, LogConfig config, LoadedLog files)
            throws IOException {
        this.environment = environment;
        this.partition = partition;
        this.directory = directory;
        this.config = config;
        this.validator = new ProduceValidator(partition, config.recordRules());
        this.topicId = files.topicId();
        this.epochs = files.epochs();
        this.segments = files.segments();
        this.reader = new LogReader(this, segments);
        this.producers = new LogProducers(partition, segments, files.snapshots());
        this.compaction = new LogCompaction(environment, this, segments, producers.states(), epochs);
        this.durability = new LogDurability(environment, partition, segments, files);
        this.logStartOffset = files.logStartOffset();
        this.logEndOffset = files.logEndOffset();
        epochs.writeDurably(config.tiered());
        producers.onOpened(logStartOffset, logEndOffset);
    }

    public TopicPartition topicPartition() {
        return partition;
    }

    /** Returns the id in {@code partition.metadata}, or {@link Uuid#ZERO} if there is none. */
    public Uuid topicId() {
        return topicId;
    }

    /** Writes the topic id of a log that has none, for example after a power loss took {@code partition.metadata}. */
    void adoptTopicId(Uuid id) throws IOException {
        createFiles();
        PartitionMetadata.force(environment.disk(), directory.resolve(LogFiles.PARTITION_METADATA), id);
        topicId = id;
    }

    /** Returns the partition's folder. The folder is renamed when the partition is deleted. */
    public Path directory() {
        return directory;
    }

    /** Returns false for a new log until {@link #createFiles}. */
    boolean hasFiles() {
        return segments.hasFiles();
    }

    /** Creates the folder and the files of a new log, unless it has them. Every method that needs them calls this. */
    void createFiles() throws IOException {
        if (!hasFiles()) {
            segments.createFirst(directory, topicId, config);
            epochs.storeIn(directory.resolve(LogFiles.LEADER_EPOCHS));
        }
    }

    public LogConfig config() {
        return config;
    }

    /** Sets what runs when the log start offset has risen, or compaction has removed records. */
    public void onRemoval(Runnable listener) {
        onRemoval = listener;
    }

    /** Applies new topic configs to all later operations. */
    public void reconfigure(LogConfig newConfig) {
        long startOffsetBefore = logStartOffset;
        logStartOffset = newConfig.tiered() ? logStartOffset : localStartOffset();
        if (logStartOffset > startOffsetBefore) {
            onRemoval.run();
        }
        epochs.writeDurably(newConfig.tiered());
        config = newConfig;
        validator = new ProduceValidator(partition, newConfig.recordRules());
    }

    /** Returns the first offset that can be read. */
    public long logStartOffset() {
        return logStartOffset;
    }

    /** Returns the first offset on this disk. The records from the log start offset to it are only in remote storage. */
    public long localStartOffset() {
        return config.tiered() ? Math.max(logStartOffset, segments.firstOffset()) : logStartOffset;
    }

    /** Returns the operations that tiered storage needs. */
    public LocalTier localTier() {
        return new LocalTier(this, epochs, durability, offset -> logEndOffset = offset);
    }

    /** Returns the offset that the next record will get. */
    public long logEndOffset() {
        return logEndOffset;
    }

    /** Returns the recovery point: all records below this offset are durable. */
    public long recoveryPoint() {
        return durability.recoveryPoint();
    }

    /** Returns the total size of all segments. */
    public long sizeInBytes() {
        return segments.sizeInBytes();
    }

    /** Returns the number of segments; 0 for a log without files. */
    public int segmentCount() {
        return segments.count();
    }

    LogSegments segments() {
        return segments;
    }

    /** Returns the part that reads records. */
    public LogReader reader() {
        return reader;
    }

    /** Returns the state of the idempotent and transactional producers. */
    public LogProducers producers() {
        return producers;
    }

    /** Returns the state of compaction. */
    public LogCompaction compaction() {
        return compaction;
    }

    /**
     * Validates batches, assigns offsets and the leader epoch, and appends them. The bytes of the buffer are changed in
     * place (offsets and epoch; with {@code LogAppendTime} also timestamps and checksum), its reader and writer index
     * are not. The batches are recompressed only if the topic's {@code compression.type} differs from the client's
     * compression.
     *
     * @param batches whole batches; a client sends exactly one
     * @param leaderEpoch the epoch in which this node leads; the caller has already assigned the epoch's start offset
     * @throws RecordsRejectedException if any batch is rejected; then none of them is appended
     */
    public AppendResult appendAsLeader(ByteBuf batches, int leaderEpoch, AppendTerms terms, long nowMs)
            throws IOException {
        List<RecordBatch> valid = validator.validate(batches, terms.origin(), nowMs);
        for (RecordBatch batch : valid) {
            ProducerState.Batch repeated = producers.check(batch, terms);
            if (repeated != null) {
                return AppendResult.ofDuplicate(repeated, logStartOffset);
            }
        }
        ByteBuf recompressed = terms.origin() == AppendOrigin.CLIENT ? validator.recompress(valid.getFirst()) : null;
        return recompressed == null
                ? appendStamped(batches, valid, leaderEpoch, nowMs)
                : appendStamped(recompressed, List.of(new RecordBatch(recompressed, 0)), leaderEpoch, nowMs);
    }

    /** Appends like the method above, without verifying that a transaction is open (see {@link AppendTerms#of}). */
    public AppendResult appendAsLeader(ByteBuf batches, int leaderEpoch, AppendOrigin origin, long nowMs)
            throws IOException {
        return appendAsLeader(batches, leaderEpoch, AppendTerms.of(origin), nowMs);
    }

    /**
     * Starts to write a large batch that {@link #appendAsLeader} will get, with the same buffer object. Returns null if
     * an append would reject the batch for its size, or change more of it than its offset and leader epoch.
     */
    public @Nullable EarlyWrite writeEarly(ByteBuf batch, int leaderEpoch, long nowMs) throws IOException {
        int bytes = batch.readableBytes();
        if (bytes > config.segmentBytes() || !validator.storesUnchanged(new RecordBatch(batch, batch.readerIndex()))) {
            return null;
        }
        createFiles();
        if (segments.active().sizeInBytes() > config.segmentBytes() - bytes) {
            roll(nowMs);
        }
        return segments.active().writeEarly(batch, logEndOffset, leaderEpoch);
    }

    private AppendResult appendStamped(ByteBuf batches, List<RecordBatch> valid, int leaderEpoch, long nowMs)
            throws IOException {
        long next = logEndOffset;
        int bytes = 0;
        for (RecordBatch batch : valid) {
            batch.stamp(next, leaderEpoch);
            next = batch.nextOffset();
            bytes += batch.sizeInBytes();
        }
        long appendTimeMs = config.timestampType() == TimestampType.LOG_APPEND_TIME ? nowMs : RecordBatch.NO_TIMESTAMP;
        return append(batches, bytes, valid, appendTimeMs, nowMs);
    }

    /**
     * Appends batches fetched from a leader; their offsets and epochs are kept. An incomplete batch at the end is
     * ignored, and so are batches with a leader epoch above {@code leaderEpoch}: they were written by a different
     * leader.
     *
     * @param leaderEpoch the epoch of the leader that the batches were fetched from
     * @throws CorruptBatchException if a batch is damaged or out of order; then none of them is appended
     */
    public AppendResult appendAsFollower(ByteBuf batches, int leaderEpoch, long nowMs) throws IOException {
        boolean isEmpty = segments.sizeInBytes() == 0 || logStartOffset == logEndOffset;
        ReplicatedBatches taken = ReplicatedBatches.take(partition, batches, leaderEpoch, logEndOffset, isEmpty);
        if (taken.startsBelow(logEndOffset)) {
            // The log is empty and the first batch begins below its start offset.
            if (segments.sizeInBytes() > 0) {
                // The deleted batches that are still in the files have diverged, and so have their producers.
                truncateFullyAndStartAt(logEndOffset);
            }
            compaction.end();
            segments.restartAt(directory, taken.batches().getFirst().baseOffset(), config, nowMs);
        }
        return append(batches, taken.sizeInBytes(), taken.batches(), RecordBatch.NO_TIMESTAMP, nowMs);
    }

    private AppendResult append(ByteBuf source, int bytes, List<RecordBatch> batches, long appendTimeMs, long nowMs)
            throws IOException {
        if (batches.isEmpty()) {
            return new AppendResult(
                    logEndOffset, logEndOffset - 1, appendTimeMs, logStartOffset, RecordBatch.NO_TIMESTAMP, 0, false);
        }
        createFiles();
        long firstOffset = batches.getFirst().baseOffset();
        long lastOffset = batches.getLast().lastOffset();
        long maxTimestamp = RecordBatch.NO_TIMESTAMP;
        for (RecordBatch batch : batches) {
            maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
            assignEpochStart(batch.partitionLeaderEpoch(), batch.baseOffset());
        }
        if (segments.active().shouldRoll(bytes, maxTimestamp, lastOffset, config, nowMs)) {
            rollAt(Math.max(firstOffset, logEndOffset), nowMs);
        }
        durability.forceTopicId(directory, topicId);
        durability.onAppended(nowMs);
        segments.active().append(source, source.readerIndex(), bytes, batches);
        logEndOffset = lastOffset + 1;
        for (RecordBatch batch : batches) {
            if (batch.hasProducerId()) {
                producers.onAppended(batch);
            }
        }
        if (logEndOffset - recoveryPoint() >= config.flushMessages()) {
            flush();
        }
        return new AppendResult(firstOffset, lastOffset, appendTimeMs, logStartOffset, maxTimestamp, bytes, false);
    }

    /** Returns the start offset of each leader epoch. */
    public Map<Integer, Long> epochStarts() {
        return epochs.entries();
    }

    /** Returns the latest leader epoch in the log. */
    public OptionalInt latestEpoch() {
        return epochs.latest();
    }

    /** Returns the leader epoch of the record at an offset. */
    public OptionalInt epochForOffset(long offset) {
        return epochs.epochFor(offset);
    }

    /**
     * Answers OffsetForLeaderEpoch: returns the greatest epoch that is at most the requested one, and its end offset
     * (KIP-279).
     */
    public EpochEndOffset endOffsetForEpoch(int leaderEpoch) {
        return epochs.endOffsetFor(leaderEpoch, logEndOffset);
    }

    /**
     * Records that a leader epoch starts at an offset, before anything is appended in it. Does nothing if the epoch is
     * already known. Entries that contradict the new one are removed.
     */
    public void assignEpochStart(int leaderEpoch, long startOffset) throws IOException {
        if (epochs.assign(leaderEpoch, startOffset)) {
            durability.onFolderChanged();
        }
    }

    /**
     * Truncates the log to an offset, or to the start of the batch that contains the offset. If the offset is below the
     * first segment, the log is emptied and restarts there.
     *
     * <p>A leader epoch that starts at the log end offset is removed in any case: this node led in it without writing a
     * record, and the next leader's history may differ.
     *
     * @return true if any record was removed
     */
    public boolean truncateTo(long offset) throws IOException {
        if (offset < 0) {
            throw new IllegalArgumentException("Log of " + partition + " cannot be truncated to offset " + offset);
        }
        if (offset >= logEndOffset) {
            epochs.truncateTo(logEndOffset);
            return false;
        }
        if (offset < segments.firstOffset()) {
            // A tiered log keeps its start offset, and is then rebuilt from remote storage.
            truncateFullyAndStartAt(config.tiered() ? Math.min(offset, logStartOffset) : offset);
            return true;
        }
        compaction.end();
        durability.onTruncated(offset);
        durability.onFolderChanged();
        logEndOffset = segments.truncateTo(offset, directory, config);
        compaction.onTruncated(logEndOffset);
        logStartOffset = Math.min(logStartOffset, logEndOffset);
        durability.onTruncated(logEndOffset);
        epochs.truncateTo(logEndOffset);
        producers.onTruncated(logStartOffset, logEndOffset);
        return true;
    }

    /** Deletes all records and restarts the log at an offset. */
    public void truncateFullyAndStartAt(long offset) throws IOException {
        createFiles();
        compaction.end();
        compaction.onTruncated(offset);
        durability.onTruncated(Math.min(offset, segments.firstOffset()));
        // Delete the snapshots before the segments: a snapshot left at the new start offset would be taken for valid.
        producers.clear();
        segments.restartAt(directory, offset, config, segments.active().createdMs());
        epochs.clear();
        logStartOffset = offset;
        logEndOffset = offset;
        durability.onFolderChanged();
    }

    /**
     * Raises the log start offset; segments below it become eligible for deletion. Does nothing if the new offset is
     * not higher.
     *
     * @return true if the log start offset changed
     * @throws OffsetOutOfRangeException if the offset is above the log end offset
     */
    public boolean incrementLogStartOffset(long newLogStartOffset) throws IOException {
        if (newLogStartOffset > logEndOffset) {
            throw new OffsetOutOfRangeException(partition, newLogStartOffset, logStartOffset, logEndOffset);
        }
        if (newLogStartOffset <= logStartOffset) {
            return false;
        }
        logStartOffset = newLogStartOffset;
        onRemoval.run();
        epochs.startAt(newLogStartOffset);
        return true;
    }

    /**
     * Returns the last stable offset, which bounds {@code read_committed} reads: the first offset of the earliest
     * transaction that is still open or whose marker is at or above the high watermark; if there is none, the high
     * watermark.
     */
    public long lastStableOffset(long highWatermark) {
        long stable = producers.states().lastStableOffset(highWatermark);
        // The transaction's first records may have been deleted since. Kafka then names the first batch that is left.
        return stable >= Math.min(logStartOffset, highWatermark) ? stable : Math.min(firstBatchOffset(), highWatermark);
    }

    /** Returns the base offset of the batch that contains the log start offset, or that offset if no such batch can be read. */
    private long firstBatchOffset() {
        Map.Entry<Long, LogSegment> segment = segments.byBaseOffset().floorEntry(logStartOffset);
        if (segment == null || logStartOffset == logEndOffset) {
            return logStartOffset;
        }
        try {
            BatchScanner scanner = segment.getValue().search().scanTowards(logStartOffset);
            while (scanner.next()) {
                if (scanner.header().lastOffset() >= logStartOffset) {
                    return Math.min(scanner.header().baseOffset(), logStartOffset);
                }
            }
            return logStartOffset;
        } catch (IOException e) {
            // The next read of these records reports the failure.
            return logStartOffset;
        }
    }

    /** Makes the whole log durable and moves the recovery point to the log end offset. Blocks. */
    public void flush() throws IOException {
        createFiles();
        if (!durability.isDurableUpTo(logEndOffset)) {
            flushed(durability.flushWork(directory, logEndOffset).call());
        }
    }

    /**
     * Returns the work of {@link #flush} as a task that can run beside the loop. The task makes everything durable that
     * has been appended so far and returns the end offset of that part; pass this offset to {@link #flushed} on the
     * loop.
     */
    public Callable<Long> flushWork() {
        return durability.flushWork(directory, logEndOffset);
    }

    /** Returns whether a record has been waiting to be flushed for {@code flush.ms} or longer. */
    public boolean isFlushDue(long nowMs) {
        return durability.waitedMs(logEndOffset, nowMs) >= config.flushMs();
    }

    /** Moves the recovery point to an offset that {@link #flushWork} returned, or lower after a truncation. */
    public void flushed(long offset) {
        durability.flushed(offset, logEndOffset);
    }

    /** Starts a new segment, unless the active one is empty. */
    public void roll(long nowMs) throws IOException {
        if (hasFiles() && segments.active().sizeInBytes() > 0) {
            rollAt(logEndOffset, nowMs);
        }
    }

    private void rollAt(long baseOffset, long nowMs) throws IOException {
        // Recovery cannot tell a gap that a power loss has left between two segments from one of compaction.
        boolean mayHaveGaps = config.compact() || compaction.cleanedTo() != LogCompaction.NEVER_CLEANED;
        if (mayHaveGaps) {
            segments.active().file().force(false);
        }
        if (segments.count() == 1 || mayHaveGaps) {
            durability.forceSegmentNames(directory);
        }
        durability.onSegmentNamesChanged();
        segments.roll(directory, baseOffset, config, nowMs);
        // Written even without producers: otherwise the next start would scan the log for them.
        producers.writeSnapshot(baseOffset);
    }

    /**
     * Deletes old segments according to {@code retention.ms}, {@code retention.bytes} and the log start offset, but
     * none that reaches above the high watermark. Raises the log start offset accordingly.
     *
     * @return the number of segments deleted; 0 while the log is being compacted
     */
    public int applyRetention(long highWatermark, long nowMs) throws IOException {
        if (compaction.isRunning()) {
            // The cleaner may be rewriting these segments. The next call deletes them.
            return 0;
        }
        Retention retention = new Retention(config, highWatermark, nowMs);
        int removed = 0;
        while (hasFiles() && retention.isOver(segments, logStartOffset, logEndOffset)) {
            if (segments.count() == 1) {
                rollAt(logEndOffset, nowMs);
            }
            durability.forceSegmentNames(directory);
            durability.onSegmentNamesChanged();
            segments.removeFirst(config.fileDeleteDelayMs());
            incrementLogStartOffset(Math.max(logStartOffset, segments.firstOffset()));
            removed++;
        }
        if (removed > 0) {
            producers.pruneSnapshots();
        }
        return removed;
    }

    /** Flushes the log, completes the indexes and closes all files. */
    void close() throws IOException {
        compaction.end();
        if (epochs.wasRewritten()) {
            durability.onFolderChanged();
        }
        flush();
        if (logEndOffset > 0) {
            producers.writeSnapshot(logEndOffset);
            producers.pruneSnapshots();
        }
        segments.active().seal();
        durability.forceIndexes(directory);
        release();
    }

    /** Closes all files without flushing. */
    void release() throws IOException {
        compaction.abandon();
        segments.release();
    }

    void onSegmentsReplaced(boolean hasRemovedRecords) throws IOException {
        if (hasRemovedRecords) {
            onRemoval.run();
        }
        durability.onFolderChanged();
        producers.pruneSnapshots();
    }

    /** Renames the folder. The log and its slices stay usable. */
    void moveTo(Path newDirectory) throws IOException {
        segments.releaseIndexes();
        environment.disk().rename(directory, newDirectory);
        compaction.end();
        directory = newDirectory;
        segments.moved(newDirectory);
        producers.moved(newDirectory);
        epochs.moved(newDirectory.resolve(LogFiles.LEADER_EPOCHS));
    }

    @Override
    public String toString() {
        return "PartitionLog[" + partition + ", " + logStartOffset + " to " + logEndOffset + ", in " + directory + "]";
    }
}
