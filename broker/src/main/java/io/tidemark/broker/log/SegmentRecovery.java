package io.tidemark.broker.log;

import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.index.BatchHeaders;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.TreeMap;

/**
 * Recovers a segment after an unclean shutdown. Reads all of it, truncates it before the first incomplete or damaged
 * batch, rebuilds its indexes, and restores the leader epochs of its batches.
 */
final class SegmentRecovery {
    private static final NodeLog LOG = NodeLog.of(SegmentRecovery.class);
    private static final int CHUNK_BYTES = 64 * 1024;

    /** From this size on, a direct buffer saves more by not copying than its allocation costs. */
    private static final int LARGE_SEGMENT_BYTES = 16 * 1024 * 1024;

    private static final int LARGE_CHUNK_BYTES = 256 * 1024;

    /** The headers that restore the producers may take a hundredth of their segment's size. */
    private static final int PRODUCERS_PART_OF_SEGMENT = 100;

    private SegmentRecovery() {}

    /** @return true if the segment was truncated, so that all later segments are invalid */
    static boolean recover(LogSegment segment, LeaderEpochs epochs) throws IOException {
        segment.resetIndexes();
        BatchHeaders producerBatches = new BatchHeaders(segment.sizeInBytes() / PRODUCERS_PART_OF_SEGMENT);
        BatchScanner scanner = segment.scan(0, CHUNK_BYTES);
        if (segment.sizeInBytes() >= LARGE_SEGMENT_BYTES) {
            scanner.readInto(ByteBuffer.allocateDirect(LARGE_CHUNK_BYTES));
        }
        while (scanner.next() && scanner.checkCrc()) {
            RecordBatch batch = scanner.header();
            segment.noteBatch(batch, scanner.position());
            epochs.noteFound(batch.partitionLeaderEpoch(), batch.baseOffset());
            if (batch.hasProducerId()) {
                producerBatches.add(batch, scanner.position());
            }
        }
        segment.keepProducerBatches(producerBatches.isComplete() ? producerBatches : null);
        if (scanner.defect() == null) {
            return false;
        }
        LOG.info("Truncating a damaged log at offset {}: {}", segment.nextOffset(), scanner.defect());
        segment.truncateFileTo(scanner.position());
        return true;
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
