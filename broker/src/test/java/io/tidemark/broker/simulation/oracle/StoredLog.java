package io.tidemark.broker.simulation.oracle;

import io.tidemark.broker.log.LogInsight;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The batches that one replica has on its disk from its log start offset on, as the oracle has last read them. */
final class StoredLog {
    final PartitionLog log;
    final NavigableMap<Long, RecordBatch> batches = new TreeMap<>();

    /** The offsets that have a record. */
    final BitSet offsets = new BitSet();

    long endOffset;
    private List<Object> segments = List.of();

    private final Function<RecordBatch, List<LogRecord>> decoder;

    StoredLog(PartitionLog log, Function<RecordBatch, List<LogRecord>> decoder) throws IOException {
        this.decoder = decoder;
        this.log = log;
        readOn();
    }

    /** Adds the batches that were appended. */
    void readOn() throws IOException {
        long next = Math.max(endOffset, log.localStartOffset());
        while (next < log.logEndOffset()) {
            for (RecordBatch batch : RecordBatches.of(log.reader()
                    .read(next++, Integer.MAX_VALUE, Long.MAX_VALUE, true)
                    .toByteBuf())) {
                batches.put(batch.baseOffset(), batch);
                if (isWhole(batch)) {
                    offsets.set((int) batch.baseOffset(), (int) batch.nextOffset());
                } else {
                    decoder.apply(batch).forEach(record -> offsets.set((int) record.offset()));
                }
                next = batch.nextOffset();
            }
        }
        endOffset = log.logEndOffset();
        segments = LogInsight.segments(log);
    }

    boolean isCurrent() {
        return endOffset == log.logEndOffset() && segments.equals(LogInsight.segments(log));
    }

    /** Returns whether compaction has left a batch as it was written. */
    static boolean isWhole(RecordBatch batch) {
        return batch.recordCount() == batch.lastOffsetDelta() + 1 && !batch.hasDeleteHorizon();
    }
}
