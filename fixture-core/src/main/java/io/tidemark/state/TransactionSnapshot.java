package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.support.text.RecordText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a transactional id at one moment, as reported by its coordinator. Immutable.
 *
 * <pre>{@code
 * TransactionSnapshot billing = cluster.transaction("billing").snapshot();
 * System.out.println(billing.state() + " in " + billing.partitions());
 * }</pre>
 *
 * @param transactionalId the transactional id
 * @param coordinator the id of the broker that coordinates the transactional id
 * @param state the state as Kafka names it: {@code Empty}, {@code Ongoing}, {@code PrepareCommit},
 *     {@code PrepareAbort}, {@code CompleteCommit} or {@code CompleteAbort}
 * @param producerId the current producer id
 * @param producerEpoch the current producer epoch; a producer with a lower epoch is fenced
 * @param timeout how long a transaction may stay open until the coordinator aborts it
 * @param startTime the time at which the open transaction began, by the cluster's clock; empty if none is open
 * @param partitions the partitions of the open transaction as in {@code orders-0}, sorted; while the transaction ends,
 *     only those whose marker is not written yet
 */
@ApiStatus.Stable
public record TransactionSnapshot(
        String transactionalId,
        int coordinator,
        String state,
        long producerId,
        int producerEpoch,
        Duration timeout,
        Optional<Instant> startTime,
        List<String> partitions) {
    /** The states in which the outcome is decided, but some markers may not be written yet. */
    private static final Set<String> PREPARED = Set.of("PrepareCommit", "PrepareAbort");

    public TransactionSnapshot {
        partitions = List.copyOf(partitions);
    }

    /**
     * Returns true if the outcome of the transaction is decided, but its markers are not yet written to all
     * {@link #partitions()}.
     */
    public boolean isPrepared() {
        return PREPARED.contains(state);
    }

    /**
     * Returns true if the transaction is open for longer than its timeout, so that the coordinator should have aborted
     * it.
     */
    public boolean isOverdue(Instant now) {
        return state.equals("Ongoing")
                && startTime.isPresent()
                && startTime.get().plus(timeout).isBefore(now);
    }

    /**
     * Returns true if the transaction holds back read_committed consumers and its producer can no longer end it: its
     * outcome is decided but markers are missing, or it is {@linkplain #isOverdue overdue}. A transaction that is
     * merely open is not hanging. One that is being committed counts as hanging for the short time until its markers
     * are written. The coordinator does not know of a marker that a truncation has removed; the assertions ask the partitions too.
     */
    public boolean isHanging(Instant now) {
        return (isPrepared() && !partitions.isEmpty()) || isOverdue(now);
    }

    /** Returns one line with all values. */
    @Override
    public String toString() {
        return "transactional id " + RecordText.line(transactionalId) + ": " + state + " on broker " + coordinator
                + ", producer id "
                + producerId + ", producer epoch " + producerEpoch + ", timeout " + timeout.toMillis() + " ms"
                + startTime.map(start -> ", open since " + start).orElse("") + ", partitions " + partitions;
    }
}
