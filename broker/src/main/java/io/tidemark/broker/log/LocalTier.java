package io.tidemark.broker.log;

import io.tidemark.broker.log.index.AbortedTransaction;
import io.tidemark.broker.log.producer.ProducerStates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The local segments of a tiered log (KIP-405): hands them out for copies, deletes them, and restarts the log after its
 * remote segments. Use it only on the node's loop.
 *
 * <p>Crash policy: the leader epochs, and the producer snapshot at the first local segment, are all that is left here of
 * the remote segments. They are forced before the local log starts there.
 */
public final class LocalTier {
    private final PartitionLog log;
    private final LogSegments segments;
    private final LeaderEpochs epochs;
    private final LogDurability durability;
    private final LongConsumer setEndOffset;

    /**
     * A local segment.
     *
     * @param endOffset exclusive
     * @param timestampMs the timestamp from which its age is computed
     */
    public record Segment(long baseOffset, long endOffset, int sizeInBytes, long timestampMs, boolean isActive) {}

    /**
     * The files of a closed segment.
     *
     * @param transactionIndex null if no transaction is aborted in the segment
     * @param producerSnapshot the state of the producers at the segment's end
     */
    public record SegmentFiles(
            Path log,
            Path offsetIndex,
            Path timeIndex,
            @Nullable Path transactionIndex,
            Path producerSnapshot) {}

    LocalTier(PartitionLog log, LeaderEpochs epochs, LogDurability durability, LongConsumer setEndOffset) {
        this.log = log;
        this.segments = log.segments();
        this.epochs = epochs;
        this.durability = durability;
        this.setEndOffset = setEndOffset;
    }

    /** Returns all segments in order; there is at least one. A log without files returns the one that it will get. */
    public List<Segment> segments() {
        if (!segments.hasFiles()) {
            return List.of(new Segment(0, 0, 0, segments.createdMs(), true));
        }
        return segments.byBaseOffset().values().stream()
                .map(segment -> new Segment(
                        segment.baseOffset(),
                        segments.endOf(segment, log.logEndOffset()),
                        segment.sizeInBytes(),
                        segment.ageTimestamp(),
                        segment == segments.active()))
                .toList();
    }

    /** Returns the files of a closed segment, which all exist. */
    public SegmentFiles files(Segment closed) throws IOException {
        forceProducersAt(closed.endOffset());
        long base = closed.baseOffset();
        boolean hasAborts = !segments.byBaseOffset()
                .floorEntry(base)
                .getValue()
                .indexes()
                .abortedTransactions()
                .isEmpty();
        Path folder = log.directory();
        return new SegmentFiles(
                LogFiles.of(folder, base, LogFiles.LOG),
                LogFiles.of(folder, base, LogFiles.OFFSET_INDEX),
                LogFiles.of(folder, base, LogFiles.TIME_INDEX),
                hasAborts ? LogFiles.of(folder, base, LogFiles.TRANSACTION_INDEX) : null,
                LogFiles.of(folder, closed.endOffset(), LogFiles.PRODUCER_SNAPSHOT));
    }

    /** Returns the transactions with records in a range of offsets whose abort markers are in local segments. */
    public List<AbortedTransaction> abortedTransactions(long startOffset, long endOffset) {
        return segments.abortedTransactions(startOffset, endOffset);
    }

    /** Deletes the segments below the base offset of another one. The log start offset stays. */
    public void deleteBelow(long baseOffset) throws IOException {
        while (segments.firstOffset() < baseOffset && !log.compaction().isRunning()) {
            epochs.write();
            forceProducersAt(segments.endOf(segments.first(), log.logEndOffset()));
            durability.forceSegmentNames(log.directory());
            durability.onSegmentNamesChanged();
            segments.removeFirst(log.config().fileDeleteDelayMs());
            // A segment that a power loss brings back would need the snapshot that is pruned next.
            durability.forceSegmentNames(log.directory());
            log.producers().pruneSnapshots();
        }
    }

    /**
     * Empties the log, and continues it after records that are in remote storage. A crash in between leaves a log that is
     * empty at its start offset.
     *
     * @param epochStarts the start offset of each leader epoch, in order
     * @param producerSnapshot the state of the producers at {@code localStartOffset}
     */
    public void restartAt(
            long logStartOffset, long localStartOffset, Map<Integer, Long> epochStarts, byte[] producerSnapshot)
            throws IOException {
        log.truncateFullyAndStartAt(logStartOffset);
        epochStarts.forEach(epochs::note);
        epochs.truncateTo(localStartOffset);
        epochs.startAt(logStartOffset);
        epochs.writeIfChanged();
        log.producers().snapshots().writeDurably(localStartOffset, producerSnapshot);
        segments.restartAt(
                log.directory(),
                localStartOffset,
                log.config(),
                segments.active().createdMs());
        setEndOffset.accept(localStartOffset);
        log.producers().rebuild(localStartOffset);
    }

    /** Empties the log, and continues it at the first local segment of another log of the same partition. */
    public void restartLike(PartitionLog original) throws IOException {
        long start = original.segments().firstOffset();
        restartAt(
                original.logStartOffset(),
                start,
                original.epochStarts(),
                original.localTier().producersAt(start));
    }

    void forceProducersAt(long baseOffset) throws IOException {
        log.producers().snapshots().writeDurably(baseOffset, producersAt(baseOffset));
    }

    private byte[] producersAt(long baseOffset) throws IOException {
        return log.producers()
                .snapshots()
                .contentAt(baseOffset, new ProducerStates(log.topicPartition()), segments.byBaseOffset());
    }
}
