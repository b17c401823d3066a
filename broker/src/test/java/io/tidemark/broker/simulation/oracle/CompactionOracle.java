package io.tidemark.broker.simulation.oracle;

import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.log.SegmentSource;
import io.tidemark.broker.record.CompressionType;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.oracle.CommittedLog.Written;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares one broker's replica of a compacted partition with the {@link CommittedLog}, whenever it changes and after each
 * start.
 *
 * <ul>
 *   <li>INV-92: what is left of a batch has its offsets, producer, codec, keys, values and timestamps.
 *   <li>INV-93: a missing record is below the last stable offset. It is aborted, a tombstone or a marker, or a stable
 *       record of its key that is not aborted follows. No crash takes that one from the broker that has removed the first.
 *   <li>INV-94: a tombstone or a marker goes only after the records that it deletes or ends, and only after its delete
 *       horizon, which is {@code delete.retention.ms} after a compaction.
 *   <li>INV-95: the last batch of a producer stays, if only as a header.
 * </ul>
 *
 * <p>A follower that is away for longer than {@code delete.retention.ms} may miss a tombstone or a marker: Kafka's
 * {@code Cleaner.shouldRetainRecord} and {@code Cleaner.cleanInto} ask only the delete horizon, and no follower. That
 * counts as a loss. A replica that {@linkplain ClusterOracle#mayTakeMarkerForCommitted takes a marker for committed} compacts past the
 * last stable offset, as in Kafka, so what it lacks is not judged while a transaction is open.
 */
final class CompactionOracle {
    private final World world;
    private final SimulatedNode node;
    private final PartitionModel model;
    private final CommittedLog committed;

    /** The offsets that this broker has removed as superseded, each with that of its successor. */
    private final Map<Integer, Integer> successors = new TreeMap<>();

    private @Nullable StoredLog stored;

    /** The last time of the broker's clock at which it was not compacting this log. */
    private long idleMs;

    private boolean mayMistakeStableOffset;

    CompactionOracle(World world, SimulatedNode node, PartitionModel model) {
        this.world = world;
        this.node = node;
        this.model = model;
        this.committed = model.written;
    }

    void look(HostedPartition replica) throws IOException {
        PartitionLog log = replica.log();
        mayMistakeStableOffset = committed.lastStableOffset() < committed.endOffset()
                && model.seenOn(node.id()).producers.mayComeFromSnapshot(replica.highWatermark());
        StoredLog before = stored;
        if (before == null || before.log != log) {
            stored = new StoredLog(log, model::records);
            checkFrom(0);
            checkSuccessors();
            coverIf(
                    !model.compacted.isEmpty() && model.tainted.containsKey(node.id()),
                    Coverage.COMPACTED_LOG_LOST_POWER);
        } else if (log.logEndOffset() > before.endOffset) {
            long from = Math.max(before.endOffset, log.logStartOffset());
            before.readOn();
            coverIf(before.offsets.nextClearBit((int) from) < before.endOffset, Coverage.COMPACTED_LOG_COPIED);
            checkFrom(from);
            noteMisdated(log, from);
        } else if (!before.isCurrent()) {
            stored = new StoredLog(log, model::records);
            checkFrom(0);
            if (stored.endOffset == before.endOffset) {
                checkCompaction(before);
            } else {
                successors.clear();
                coverIf(!model.compacted.isEmpty(), Coverage.COMPACTED_LOG_TRUNCATED);
            }
        }
        if (!log.compaction().isRunning()) {
            idleMs = node.machine().clock().wallTimeMs();
        }
    }

    /** Returns the offsets from one on that have no batch. The header of a marker without its record counts as none. */
    BitSet withoutBatch(long from) {
        BitSet without = new BitSet();
        if (stored != null && from < stored.endOffset) {
            without.set((int) from, (int) stored.endOffset);
            for (RecordBatch batch : stored.batches.tailMap(from).values()) {
                if (!batch.isControl() || batch.recordCount() > 0) {
                    without.clear((int) batch.baseOffset(), (int) batch.nextOffset());
                }
            }
        }
        return without;
    }

    /** @param copiedFrom the offset from which the log was just appended to; 0 checks all of it */
    private void checkFrom(long copiedFrom) {
        stored.batches.tailMap(copiedFrom).values().forEach(this::checkBatch);
        int from = (int) Math.max(copiedFrom, stored.log.logStartOffset());
        for (int offset = stored.offsets.nextClearBit(from);
                offset < stored.endOffset && !model.isUnchecked();
                offset = stored.offsets.nextClearBit(offset + 1)) {
            checkMissing(offset, copiedFrom);
        }
    }

    private void noteMisdated(PartitionLog log, long copiedFrom) {
        for (int offset = stored.offsets.nextClearBit((int) copiedFrom);
                offset < Math.min(stored.endOffset, committed.endOffset());
                offset = stored.offsets.nextClearBit(offset + 1)) {
            if (log.epochForOffset(offset).orElse(-1)
                    < committed.at(offset).batch.partitionLeaderEpoch()) {
                model.misdated.set(offset);
            }
        }
    }

    private void checkBatch(RecordBatch batch) {
        if (StoredLog.isWhole(batch)) {
            return;
        }
        if (batch.nextOffset() > committed.endOffset()) {
            throw violation("INV-93", "has compacted " + batch + ", which is not committed");
        }
        RecordBatch original = committed.at(batch.baseOffset()).batch;
        boolean isSame = batch.isValid() && identity(batch).equals(identity(original));
        for (LogRecord record : model.records(batch)) {
            isSame &= batch.compressionType() == original.compressionType()
                    && content(record).equals(content(committed.at(record.offset()).record));
        }
        if (!isSame) {
            throw violation("INV-92", "has " + batch + ", which is no part of the committed " + original);
        }
        coverIf(batch.compressionType() != CompressionType.NONE, Coverage.COMPRESSED_BATCH_COMPACTED);
    }

    private static List<Object> identity(RecordBatch batch) {
        return List.of(
                batch.baseOffset(),
                batch.lastOffset(),
                batch.partitionLeaderEpoch(),
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.isTransactional(),
                batch.isControl());
    }

    private static List<Object> content(LogRecord record) {
        return Arrays.asList(
                record.key(),
                record.value(),
                record.timestamp(),
                record.headers().size());
    }

    private void checkMissing(int offset, long copiedFrom) {
        if (model.superseded.get(offset)) {
            return;
        }
        if (mayMistakeStableOffset && offset < committed.endOffset()) {
            model.compacted.set(offset);
            return;
        }
        if (offset >= committed.lastStableOffset()) {
            throw violation(
                    "INV-93",
                    "lacks offset " + offset + ", but the last stable offset is " + committed.lastStableOffset());
        }
        Written missing = committed.at(offset);
        model.compacted.set(offset);
        coverIf(model.name.topic().startsWith("__"), Coverage.COORDINATOR_LOG_COMPACTED);
        if (missing.isAborted || committed.successor(missing) != CommittedLog.NONE) {
            model.superseded.set(offset);
            world.trace()
                    .cover(missing.isAborted ? Coverage.ABORTED_RECORD_REMOVED : Coverage.SUPERSEDED_RECORD_REMOVED);
            return;
        }
        if (!missing.batch.isControl() && !missing.isTombstone()) {
            throw violation("INV-93", "lacks " + missing + ", which is the last of its key");
        }
        world.trace().cover(missing.isTombstone() ? Coverage.TOMBSTONE_REMOVED : Coverage.MARKER_REMOVED);
        for (Written ended : committed.endedBy(missing)) {
            // A replica that has deleted the record keeps no tombstone or marker for it (Kafka's Cleaner.doClean reads
            // only the segments that are left).
            boolean isLeft = stored.offsets.get(ended.offset) && !model.isDeleted(ended.offset);
            if (ended.offset < copiedFrom && (isLeft || missing.batch.isControl())) {
                world.trace().note(world.nowUs(), node.id(), "MISSES " + missing + " of " + model.name, 0, 0);
                model.isForked = true;
                return;
            }
            if (isLeft) {
                throw violation("INV-94", "lacks " + missing + ", but still has " + ended);
            }
        }
    }

    /** Checks what the broker's own cleaner has changed. */
    private void checkCompaction(StoredLog before) {
        long startOffset = stored.log.logStartOffset();
        for (RecordBatch old : before.batches.tailMap(startOffset).values()) {
            RecordBatch now = stored.batches.get(old.baseOffset());
            if (now == null && isLastOfItsProducer(old)) {
                throw violation("INV-95", "has removed " + old + ", the last batch of its producer");
            }
            if (now != null
                    && now.hasDeleteHorizon()
                    && !old.hasDeleteHorizon()
                    && now.baseTimestamp() < idleMs + stored.log.config().deleteRetentionMs()) {
                throw violation("INV-94", "has given " + now + " a delete horizon before delete.retention.ms");
            }
            for (int offset = (int) old.baseOffset(); offset < old.nextOffset(); offset++) {
                if (before.offsets.get(offset) && !stored.offsets.get(offset)) {
                    checkRemoved(committed.at(offset), old);
                }
            }
        }
    }

    private boolean isLastOfItsProducer(RecordBatch batch) {
        return !batch.isControl()
                && batch.baseSequence() != RecordBatch.NO_SEQUENCE
                && stored.log.producers().active().stream()
                        .anyMatch(producer -> producer.producerId() == batch.producerId()
                                && producer.producerEpoch() == batch.producerEpoch()
                                && producer.lastSequence() == batch.lastSequence())
                && !isSequenceRepeatedAfter(batch);
    }

    /** Returns true if a later batch of the producer ends at the same sequence, as the commits of offsets in transactions do. */
    private boolean isSequenceRepeatedAfter(RecordBatch batch) {
        return stored.batches.tailMap(batch.nextOffset()).values().stream()
                .anyMatch(later -> !later.isControl()
                        && later.producerId() == batch.producerId()
                        && later.producerEpoch() == batch.producerEpoch()
                        && later.lastSequence() == batch.lastSequence());
    }

    private void checkRemoved(Written removed, RecordBatch old) {
        boolean hasExpired = old.hasDeleteHorizon()
                && old.baseTimestamp() <= node.machine().clock().wallTimeMs()
                && (removed.isTombstone() || old.isControl());
        if (removed.isAborted || hasExpired || mayMistakeStableOffset) {
            return;
        }
        int successor = committed.successor(removed);
        if (successor == CommittedLog.NONE) {
            throw violation("INV-94", "has removed " + removed + " before its delete horizon");
        }
        successors.put(removed.offset, successor);
    }

    private void checkSuccessors() {
        successors.forEach((offset, successor) -> {
            if (offset >= stored.log.logStartOffset()
                    && offset < stored.endOffset
                    && !stored.offsets.get(offset)
                    && successor >= stored.endOffset) {
                throw violation(
                        "INV-93", "has removed offset " + offset + ", and then lost its successor " + successor);
            }
        });
        successors.clear();
    }

    private void coverIf(boolean isSeen, Coverage what) {
        if (isSeen) {
            world.trace().cover(what);
        }
    }

    private InvariantViolation violation(String rule, String what) {
        return new InvariantViolation(
                "[" + rule + "] Broker " + node.id() + " " + what + ": " + stored.log + " with segments at "
                        + stored.log.compaction().segments().stream()
                                .map(SegmentSource::baseOffset)
                                .toList());
    }
}
