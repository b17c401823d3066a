package io.tidemark.broker.log.producer;

import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.Sequences;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The state of one idempotent producer in a log: its epoch, its last five batches, and its open transaction. */
public final class ProducerState {
    /** The number of batches that a producer may have in flight, and may therefore resend. */
    static final int REMEMBERED_BATCHES = 5;

    public static final long NO_OFFSET = -1;

    private final long producerId;
    private final Deque<Batch> batches = new ArrayDeque<>(REMEMBERED_BATCHES);
    private short epoch;
    private int coordinatorEpoch = -1;
    private long lastTimestamp;
    private long openTransactionOffset = NO_OFFSET;

    /** How much of the age of the last batch is time that a test had added before its append. Only its leader knows that. */
    private long addedAgeMs;

    /**
     * A batch that was appended.
     *
     * @param lastSequence the sequence number of its last record
     * @param lastOffset the offset of its last record
     * @param offsetDelta the number of its records less one
     * @param timestamp its greatest timestamp
     */
    public record Batch(int lastSequence, long lastOffset, int offsetDelta, long timestamp) {
        int baseSequence() {
            int base = lastSequence - offsetDelta;
            return base >= 0 ? base : base + Integer.MAX_VALUE + 1;
        }

        public long baseOffset() {
            return lastOffset - offsetDelta;
        }
    }

    ProducerState(long producerId, short epoch) {
        this.producerId = producerId;
        this.epoch = epoch;
    }

    /** Creates a state from a snapshot entry. */
    static ProducerState restored(
            long producerId,
            short epoch,
            @Nullable Batch last,
            long lastTimestamp,
            int coordinatorEpoch,
            long openTransactionOffset) {
        ProducerState state = new ProducerState(producerId, epoch);
        if (last != null) {
            state.batches.add(last);
        }
        state.lastTimestamp = lastTimestamp;
        state.coordinatorEpoch = coordinatorEpoch;
        state.openTransactionOffset = openTransactionOffset;
        return state;
    }

    public long producerId() {
        return producerId;
    }

    public short epoch() {
        return epoch;
    }

    public int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    long addedAgeMs() {
        return addedAgeMs;
    }

    void discountAge(long pushedMs, long nowMs) {
        addedAgeMs = Math.max(0, Math.min(pushedMs, nowMs - lastTimestamp));
    }

    long lastTimestamp() {
        return lastTimestamp;
    }

    /** Returns the first offset of the open transaction, or {@link #NO_OFFSET}. */
    public long openTransactionOffset() {
        return openTransactionOffset;
    }

    /** Adds later batches and markers from another state of the same producer. */
    void supplement(ProducerState other) {
        if (other.epoch < epoch) {
            return;
        }
        enter(other.epoch);
        Batch last = other.lastBatch();
        if (last != null && last.lastOffset() > lastOffset()) {
            remember(last);
        }
        coordinatorEpoch = Math.max(coordinatorEpoch, other.coordinatorEpoch);
        lastTimestamp = Math.max(lastTimestamp, other.lastTimestamp);
    }

    /** Returns whether the producer has a transaction open that it began in this epoch. */
    boolean hasOpenTransaction(short producerEpoch) {
        return openTransactionOffset != NO_OFFSET && producerEpoch == epoch;
    }

    @Nullable
    public Batch lastBatch() {
        return batches.peekLast();
    }

    public int lastSequence() {
        Batch last = batches.peekLast();
        return last == null ? RecordBatch.NO_SEQUENCE : last.lastSequence();
    }

    public long lastOffset() {
        Batch last = batches.peekLast();
        return last == null ? NO_OFFSET : last.lastOffset();
    }

    /**
     * Returns the remembered batch that has the same sequence numbers and epoch as the given one, or null. If a leader that did
     * not know the producer has appended it a second time, the older one counts, as in Kafka.
     */
    @Nullable
    Batch duplicateOf(RecordBatch batch) {
        if (batch.producerEpoch() != epoch) {
            return null;
        }
        for (Batch known : batches) {
            if (known.baseSequence() == batch.baseSequence() && known.lastSequence() == batch.lastSequence()) {
                return known;
            }
        }
        return null;
    }

    /** Returns whether the batch has the next expected sequence number; in a new epoch that is 0. */
    boolean isExpected(RecordBatch batch) {
        if (batch.producerEpoch() != epoch) {
            return batch.baseSequence() == 0;
        }
        return Sequences.follows(lastSequence(), batch.baseSequence());
    }

    void append(RecordBatch batch) {
        enter(batch.producerEpoch());
        remember(new Batch(batch.lastSequence(), batch.lastOffset(), batch.lastOffsetDelta(), batch.maxTimestamp()));
        lastTimestamp = batch.maxTimestamp();
        addedAgeMs = 0;
        if (batch.isTransactional() && openTransactionOffset == NO_OFFSET) {
            openTransactionOffset = batch.baseOffset();
        }
    }

    /** Keeps only the last batch, with the producer's last timestamp, since a snapshot stores no other. */
    void keepLastBatch() {
        Batch last = lastBatch();
        batches.clear();
        if (last != null) {
            batches.add(new Batch(last.lastSequence(), last.lastOffset(), last.offsetDelta(), lastTimestamp));
        }
    }

    private void remember(Batch batch) {
        if (batches.size() == REMEMBERED_BATCHES) {
            batches.removeFirst();
        }
        batches.add(batch);
    }

    void endTransaction(short producerEpoch, int markerCoordinatorEpoch, long timestamp) {
        enter(producerEpoch);
        coordinatorEpoch = markerCoordinatorEpoch;
        lastTimestamp = timestamp;
        openTransactionOffset = NO_OFFSET;
    }

    /** Changes the epoch if it is new. The batches of the old epoch are removed. */
    private void enter(short newEpoch) {
        if (newEpoch != epoch) {
            batches.clear();
            epoch = newEpoch;
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ProducerState state
                && producerId == state.producerId
                && epoch == state.epoch
                && openTransactionOffset == state.openTransactionOffset
                && coordinatorEpoch == state.coordinatorEpoch
                && java.util.List.copyOf(batches).equals(java.util.List.copyOf(state.batches));
    }

    @Override
    public int hashCode() {
        return Long.hashCode(producerId);
    }

    @Override
    public String toString() {
        return "ProducerState[id=" + producerId + ", epoch=" + epoch + ", batches=" + batches
                + ", openTransactionOffset=" + openTransactionOffset + "]";
    }
}
