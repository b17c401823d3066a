package io.tidemark.internal.content.files;

import io.tidemark.broker.record.RecordBatch;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The batches of one log, including transaction markers. Each call reads them again. */
public interface BatchSource {
    /** The offset from which all batches are read, also those with a damaged offset. */
    long START = Long.MIN_VALUE;

    /** Passes on the batches in order until {@code take} returns false. Leaves out those that end before {@code fromOffset}. */
    void read(long fromOffset, Predicate<RecordBatch> take);

    /** Returns the batches that begin below an offset. A pass ends with the batch that reaches it, and does not look for more. */
    default BatchSource below(long endOffset) {
        return (fromOffset, take) -> read(
                fromOffset,
                batch -> batch.baseOffset() < endOffset && take.test(batch) && batch.nextOffset() < endOffset);
    }

    /** Passes on all batches in order. */
    default void forEach(Consumer<RecordBatch> take) {
        read(START, batch -> {
            take.accept(batch);
            return true;
        });
    }
}
