package io.tidemark.internal.observe.quiet;

import io.tidemark.internal.nodes.account.Delivery;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Input of a test that a consumer has fetched. Nothing shows that the consumer has come back for more.
 *
 * @param polledAfterNanos a value of {@link System#nanoTime} after which it has begun its last poll, if this JVM knows one
 */
public record HeldInput(Delivery delivery, Duration fetchMaxWait, OptionalLong polledAfterNanos) {
    /** Returns true if the consumer had the records at a moment, and is not known to have polled since. */
    public boolean isHeldSince(long nanos) {
        return delivery.when().nanos() - nanos < 0 && polledAfterNanos.stream().noneMatch(polled -> polled - nanos > 0);
    }

    public String text() {
        return "consumer " + delivery.clientId()
                + (delivery.groupId().isEmpty() ? "" : " of group " + delivery.groupId())
                + " has fetched " + delivery.partition() + " from offset " + delivery.fromOffset()
                + ", and has not polled again";
    }
}
