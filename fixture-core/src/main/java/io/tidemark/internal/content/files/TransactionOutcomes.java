package io.tidemark.internal.content.files;

import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.state.TransactionOutcome;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds the outcomes of transactions for one pass over a log. A marker comes after its records, so this reads ahead in the
 * headers of the batches. Once it has met the end of the log it reads no more, so that all records of a transaction have one outcome.
 */
final class TransactionOutcomes {
    private final BatchSource source;
    private final long endOffset;
    /** By producer id: the outcome of its records from an offset on. Equal outcomes in a row have one entry. */
    private final Map<Long, NavigableMap<Long, TransactionOutcome>> outcomes = new HashMap<>();

    private long learnedEndOffset = BatchSource.START;
    private long learnedBytes;
    private boolean hasSeenMarker;
    private boolean isAtLogEnd;

    /** @param endOffset the offset at which the pass ends */
    TransactionOutcomes(BatchSource source, long endOffset) {
        this.source = source;
        this.endOffset = endOffset;
    }

    /** Returns the outcome of the records of the next batch. That of a transaction marker is {@code PLAIN}. */
    TransactionOutcome of(RecordBatch batch) {
        if (!batch.isTransactional() || batch.isControl()) {
            return TransactionOutcome.PLAIN;
        }
        TransactionOutcome known = known(batch);
        if (known != TransactionOutcome.OPEN || isAtLogEnd) {
            return known;
        }
        readAhead(batch);
        return known(batch);
    }

    private TransactionOutcome known(RecordBatch batch) {
        Map.Entry<Long, TransactionOutcome> known = outcomesOf(batch).floorEntry(batch.baseOffset());
        return known == null || batch.baseOffset() >= learnedEndOffset ? TransactionOutcome.OPEN : known.getValue();
    }

    /** Reads to the marker of a batch. Each call at least doubles what was read, so that a long log is opened only a few times. */
    private void readAhead(RecordBatch asked) {
        long enoughBytes = 2 * learnedBytes + SegmentFile.CHUNK_BYTES / 2;
        hasSeenMarker = false;
        isAtLogEnd = true;
        source.read(Math.max(learnedEndOffset, asked.baseOffset()), batch -> {
            hasSeenMarker |= learn(batch) && batch.producerId() == asked.producerId();
            boolean isLastOfPass = batch.baseOffset() < endOffset && batch.nextOffset() >= endOffset;
            isAtLogEnd = !(hasSeenMarker && (isLastOfPass || learnedBytes >= enoughBytes));
            return isAtLogEnd;
        });
    }

    /** Returns true if the batch ends a transaction. */
    private boolean learn(RecordBatch batch) {
        learnedEndOffset = batch.nextOffset();
        learnedBytes += batch.sizeInBytes();
        if (!batch.isTransactional()) {
            return false;
        }
        NavigableMap<Long, TransactionOutcome> ofProducer = outcomesOf(batch);
        EndTransactionMarker marker = EndTransactionMarker.of(batch);
        if (!batch.isControl()) {
            append(ofProducer, batch.baseOffset(), TransactionOutcome.OPEN);
        } else if (marker != null && endsWith(ofProducer, TransactionOutcome.OPEN)) {
            append(
                    ofProducer,
                    ofProducer.pollLastEntry().getKey(),
                    marker.commit() ? TransactionOutcome.COMMITTED : TransactionOutcome.ABORTED);
            return true;
        }
        return false;
    }

    private NavigableMap<Long, TransactionOutcome> outcomesOf(RecordBatch batch) {
        return outcomes.computeIfAbsent(batch.producerId(), id -> new TreeMap<>());
    }

    private static void append(NavigableMap<Long, TransactionOutcome> known, long offset, TransactionOutcome outcome) {
        if (!endsWith(known, outcome)) {
            known.put(offset, outcome);
        }
    }

    private static boolean endsWith(NavigableMap<Long, TransactionOutcome> known, TransactionOutcome outcome) {
        return !known.isEmpty() && known.lastEntry().getValue() == outcome;
    }
}
