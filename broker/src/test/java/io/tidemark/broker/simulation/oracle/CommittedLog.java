package io.tidemark.broker.simulation.oracle;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The committed batches of a partition as its leaders wrote them, before compaction or DeleteRecords removed any. */
final class CommittedLog {
    static final int NONE = -1;

    private final List<Written> records = new ArrayList<>();
    private final Map<ByteBuf, List<Written>> byKey = new HashMap<>();
    private final Map<Long, List<Written>> open = new HashMap<>();

    /** A committed record. */
    static final class Written {
        final RecordBatch batch;
        final LogRecord record;
        final int offset;
        boolean isAborted;

        /** For a marker, the records of its transaction. */
        List<Written> transaction = List.of();

        private Written(RecordBatch batch, LogRecord record) {
            this.batch = batch;
            this.record = record;
            this.offset = (int) record.offset();
        }

        boolean isTombstone() {
            return record.value() == null;
        }

        @Override
        public String toString() {
            return (batch.isControl() ? "the marker" : isTombstone() ? "the tombstone" : "the record") + " at offset "
                    + offset;
        }
    }

    void add(RecordBatch batch, List<LogRecord> content) {
        for (LogRecord record : content) {
            Written written = new Written(batch, record);
            records.add(written);
            EndTransactionMarker marker = EndTransactionMarker.of(batch);
            if (marker != null) {
                written.transaction = Objects.requireNonNullElse(open.remove(batch.producerId()), List.of());
                written.transaction.forEach(one -> one.isAborted = !marker.commit());
                continue;
            }
            byKey.computeIfAbsent(record.key(), key -> new ArrayList<>()).add(written);
            if (batch.isTransactional()) {
                open.computeIfAbsent(batch.producerId(), id -> new ArrayList<>())
                        .add(written);
            }
        }
    }

    int endOffset() {
        return records.size();
    }

    Written at(long offset) {
        return records.get((int) offset);
    }

    int lastStableOffset() {
        return open.values().stream()
                .mapToInt(transaction -> transaction.get(0).offset)
                .min()
                .orElse(endOffset());
    }

    /** Returns the offset of the next record of the same key that is stable and not aborted, or {@link #NONE}. */
    int successor(Written written) {
        for (Written other : sameKey(written)) {
            if (other.offset > written.offset && !other.isAborted) {
                return other.offset < lastStableOffset() ? other.offset : NONE;
            }
        }
        return NONE;
    }

    /** Returns the records that a marker ends or a tombstone deletes. */
    List<Written> endedBy(Written written) {
        return written.batch.isControl()
                ? written.transaction
                : sameKey(written).stream()
                        .filter(other -> other.offset < written.offset && !other.isAborted && !other.isTombstone())
                        .toList();
    }

    private List<Written> sameKey(Written written) {
        return written.batch.isControl() ? List.of() : byKey.get(written.record.key());
    }
}
