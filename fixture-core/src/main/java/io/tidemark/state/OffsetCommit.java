package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;

/**
 * An offset commit of a consumer group, as stored in {@code __consumer_offsets}. Immutable.
 *
 * <pre>{@code
 * assertThat(cluster.group("billing").commits())
 *         .allSatisfy(commit -> assertThat(commit.transactionOutcome()).isEqualTo(TransactionOutcome.COMMITTED));
 * }</pre>
 *
 * @param partition the partition that the offset belongs to, for example {@code orders-0}
 * @param offset the committed offset, which is that of the next record to read
 * @param timestampMs the time of the commit in milliseconds since 1970
 * @param where the partition of {@code __consumer_offsets} that contains the commit
 * @param logOffset the offset of the commit in that partition
 * @param producerId the id of the producer whose transaction contains the commit; -1 for none
 * @param producerEpoch the epoch of that producer; -1 for none
 * @param transactionOutcome the outcome of that transaction; {@code PLAIN} if the commit is not part of a transaction
 */
@ApiStatus.Stable
public record OffsetCommit(
        String partition,
        long offset,
        long timestampMs,
        String where,
        long logOffset,
        long producerId,
        short producerEpoch,
        TransactionOutcome transactionOutcome) {
    /** Returns true if the commit is in effect: it is not part of a transaction, or its transaction was committed. */
    public boolean isEffective() {
        return transactionOutcome == TransactionOutcome.PLAIN || transactionOutcome == TransactionOutcome.COMMITTED;
    }

    /** Returns for example {@code 17 of orders-0 at __consumer_offsets-3 offset 5, producer 2 epoch 0 COMMITTED}. */
    @Override
    public String toString() {
        return offset + " of " + partition + " at " + where + " offset " + logOffset
                + (transactionOutcome == TransactionOutcome.PLAIN
                        ? ", outside of any transaction"
                        : ", producer " + producerId + " epoch " + producerEpoch + " " + transactionOutcome);
    }
}
