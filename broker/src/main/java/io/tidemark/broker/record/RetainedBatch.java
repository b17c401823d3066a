package io.tidemark.broker.record;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds a batch with the records that compaction keeps. Base offset, last offset, leader epoch, producer id and
 * epoch, and base sequence do not change, so that the producer's state can still be restored from the batch. The
 * records keep their offsets and timestamps.
 */
public final class RetainedBatch {
    private RetainedBatch() {}

    /**
     * Builds the batch with some of its records and the same compression.
     *
     * @param records at least one record of this batch, in order
     * @param deleteHorizonMs the time after which its tombstones or its marker are deleted, -1 for none (KIP-534)
     * @throws CorruptBatchException if damage has given a record an offset outside of the batch
     */
    public static ByteBuf of(RecordBatch batch, List<LogRecord> records, long deleteHorizonMs) {
        RecordBatchBuilder builder = new RecordBatchBuilder()
                .baseOffset(batch.baseOffset())
                .lastOffsetDelta(batch.lastOffsetDelta())
                .leaderEpoch(batch.partitionLeaderEpoch())
                .compression(batch.compressionType())
                .producer(batch.producerId(), batch.producerEpoch(), batch.baseSequence());
        if (deleteHorizonMs != RecordBatch.NO_TIMESTAMP) {
            builder.deleteHorizon(deleteHorizonMs);
        }
        if (batch.isTransactional()) {
            builder.transactional();
        }
        if (batch.isControl()) {
            builder.control();
        }
        for (LogRecord record : records) {
            if (record.offset() < batch.baseOffset() || record.offset() > batch.lastOffset()) {
                throw new CorruptBatchException("A record has offset " + record.offset() + "; expected "
                        + batch.baseOffset() + " to " + batch.lastOffset() + ", as its batch has");
            }
            builder.atOffsetDelta((int) (record.offset() - batch.baseOffset()))
                    .add(record.timestamp(), bytesOf(record.key()), bytesOf(record.value()), record.headers());
        }
        ByteBuf rebuilt = builder.build();
        if (batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
            new RecordBatch(rebuilt, 0).stampLogAppendTime(batch.maxTimestamp());
        }
        return rebuilt;
    }

    /** Builds the batch without records: only a header, which preserves the producer's state. */
    public static ByteBuf empty(RecordBatch batch) {
        ByteBuf header = Unpooled.buffer(RecordBatch.HEADER_BYTES);
        header.writeLong(batch.baseOffset());
        header.writeInt(RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD_BYTES);
        header.writeInt(batch.partitionLeaderEpoch());
        header.writeByte(RecordBatch.MAGIC);
        header.writeInt(0);
        header.writeShort(batch.attributes() & ~(RecordBatch.COMPRESSION_MASK | RecordBatch.DELETE_HORIZON_FLAG));
        header.writeInt(batch.lastOffsetDelta());
        header.writeLong(RecordBatch.NO_TIMESTAMP);
        header.writeLong(batch.maxTimestamp());
        header.writeLong(batch.producerId());
        header.writeShort(batch.producerEpoch());
        header.writeInt(batch.baseSequence());
        header.writeInt(0);
        header.setInt(RecordBatch.CRC, new RecordBatch(header, 0).computeCrc());
        return header;
    }

    private static byte @Nullable [] bytesOf(@Nullable ByteBuf buffer) {
        return buffer == null ? null : ByteBufUtil.getBytes(buffer);
    }
}
