package io.tidemark.broker.coordinator.runtime;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.coordinator.CoordinatorLog;
import io.tidemark.broker.coordinator.CoordinatorLogException;
import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.coordinator.CoordinatorShard;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.protocol.CoordinatorRecordTypes;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.record.ControlRecordType;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;

/** Replays a whole partition into a new shard, in chunks so that the loop can run other tasks in between. */
final class ShardLoader {
    private static final NodeLog LOG = NodeLog.of(ShardLoader.class);

    private final TopicPartition partition;
    private final int leaderEpoch;
    private final CoordinatorShard shard;
    private final CoordinatorRecordTypes recordTypes;
    private final CoordinatorLog log;
    private final int bufferBytes;
    private long nextOffset;

    ShardLoader(
            TopicPartition partition,
            int leaderEpoch,
            CoordinatorShard shard,
            CoordinatorRecordTypes recordTypes,
            CoordinatorLog log,
            int bufferBytes)
            throws CoordinatorLogException {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.shard = shard;
        this.recordTypes = recordTypes;
        this.log = log;
        this.bufferBytes = bufferBytes;
        this.nextOffset = log.bounds(partition, leaderEpoch).logStartOffset();
    }

    /** Returns the offset after the last replayed batch. */
    long nextOffset() {
        return nextOffset;
    }

    /**
     * Replays the next chunk.
     *
     * @param next runs when the disk is ready for another chunk, unless the result is false
     * @return false if the end of the log was already reached
     * @throws CoordinatorLogException if the log cannot be read
     */
    boolean loadMore(Runnable next) throws CoordinatorLogException, IOException {
        if (nextOffset >= log.bounds(partition, leaderEpoch).logEndOffset()) {
            return false;
        }
        Records records = log.read(partition, leaderEpoch, nextOffset, bufferBytes);
        if (records.sizeInBytes() == 0) {
            return false;
        }
        for (RecordBatch batch : RecordBatches.of(records.toByteBuf())) {
            if (batch.isControl()) {
                endTransaction(batch);
            } else {
                replay(batch);
            }
            nextOffset = Math.max(nextOffset, batch.nextOffset());
        }
        shard.onCommitted(log.bounds(partition, leaderEpoch).highWatermark());
        log.afterRead(records, next);
        return true;
    }

    private void endTransaction(RecordBatch batch) {
        for (LogRecord marker : batch.records()) {
            ControlRecordType type = ControlRecordType.of(marker);
            if (marker.offset() >= nextOffset && type != null && type.endsTransaction()) {
                shard.endTransaction(marker.offset(), batch.producerId(), type == ControlRecordType.COMMIT);
            }
        }
    }

    private void replay(RecordBatch batch) {
        for (LogRecord record : batch.records()) {
            ByteBuf key = record.key();
            if (record.offset() < nextOffset || key == null) {
                continue;
            }
            CoordinatorRecord decoded;
            try {
                decoded = CoordinatorRecord.read(key, record.value(), recordTypes);
            } catch (InvalidMessageException | IndexOutOfBoundsException e) {
                // One corrupt record must not make the whole partition unavailable; Kafka skips it too.
                LOG.warn("Skipped an unreadable record of {} at offset {}", partition, record.offset(), e);
                continue;
            }
            if (decoded != null && batch.isTransactional()) {
                shard.replayInTransaction(record.offset(), batch.producerId(), decoded);
            } else if (decoded != null) {
                shard.replay(record.offset(), decoded);
            }
        }
    }
}
