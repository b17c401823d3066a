package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import java.util.OptionalLong;

/**
 * The state of an idempotent or transactional producer in a partition at one moment. Immutable.
 *
 * <pre>{@code
 * for (ProducerState producer : cluster.partition("orders", 0).producers()) {
 *     System.out.println(producer.producerId() + " is at sequence " + producer.lastSequence());
 * }
 * }</pre>
 *
 * @param producerId the producer id
 * @param producerEpoch the producer epoch; a producer with a lower epoch is fenced
 * @param lastSequence the sequence number of the producer's last record; -1 if it has none in this epoch
 * @param lastTimestampMs the timestamp of the producer's last batch in milliseconds since 1970; -1 if there is none
 * @param coordinatorEpoch the epoch of the coordinator that wrote the producer's last transaction marker; -1 if there
 *     is none
 * @param transactionStartOffset the first offset of the open transaction; empty if no transaction is open
 */
@ApiStatus.Stable
public record ProducerState(
        long producerId,
        int producerEpoch,
        int lastSequence,
        long lastTimestampMs,
        int coordinatorEpoch,
        OptionalLong transactionStartOffset) {

    /** Returns for example {@code producer 7 epoch 0, last sequence 4, transaction open from 3}. */
    @Override
    public String toString() {
        return "producer " + producerId + " epoch " + producerEpoch + ", last sequence " + lastSequence
                + (transactionStartOffset.isPresent()
                        ? ", transaction open from " + transactionStartOffset.getAsLong()
                        : "");
    }
}
