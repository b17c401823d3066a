package io.tidemark.chaos.internal.engine.waiting;

/**
 * The records of one partition that a consumer has got, and that its group has not committed.
 *
 * @param firstOffset the offset of the first of them
 * @param isConsumerGone true if that consumer has ended or left its group, so that Kafka delivers them again in any case
 * @param retriedOffset the offset to which the consumer keeps seeking back; negative if it does not
 * @param isInRetryLoop true if a stack trace shows that it keeps trying records that it has in memory
 * @param isCirculating true if the application writes the partition itself, as it does a retry topic, and has committed there
 *     since its output has stopped
 */
public record Uncommitted(
        long firstOffset, boolean isConsumerGone, long retriedOffset, boolean isInRetryLoop, boolean isCirculating) {
    /** Returns true if the consumer may have dropped one of the records, and only not have committed past it yet. */
    public boolean mayBeDropped() {
        boolean retriesAll = retriedOffset >= 0 && retriedOffset <= firstOffset;
        return !isConsumerGone && !retriesAll && !isInRetryLoop && !isCirculating;
    }
}
