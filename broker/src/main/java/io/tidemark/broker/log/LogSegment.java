package io.tidemark.broker.log;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.log.index.BatchHeaders;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One segment: a {@code .log} file, which contains only consecutive batches, and its indexes. A read looks up a
 * position in the offset index and scans from there; the scan is at most about {@code index.interval.bytes} long.
 *
 * <p>Crash policy: writes go to the page cache. After an unclean shutdown the file is scanned, truncated before the
 * first incomplete or damaged batch, and its indexes are rebuilt; see {@link SegmentRecovery}.
 */
final class LogSegment {
    private final Disk disk;
    private final long baseOffset;
    private final long createdMs;
    private final DiskFile file;
    private final SegmentIndexes indexes;
    private final RecentBatches recent = new RecentBatches();
    private Path path;
    private String suffix;
    private int size;
    private long nextOffset;
    private long rollTimestamp = RecordBatch.NO_TIMESTAMP;
    private boolean rollTimestampKnown;
    /** Whether the file may be longer than its content, because of {@code preallocate} or an early write. */
    private boolean isExtended;

    private @Nullable EarlyWrite earlyWrite;

    private @Nullable BatchHeaders producerBatches;
    private int truncations;
    private int leastTruncatedSize = Integer.MAX_VALUE;

    private LogSegment(Disk disk, Path directory, long baseOffset, String suffix, LogConfig config, long nowMs)
            throws IOException {
        this.disk = disk;
        this.suffix = suffix;
        this.baseOffset = baseOffset;
        this.createdMs = nowMs;
        this.path = LogFiles.of(directory, baseOffset, LogFiles.LOG + suffix);
        this.indexes = new SegmentIndexes(disk, directory, baseOffset, suffix, config);
        this.nextOffset = baseOffset;
        this.file = disk.open(path);
    }

    /** Creates an empty segment. */
    static LogSegment create(Disk disk, Path directory, long baseOffset, LogConfig config, long nowMs)
            throws IOException {
        LogSegment segment = create(disk, directory, baseOffset, "", config, nowMs);
        segment.extendForAppends(config);
        return segment;
    }

    /** Creates an empty segment with the {@code .cleaned} suffix, to be filled by compaction. */
    static LogSegment createCleaned(Disk disk, Path directory, long baseOffset, LogConfig config, long createdMs)
            throws IOException {
        LogSegment segment = create(disk, directory, baseOffset, LogFiles.CLEANED, config, createdMs);
        segment.resetIndexes();
        // The cleaner's thread must not map a file, because the loop may rename the folder at any time.
        segment.indexes.offsets().buildInMemory();
        segment.indexes.times().buildInMemory();
        // The transaction index stays empty: compaction removes the records of aborted transactions.
        segment.indexes.restartTransactions();
        return segment;
    }

    private static LogSegment create(
            Disk disk, Path directory, long baseOffset, String suffix, LogConfig config, long createdMs)
            throws IOException {
        LogSegment segment = new LogSegment(disk, directory, baseOffset, suffix, config, createdMs);
        if (segment.file.size() > 0) {
            segment.file.truncate(0);
            segment.indexes.restartTransactions();
        }
        return segment;
    }

    /** Extends the files to the sizes that they have while the segment is active. */
    void extendForAppends(LogConfig config) throws IOException {
        if (config.earlyIndexes()) {
            indexes.extend();
        }
        if (config.preallocate() && size == 0) {
            disk.extend(path, config.segmentBytes());
            isExtended = true;
        }
    }

    /** Opens an existing segment without reading its indexes or its last batches. */
    static LogSegment open(Disk disk, Path directory, long baseOffset, LogConfig config, long nowMs)
            throws IOException {
        LogSegment segment = new LogSegment(disk, directory, baseOffset, "", config, nowMs);
        long length = segment.file.size();
        if (length > Integer.MAX_VALUE) {
            segment.file.close();
            throw new IOException(
                    "Segment " + segment.path + " has " + length + " bytes; expected at most " + Integer.MAX_VALUE);
        }
        segment.size = (int) length;
        return segment;
    }

    long baseOffset() {
        return baseOffset;
    }

    int sizeInBytes() {
        return size;
    }

    /** Returns the offset after the last batch. */
    long nextOffset() {
        return nextOffset;
    }

    DiskFile file() {
        return file;
    }

    Path path() {
        return path;
    }

    DiskWait beforeLoad(int position, int bytes) {
        return disk.beforeLoad(path, position, bytes);
    }

    DiskWait beforeRead(int position, int bytes) {
        return disk.beforeRead(path, position, bytes);
    }

    SegmentIndexes indexes() {
        return indexes;
    }

