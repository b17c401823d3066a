package io.tidemark.broker.log;

import io.tidemark.broker.log.producer.ActiveProducer;
import io.tidemark.broker.log.producer.CompletedTransaction;
import io.tidemark.broker.log.producer.ProducerRules;
import io.tidemark.broker.log.producer.ProducerState;
import io.tidemark.broker.log.producer.ProducerStates;
import io.tidemark.broker.log.producer.TransactionVerifications;
import io.tidemark.broker.record.AppendTerms;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordsRejectedException;
import io.tidemark.broker.record.VerificationGuard;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The idempotent and transactional producers of one log: their state, the snapshots that it is restored from, and the
 * transactions that are being verified. Use it only on the node's loop.
 */
public final class LogProducers {
    private final LogSegments segments;
    private final ProducerSnapshots snapshots;
    private final ProducerStates states;
    private final TransactionVerifications verifications = new TransactionVerifications();
    private final ProducerRules rules;
    private long expiredBeforeMs = Long.MIN_VALUE;

    LogProducers(TopicPartition partition, LogSegments segments, ProducerSnapshots snapshots) {
        this.segments = segments;
        this.snapshots = snapshots;
        this.states = new ProducerStates(partition);
        this.rules = new ProducerRules(partition, states, verifications);
    }

    ProducerSnapshots snapshots() {
        return snapshots;
    }

    ProducerStates states() {
        return states;
    }

    /** Returns the producers whose state the log keeps, ordered by producer id. */
    public List<ActiveProducer> active() {
        return states.active();
    }

    /** Returns true if the last batch of the earliest open transaction has an older timestamp. */
    public boolean hasLateTransaction(long olderThanMs) {
        return states.hasLateTransaction(olderThanMs);
    }

    /** See {@link ProducerStates#discountAge}. */
    public void discountAge(long producerId, long pushedMs, long nowMs) {
        states.discountAge(producerId, pushedMs, nowMs);
    }

    /**
     * Starts the verification of a transaction (KIP-890). The caller asks the transaction coordinator whether it knows
     * the transaction, then passes the returned guard to the append. Returns {@link VerificationGuard#NONE} if the
     * transaction is already open in this log, so that no request to the coordinator is needed.
     *
     * @param startsAtZero whether a producer without state here must start at sequence 0, as with transaction version 2
     * @throws RecordsRejectedException if the producer epoch is fenced
     */
    public VerificationGuard startVerification(
            long producerId, short producerEpoch, int baseSequence, boolean startsAtZero, long nowMs) {
        return rules.startVerification(producerId, producerEpoch, baseSequence, startsAtZero, nowMs);
    }

    /**
     * Removes the state of producers that have not written for longer than {@code expirationMs}, even if their records
     * are still in the log (KIP-360).
     *
     * @param expirationMs {@code producer.id.expiration.ms}
     */
    public void expire(long nowMs, long expirationMs) {
        expiredBeforeMs = nowMs - expirationMs;
        states.expire(expiredBeforeMs, Long.MAX_VALUE);
        verifications.expire(expiredBeforeMs);
    }

    /** Checks a batch that a leader is about to append; see {@link ProducerRules#check}. */
    ProducerState.@Nullable Batch check(RecordBatch batch, AppendTerms terms) {
        return rules.check(batch, terms);
    }

    /** Updates the state with a producer's batch that was appended to the active segment. */
    void onAppended(RecordBatch batch) throws IOException {
        CompletedTransaction completed = states.append(batch, EndTransactionMarker.of(batch));
        if (batch.isTransactional()) {
            verifications.onAppended(batch);
        }
        if (completed != null && completed.aborted()) {
            segments.active().indexes().addAborted(completed.toIndexEntry());
        }
    }

    /**
     * Rebuilds the state after the log was opened. As in Kafka, it has only what a snapshot at the log end offset tells, also
     * after a crash, and a log whose records are all deleted has no producers.
     */
    void onOpened(long logStartOffset, long logEndOffset) throws IOException {
        rebuild(logEndOffset);
        if (logStartOffset == logEndOffset) {
            states.clear();
        }
        writeSnapshotIfBehind(logEndOffset);
        pruneSnapshots();
        states.reduceToSnapshot();
    }

    /**
     * Rebuilds the state after a truncation. As in Kafka, only a snapshot above the log start offset tells of deleted
     * records, and it does not bring back expired producers.
     */
    void onTruncated(long logStartOffset, long logEndOffset) throws IOException {
        rebuild(logEndOffset);
        if (snapshots.newest() > logStartOffset) {
            states.expire(expiredBeforeMs, snapshots.newest());
        } else if (logStartOffset > 0 && segments.hasFiles()) {
            states.clear();
            snapshots.replay(states, segments.byBaseOffset(), logStartOffset);
        }
        writeSnapshotIfBehind(logEndOffset);
    }

    private void writeSnapshotIfBehind(long logEndOffset) throws IOException {
        if (!states.isEmpty() && snapshots.newest() < logEndOffset) {
            writeSnapshot(logEndOffset);
        }
    }

    /** Rebuilds the state from all segments and snapshots. */
    void rebuild(long logEndOffset) throws IOException {
        if (segments.hasFiles()) {
            snapshots.deleteAbove(logEndOffset);
            snapshots.rebuild(states, segments.byBaseOffset());
        }
    }

    /** Forgets all producers, because the log is about to be emptied. */
    void clear() throws IOException {
        snapshots.deleteAll();
        states.clear();
    }

    /** Writes a snapshot of the state at the log end offset. */
    void writeSnapshot(long logEndOffset) throws IOException {
        snapshots.write(logEndOffset, states);
    }

    /** Deletes the snapshots that no segment needs, after segments were removed. */
    void pruneSnapshots() throws IOException {
        snapshots.prune(segments.byBaseOffset());
    }

    /** Adopts the new path after the log's folder was renamed. */
    void moved(Path directory) {
        snapshots.moved(directory);
    }
}
