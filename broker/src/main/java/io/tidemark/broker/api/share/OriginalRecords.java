package io.tidemark.broker.api.share;

import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.share.deadletter.DeadLetterQueues.RecordSource;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the records of a partition one by one, in the order of their offsets. Each batch is decompressed only once. */
final class OriginalRecords implements RecordSource {
    private final HostedPartition partition;
    private final Map<Long, LogRecord> ofBatch = new HashMap<>();
    private long nextBatchOffset;

    OriginalRecords(HostedPartition partition) {
        this.partition = partition;
    }

    @Override
    public @Nullable LogRecord read(long offset) throws IOException {
        if (offset >= nextBatchOffset && offset >= partition.log().localStartOffset()) {
            ofBatch.clear();
            try {
                readBatchAt(offset);
            } catch (CorruptBatchException e) {
                // A client can write such a batch: one that is too large to decompress, or has a wrong length inside.
                throw new IOException(e.getMessage(), e);
            }
        }
        return ofBatch.get(offset);
    }

    private void readBatchAt(long offset) throws IOException {
        for (RecordBatch batch : RecordBatches.of(partition
                .log()
                .reader()
                .read(offset, 1, partition.highWatermark(), true)
                .toByteBuf())) {
            nextBatchOffset = batch.nextOffset();
            batch.records().forEach(record -> ofBatch.put(record.offset(), record));
        }
    }
}