    /** Returns the greatest timestamp in the segment, or -1. */
    long maxTimestamp() {
        return indexes.maxTimestamp();
    }

    long createdMs() {
        return createdMs;
    }

    /** Returns the timestamp from which retention computes the segment's age. */
    long ageTimestamp() {
        return maxTimestamp() >= 0 ? maxTimestamp() : createdMs;
    }

    /**
     * Returns whether the log should roll to a new segment before an append.
     *
     * @param appendBytes the size of the batches to append
     * @param appendMaxTimestamp their greatest timestamp
     * @param appendLastOffset their last offset
     */
    boolean shouldRoll(int appendBytes, long appendMaxTimestamp, long appendLastOffset, LogConfig config, long nowMs)
            throws IOException {
        if (appendLastOffset - baseOffset > Integer.MAX_VALUE) {
            return true;
        }
        return size > 0
                && (size > config.segmentBytes() - appendBytes
                        || waitedMs(appendMaxTimestamp, nowMs) > config.segmentMs() - config.segmentJitterMs(path)
                        || indexes.isFull());
    }

    /**
     * Returns the segment's age: the difference between the timestamps of its first batch and of the new one, or by the
     * clock if the first batch has no timestamp.
     */
    private long waitedMs(long appendMaxTimestamp, long nowMs) throws IOException {
        if (!rollTimestampKnown) {
            BatchScanner scanner = scan(0, RecordBatch.HEADER_BYTES);
            if (scanner.next()) {
                rollTimestamp = scanner.header().maxTimestamp();
                rollTimestampKnown = true;
            }
        }
        return rollTimestamp >= 0 ? appendMaxTimestamp - rollTimestamp : nowMs - createdMs;
    }

    /**
     * Appends batches at the end of the file.
     *
     * @param source a buffer in which the batches are contiguous
     */
    void append(ByteBuf source, int index, int length, List<RecordBatch> batches) throws IOException {
        int written = earlyWrite == null ? 0 : earlyWrite.writtenBytesOf(source);
        earlyWrite = null;
        int position = size;
        int at = position + written;
        for (ByteBuffer part : source.nioBuffers(index + written, length - written)) {
            int count = part.remaining();
            file.write(part, at);
            at += count;
        }
        for (RecordBatch batch : batches) {
            noteBatch(batch, position);
            recent.add(batch.baseOffset(), batch.lastOffset(), position);
            position += batch.sizeInBytes();
        }
        size = position;
    }

    /** Starts to write a batch that may be appended next. Replaces an earlier such write. */
    EarlyWrite writeEarly(ByteBuf batch, long offset, int leaderEpoch) {
        EarlyWrite write = new EarlyWrite(this, size, batch, offset, leaderEpoch);
        earlyWrite = write;
        isExtended = true;
        return write;
    }

    /** Returns whether an early write is still of use: the log has not changed since it began. */
    boolean expects(EarlyWrite write) {
        return earlyWrite == write;
    }

    /** Adds a batch of the log file to the indexes. Also used to rebuild them. */
    void noteBatch(RecordBatch batch, int position) throws IOException {
        if (!rollTimestampKnown) {
            rollTimestamp = batch.maxTimestamp();
            rollTimestampKnown = true;
        }
        indexes.add(batch, position);
        nextOffset = batch.nextOffset();
    }

    /** Keeps what a recovery has read for {@link #takeProducerBatches}. */
    void keepProducerBatches(@Nullable BatchHeaders batches) {
        producerBatches = batches;
    }

    /** Returns all batches with a producer id once after a recovery, or null if the file has to be read for them. */
    @Nullable
    BatchHeaders takeProducerBatches() {
        BatchHeaders batches = producerBatches;
        producerBatches = null;
        return batches;
    }

    /** Empties the indexes, before every batch is noted again. */
    void resetIndexes() throws IOException {
        indexes.reset();
        recent.clear();
        rollTimestampKnown = false;
        nextOffset = baseOffset;
    }

    /**
     * Loads the segment, trusting its indexes: only the batches after the last index entry are scanned.
     *
     * @return false if an index is invalid or the file does not end with a complete batch
     */
    boolean load() throws IOException {
        return indexes.load(size) && readTail();
    }

    /** Reads the last offset and the greatest timestamp from the indexes and the batches after their last entry. */
    private boolean readTail() throws IOException {
        BatchScanner scanner = scan(indexes.tailPosition(), SegmentSearch.CHUNK_BYTES);
        nextOffset = indexes.readTail(scanner);
        return scanner.defect() == null;
    }

    BatchScanner scan(int from, int chunkBytes) {
        return scan(from, size, chunkBytes);
    }

