package io.tidemark.internal.observe.quiet;

import io.tidemark.internal.nodes.account.Delivery;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Input of a test that a consumer has fetched. Nothing shows that the consumer has come back for more.
 *
 * @param polledAfterNanos a value of {@link System#nanoTime} after which it has been in a poll, if this JVM knows one
 * @param isAcquired true for a share consumer, whose requests show for certain that it holds the records
 */
public record HeldInput(Delivery delivery, Duration fetchMaxWait, OptionalLong polledAfterNanos, boolean isAcquired) {
    /** Returns true if the consumer had the records at a moment, and is not known to have polled since. */
    public boolean isHeldSince(long nanos) {
        return delivery.when().nanos() - nanos < 0 && polledAfterNanos.stream().noneMatch(polled -> polled - nanos > 0);
    }

    /**
     * Returns true if the consumer is in a poll of this JVM, as all others are. With paused partitions, a poll sends no fetch.
     * It takes the stacks of all threads.
     */
    public boolean isInLongPoll() {
        return !isAcquired && PollingThreads.areAllInPoll(polledAfterNanos.isEmpty() ? 1 : 0);
    }

    public String text() {
        return "consumer " + delivery.clientId()
                + (delivery.groupId().isEmpty() ? "" : " of group " + delivery.groupId())
                + " has fetched " + delivery.partition() + " from offset " + delivery.fromOffset()
                + (isAcquired || polledAfterNanos.isPresent()
                        ? ", and has not polled again"
                        : ", and has not fetched again. Its polls cannot be seen from this JVM, so it may hang or may have"
                                + " paused its partitions. For a paused consumer, use throughout(...) instead of eventually()");
    }
}
