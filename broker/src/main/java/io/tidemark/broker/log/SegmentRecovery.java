package io.tidemark.broker.log;

import io.tidemark.broker.disk.BackgroundRead;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.index.BatchHeaders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Recovers the segments of a log after an unclean shutdown. Reads all of a segment, truncates it before the first
 * incomplete or damaged batch, rebuilds its indexes, and restores the leader epochs of its batches.
 *
 * <p>Most of the time goes into reading and checksums. If the next segment is large, another thread does that for it
 * meanwhile, and keeps the headers. That thread changes no file and no state of the log.
 */
final class SegmentRecovery implements AutoCloseable {
    private static final NodeLog LOG = NodeLog.of(SegmentRecovery.class);
    private static final int CHUNK_BYTES = 64 * 1024;

    /** From this size on, a direct buffer and a thread save more than they cost. */
    private static final int LARGE_SEGMENT_BYTES = 16 * 1024 * 1024;

    private static final int LARGE_CHUNK_BYTES = 256 * 1024;

    /** The headers of 64,000 batches. The other thread stops there, and leaves the rest of the segment to the loop. */
    private static final int MAX_READ_AHEAD_BYTES = 4 * 1024 * 1024;

    /** The headers that restore the producers may take a hundredth of their segment's size. */
    private static final int PRODUCERS_PART_OF_SEGMENT = 100;

    private final Disk disk;
    private final LeaderEpochs epochs;
    private final Map<LogSegment, ReadAhead> readAheads = new LinkedHashMap<>();

    /**
     * @param scanner continues after the checked batches
     * @param checked the first batches of the segment, which are valid
     */
    private record ReadAhead(BackgroundRead read, BatchScanner scanner, BatchHeaders checked) {}

    SegmentRecovery(Disk disk, LeaderEpochs epochs) {
        this.disk = disk;
        this.epochs = epochs;
    }

    /** Starts to read a segment that will be recovered unless an earlier one is truncated. */
    void readAhead(LogSegment segment) {
        if (segment.sizeInBytes() < LARGE_SEGMENT_BYTES) {
            return;
        }
        BatchScanner scanner = scanAll(segment);
        BatchHeaders checked = new BatchHeaders(MAX_READ_AHEAD_BYTES);
        BackgroundRead read = disk.readInBackground(() -> {
            while (checked.hasRoom() && nextValid(scanner)) {
                checked.add(scanner.header(), scanner.position());
            }
        });
        if (read != null) {
            readAheads.put(segment, new ReadAhead(read, scanner, checked));
        }
    }

    /** @return true if the segment was truncated, so that all later segments are invalid */
    boolean recover(LogSegment segment) throws IOException {
        segment.resetIndexes();
        BatchHeaders producerBatches = new BatchHeaders(segment.sizeInBytes() / PRODUCERS_PART_OF_SEGMENT);
        BatchScanner scanner = visitValidBatches(segment, (batch, position) -> {
            segment.noteBatch(batch, position);
            epochs.noteFound(batch.partitionLeaderEpoch(), batch.baseOffset());
            if (batch.hasProducerId()) {
                producerBatches.add(batch, position);
            }
        });
        segment.keepProducerBatches(producerBatches.isComplete() ? producerBatches : null);
        if (scanner.defect() == null) {
            return false;
        }
        LOG.info("Truncating a damaged log at offset {}: {}", segment.nextOffset(), scanner.defect());
        segment.truncateFileTo(scanner.position());
        return true;
    }

    /** Returns the scanner, which stands at the segment's end or at its first defect. */
    private BatchScanner visitValidBatches(LogSegment segment, BatchHeaders.Visitor visitor) throws IOException {
        ReadAhead ahead = readAheads.remove(segment);
        if (ahead != null) {
            ahead.read().await();
            ahead.checked().forEach(visitor);
        }
        BatchScanner scanner = ahead == null ? scanAll(segment) : ahead.scanner();
        while (nextValid(scanner)) {
            visitor.visit(scanner.header(), scanner.position());
        }
        return scanner;
    }

    private static BatchScanner scanAll(LogSegment segment) {
        BatchScanner scanner = segment.scan(0, CHUNK_BYTES);
        if (segment.sizeInBytes() >= LARGE_SEGMENT_BYTES) {
            scanner.readInto(ByteBuffer.allocateDirect(LARGE_CHUNK_BYTES));
        }
        return scanner;
    }

    private static boolean nextValid(BatchScanner scanner) throws IOException {
        return scanner.defect() == null && scanner.next() && scanner.checkCrc();
    }

    /** Waits for the reads of segments that were not recovered. */
    @Override
    public void close() {
        readAheads.values().forEach(ahead -> ahead.read().discard());
    }

    /** Restores the leader epochs of a segment's batches; reads only the headers. */
    static void noteEpochs(LogSegment segment, LeaderEpochs epochs) throws IOException {
        BatchScanner scanner = segment.scan(0, CHUNK_BYTES);
        while (scanner.next()) {
            epochs.noteFound(
                    scanner.header().partitionLeaderEpoch(), scanner.header().baseOffset());
        }
    }

    /**
     * Restores the leader epochs of batches below all known entries. They are missing if a power loss has reverted an
     * increase of the log start offset.
     */
    static void noteEarlierEpochs(Collection<LogSegment> segments, LeaderEpochs epochs) throws IOException {
        long end = epochs.knownFrom();
        TreeMap<Integer, Long> earlier = new TreeMap<>();
        for (LogSegment segment : segments) {
            BatchScanner scanner = segment.scan(0, CHUNK_BYTES);
            while (segment.baseOffset() < end
                    && scanner.next()
                    && scanner.header().baseOffset() < end) {
                earlier.putIfAbsent(
                        scanner.header().partitionLeaderEpoch(),
                        scanner.header().baseOffset());
            }
        }
        earlier.descendingMap().forEach(epochs::noteEarlier);
    }
}
