package io.tidemark.internal.content.files;

import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.internal.content.records.HeapBudget;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A selection of the records of one log, without transaction markers. It reads nothing until it is asked for records or their
 * number, and then only the selected offsets. It keeps no record. Each method that narrows the selection returns a new scan.
 *
 * <pre>{@code
 * long lag = scan.from(committedOffset).without(TransactionOutcome.ABORTED).count();
 * }</pre>
 */
public final class RecordScan {
    public static final RecordScan EMPTY = of((fromOffset, take) -> {});

    private final BatchSource source;
    private final long fromOffset;
    private final long endOffset;
    private final Set<TransactionOutcome> leftOut;
    private final UnaryOperator<ReplicaRecord> decoder;
    private final @Nullable Predicate<ReplicaRecord> condition;

    /** Receives the number of selected records in a batch, which is at least 1. */
    public interface Counts {
        void add(RecordBatch batch, TransactionOutcome outcome, int count);
    }

    private RecordScan(
            BatchSource source,
            long fromOffset,
            long endOffset,
            Set<TransactionOutcome> leftOut,
            UnaryOperator<ReplicaRecord> decoder,
            @Nullable Predicate<ReplicaRecord> condition) {
        this.source = source;
        this.fromOffset = fromOffset;
        this.endOffset = endOffset;
        this.leftOut = leftOut;
        this.decoder = decoder;
        this.condition = condition;
    }

    /** Selects all records of a log. */
    public static RecordScan of(BatchSource source) {
        return new RecordScan(source, BatchSource.START, Long.MAX_VALUE, Set.of(), record -> record, null);
    }

    /** Leaves out the records below an offset. */
    public RecordScan from(long offset) {
        return new RecordScan(source, Math.max(fromOffset, offset), endOffset, leftOut, decoder, condition);
    }

    /** Leaves out the records from an offset on. Markers above it still decide the outcomes. */
    public RecordScan below(long offset) {
        return new RecordScan(source, fromOffset, Math.min(endOffset, offset), leftOut, decoder, condition);
    }

    /** Leaves out the records with an outcome. */
    public RecordScan without(TransactionOutcome outcome) {
        Set<TransactionOutcome> all = EnumSet.of(outcome);
        all.addAll(leftOut);
        return new RecordScan(source, fromOffset, endOffset, all, decoder, condition);
    }

    /** Leaves out the records that fail a test. The test gets each record without its value, which is copied only if it passes. */
    public RecordScan where(Predicate<ReplicaRecord> test) {
        return new RecordScan(
                source, fromOffset, endOffset, leftOut, decoder, condition == null ? test : condition.and(test));
    }

    /** Applies a function to each record before it is tested or passed on. */
    public RecordScan decodedBy(UnaryOperator<ReplicaRecord> function) {
        return new RecordScan(source, fromOffset, endOffset, leftOut, function, condition);
    }

    public void forEach(Consumer<ReplicaRecord> take) {
        forEachWhile(record -> {
            take.accept(record);
            return true;
        });
    }

    /** Passes on the records until {@code take} returns false. Returns true if it never did. */
    public boolean forEachWhile(Predicate<ReplicaRecord> take) {
        return forEachBatchWhile((batch, outcome) -> {
            if (!batch.isControl()) {
                ReplicaRecords copies = new ReplicaRecords(batch, outcome);
                for (LogRecord record : batch.records()) {
                    if (selects(record, copies) && !take.test(decoder.apply(copies.copy(record)))) {
                        return false;
                    }
                }
            }
            return true;
        });
    }

    /** Returns the records, which are added to a budget. */
    public List<ReplicaRecord> toList(HeapBudget budget) {
        List<ReplicaRecord> records = new ArrayList<>();
        forEach(record -> {
            budget.add(record);
            records.add(record);
        });
        return Collections.unmodifiableList(records);
    }

    /** Returns the number of records, as {@link #countByBatch} finds it. */
    public long count() {
        long[] sum = {0};
        countByBatch((batch, outcome, count) -> sum[0] += count);
        return sum[0];
    }

    /**
     * Counts the records. The header of a batch has their number, also after compaction. A batch is decoded only if a part of
     * it may be left out, or if it is damaged, so that the damage is reported.
     */
    public void countByBatch(Counts counts) {
        forEachBatch((batch, outcome) -> {
            int count = batch.isControl() ? 0 : countIn(batch, outcome);
            if (count > 0) {
                counts.add(batch, outcome, count);
            }
        });
    }

    private int countIn(RecordBatch batch, TransactionOutcome outcome) {
        if (condition == null
                && batch.baseOffset() >= fromOffset
                && batch.lastOffset() < endOffset
                && batch.isValid()) {
            return batch.recordCount();
        }
        ReplicaRecords copies = new ReplicaRecords(batch, outcome);
        int count = 0;
        for (LogRecord record : batch.records()) {
            count += selects(record, copies) ? 1 : 0;
        }
        return count;
    }

    private boolean selects(LogRecord record, ReplicaRecords copies) {
        return record.offset() >= fromOffset
                && record.offset() < endOffset
                && (condition == null || condition.test(decoder.apply(copies.withoutValue(record))));
    }

    /**
     * Passes on each batch that has selected offsets and a selected outcome, with that outcome. Transaction markers are among
     * them, as {@code PLAIN}.
     */
    public void forEachBatch(BiConsumer<RecordBatch, TransactionOutcome> take) {
        forEachBatchWhile((batch, outcome) -> {
            take.accept(batch, outcome);
            return true;
        });
    }

    /** Passes on the batches of {@link #forEachBatch} until {@code take} returns false. Returns true if it never did. */
    public boolean forEachBatchWhile(BiPredicate<RecordBatch, TransactionOutcome> take) {
        if (fromOffset >= endOffset) {
            return true;
        }
        TransactionOutcomes outcomes = new TransactionOutcomes(source, endOffset);
        boolean[] wantsMore = {true};
        source.read(fromOffset, batch -> {
            if (batch.baseOffset() < endOffset) {
                TransactionOutcome outcome = outcomes.of(batch);
                wantsMore[0] = leftOut.contains(outcome) || take.test(batch, outcome);
            }
            return wantsMore[0] && batch.nextOffset() < endOffset;
        });
        return wantsMore[0];
    }
}