    BatchScanner scan(int from, int end, int chunkBytes) {
        return new BatchScanner(file, from, end, baseOffset, chunkBytes);
    }

    /**
     * Finds the first batch whose last offset is at or above an offset.
     *
     * @return null if the segment has none
     * @throws CorruptBatchException if the scan meets bytes that are not a batch
     */
    @Nullable
    BatchLocation locate(long offset) throws IOException {
        return recent.covers(offset) ? recent.locate(offset, size) : search().locate(offset);
    }

    /**
     * Finds a batch like {@link #locate}, and checks its header in the file if the batch was appended recently. A
     * damaged header then fails the fetch, as in Kafka, instead of reaching the consumer.
     *
     * @throws CorruptBatchException if the header differs from that of the appended batch
     */
    @Nullable
    BatchLocation locateForReader(long offset) throws IOException {
        BatchLocation found = locate(offset);
        if (found != null && recent.covers(offset)) {
            ByteBuffer bytes = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
            file.read(bytes, found.position());
            RecordBatch header = new RecordBatch(Unpooled.wrappedBuffer(bytes.array()), 0);
            if (header.sizeInBytes() != found.sizeInBytes() || header.lastOffset() < offset) {
                throw new CorruptBatchException("In " + path + " at byte " + found.position()
                        + ": the header of a batch was changed; expected " + found.sizeInBytes()
                        + " bytes and a last offset of at least " + offset + ", and found " + header);
            }
        }
        return found;
    }

    /** Returns a search over this segment that uses its indexes. */
    SegmentSearch search() {
        return new SegmentSearch(this);
    }

    /** Truncates the file before the first batch that reaches an offset. {@link #nextOffset} returns the new end. */
    void truncateTo(long offset) throws IOException {
        BatchLocation cut = locate(offset);
        if (cut == null) {
            return;
        }
        BatchScanner scanner = scan(cut.position(), RecordBatch.HEADER_BYTES);
        long end = scanner.next() ? Math.min(scanner.header().baseOffset(), offset) : offset;
        truncateFileTo(cut.position());
        indexes.truncateTo(end);
        readTail();
    }

    /** Truncates the file to a position. Slices that reach above it fail from now on. */
    void truncateFileTo(int position) throws IOException {
        file.truncate(position);
        size = position;
        earlyWrite = null;
        recent.clear();
        rollTimestampKnown &= position > 0;
        truncations++;
        leastTruncatedSize = Math.min(leastTruncatedSize, position);
    }

    int truncations() {
        return truncations;
    }

    /**
     * Returns whether the bytes up to {@code end} are unchanged since {@code truncations()} returned {@code
     * seenTruncations}.
     */
    boolean isUntouched(int end, int seenTruncations) {
        return truncations == seenTruncations || end <= leastTruncatedSize;
    }

    /** Completes the indexes and trims them to size: the segment is no longer active, or the log closes. */
    void seal() throws IOException {
        earlyWrite = null;
        indexes.complete();
        if (isExtended && file.size() > size) {
            file.truncate(size);
            isExtended = false;
        }
        indexes.trim();
    }

    /** Closes the files without flushing. */
    void release() throws IOException {
        earlyWrite = null;
        try {
            indexes.release();
        } finally {
            file.close();
        }
    }

    /** Returns the paths of all files that the segment can have. */
    List<Path> paths() {
        List<Path> paths = new ArrayList<>(List.of(path));
        paths.addAll(indexes.paths());
        return paths;
    }

    /** Returns the path of the producer snapshot at the segment's base offset. */
    Path producerSnapshot() {
        return LogFiles.of(path.resolveSibling(""), baseOffset, LogFiles.PRODUCER_SNAPSHOT);
    }

    boolean hasSuffix(String asked) {
        return suffix.equals(asked);
    }

    /** Renames the files, the log before its indexes. The segment stays usable. */
    void rename(String newSuffix) throws IOException {
        indexes.release();
        Path directory = path.resolveSibling("");
        List<Path> before = paths();
        suffix = newSuffix;
        moved(directory);
        List<Path> after = paths();
        for (int i = 0; i < before.size(); i++) {
            if (disk.exists(before.get(i))) {
                disk.rename(before.get(i), after.get(i));
            }
        }
    }

    /** Adopts the new path after the log's folder was renamed. */
    void moved(Path directory) {
        path = LogFiles.of(directory, baseOffset, LogFiles.LOG + suffix);
        indexes.moved(directory, suffix);
    }

    @Override
    public String toString() {
        return path + " (" + size + " bytes)";
    }

    /**
     * The location of a batch in the file.
     *
     * @param position the position of its first byte
     * @param sizeInBytes its size with the header
     */
    record BatchLocation(int position, int sizeInBytes) {}
}
