package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;

/**
 * The outcome of the transaction that a record belongs to, according to the log that contains the record.
 *
 * <pre>{@code
 * assertThat(cluster.partition("orders", 0).recordsOn(1))
 *         .extracting(ReplicaRecord::transactionOutcome)
 *         .containsOnly(TransactionOutcome.COMMITTED);
 * }</pre>
 */
@ApiStatus.Stable
public enum TransactionOutcome {
    /** The record is not part of a transaction. */
    PLAIN,
    /** The transaction was committed: a commit marker of its producer follows. */
    COMMITTED,
    /** The transaction was aborted: an abort marker of its producer follows. */
    ABORTED,
    /** The transaction is open in this log: no marker of its producer follows. */
    OPEN
}
