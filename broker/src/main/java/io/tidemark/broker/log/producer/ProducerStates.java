package io.tidemark.broker.log.producer;

import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of all idempotent producers of one log. Apart from expiration, it depends only on the initial snapshot and
 * the appended batches. It also tracks the transactions that are open or whose marker is not below the high watermark
 * yet.
 */
public final class ProducerStates {
    private static final NodeLog LOG = NodeLog.of(ProducerStates.class);

    private final TopicPartition partition;
    private final TreeMap<Long, ProducerState> states = new TreeMap<>();

    /** Open transactions: first offset to producer id. */
    private final TreeMap<Long, Long> open = new TreeMap<>();

    /** Transactions whose marker is not below the high watermark yet: first offset to the marker's offset. */
    private final TreeMap<Long, Long> uncommitted = new TreeMap<>();

    public ProducerStates(TopicPartition partition) {
        this.partition = partition;
    }

    public void clear() {
        states.clear();
        open.clear();
        uncommitted.clear();
    }

    /** Forgets what a snapshot lacks: all but the last batch of each producer, and which markers are not committed yet. */
    public void reduceToSnapshot() {
        states.values().forEach(ProducerState::keepLastBatch);
        uncommitted.clear();
    }

    /** Adds the producers of a snapshot. */
    public void restore(Collection<ProducerState> restored) {
        for (ProducerState state : restored) {
            states.put(state.producerId(), state);
            if (state.openTransactionOffset() != ProducerState.NO_OFFSET) {
                open.put(state.openTransactionOffset(), state.producerId());
            }
        }
    }

    /**
     * Adds producer state that compaction has removed from the log, after the log was replayed up to the snapshot's
     * offset. That includes the end of a transaction whose marker is gone.
     */
    public void supplement(Collection<ProducerState> snapshot) {
        for (ProducerState known : snapshot) {
            ProducerState replayed = states.get(known.producerId());
            if (replayed == null) {
                restore(List.of(known));
            } else if (replayed.openTransactionOffset() != ProducerState.NO_OFFSET
                    && replayed.openTransactionOffset() != known.openTransactionOffset()) {
                open.remove(replayed.openTransactionOffset());
                restore(List.of(known));
            } else {
                replayed.supplement(known);
            }
        }
    }

    @Nullable
    public ProducerState state(long producerId) {
        return states.get(producerId);
    }

    /** Returns all producers, ordered by producer id. */
    public List<ProducerState> all() {
        return new ArrayList<>(states.values());
    }

    /**
     * Updates the state with a batch that was appended by a leader, by a follower, or read during recovery.
     *
     * @param batch only its header is read
     * @param marker the content of the batch if it is a transaction marker, else null
     * @return the transaction that the marker completes, else null
     */
    @Nullable
    public CompletedTransaction append(RecordBatch batch, @Nullable EndTransactionMarker marker) {
        if (!batch.hasProducerId() || (batch.isControl() && marker == null)) {
            return null;
        }
        ProducerState state =
                states.computeIfAbsent(batch.producerId(), id -> new ProducerState(id, batch.producerEpoch()));
        if (batch.producerEpoch() < state.epoch()) {
            LOG.warn(
                    "Batch of producer id {} at offset {} of {} has epoch {}; expected at least {}",
                    batch.producerId(),
                    batch.baseOffset(),
                    partition,
                    batch.producerEpoch(),
                    state.epoch());
        }
        if (marker != null) {
            return endTransaction(state, batch, marker);
        }
        if (batch.baseSequence() == RecordBatch.NO_SEQUENCE && !batch.isTransactional()) {
            return null;
        }
        state.append(batch);
        if (batch.isTransactional()) {
            open.put(state.openTransactionOffset(), state.producerId());
        }
        return null;
    }

    private @Nullable CompletedTransaction endTransaction(
            ProducerState state, RecordBatch batch, EndTransactionMarker marker) {
        long first = state.openTransactionOffset();
        state.endTransaction(batch.producerEpoch(), marker.coordinatorEpoch(), batch.maxTimestamp());
        if (first == ProducerState.NO_OFFSET) {
            return null;
        }
        open.remove(first);
        uncommitted.put(first, batch.lastOffset());
        long stable = open.isEmpty() ? batch.nextOffset() : open.firstKey();
        return new CompletedTransaction(state.producerId(), first, batch.lastOffset(), !marker.commit(), stable);
    }

    /**
     * Returns the first offset of the earliest transaction that is open or whose marker is not below the high
     * watermark; if there is none, the high watermark.
     */
    public long lastStableOffset(long highWatermark) {
        uncommitted.values().removeIf(markerOffset -> markerOffset < highWatermark);
        long stable = highWatermark;
        if (!open.isEmpty()) {
            stable = Math.min(stable, open.firstKey());
        }
        if (!uncommitted.isEmpty()) {
            stable = Math.min(stable, uncommitted.firstKey());
        }
        return stable;
    }

    /**
     * Returns true if the producer of the earliest open transaction has written nothing since a time. As in Kafka, the
     * timestamps of its records count, and one that is not positive is never late (KIP-664).
     */
    public boolean hasLateTransaction(long olderThanMs) {
        ProducerState earliest =
                open.isEmpty() ? null : states.get(open.firstEntry().getValue());
        return earliest != null
                && earliest.lastTimestamp() > 0
                && earliest.lastTimestamp() + earliest.addedAgeMs() < olderThanMs;
    }

    /** Notes by how much a test had advanced the clock of the node, and not that of the producer, when its last batch came. */
    public void discountAge(long producerId, long pushedMs, long nowMs) {
        ProducerState state = states.get(producerId);
        if (state != null) {
            state.discountAge(pushedMs, nowMs);
        }
    }

    /** Removes producers whose last batch is older and below an offset, unless they have an open transaction. */
    public void expire(long olderThanMs, long belowOffset) {
        states.values()
                .removeIf(state -> state.lastTimestamp() < olderThanMs
                        && state.lastOffset() < belowOffset
                        && state.openTransactionOffset() == ProducerState.NO_OFFSET);
    }

    public boolean isEmpty() {
        return states.isEmpty();
    }

    /** Returns all producers as public values, ordered by producer id. */
    public List<ActiveProducer> active() {
        List<ActiveProducer> active = new ArrayList<>();
        for (ProducerState state : states.values()) {
            active.add(new ActiveProducer(
                    state.producerId(),
                    state.epoch(),
                    state.lastSequence(),
                    state.lastTimestamp(),
                    state.coordinatorEpoch(),
                    state.openTransactionOffset()));
        }
        return active;
    }
}
