package io.tidemark.chaos.internal.replay;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.Producer;

/** Decides how long a delivery waits for a call of the test that has published its record, and may not have committed its rows yet. */
final class DeliveryHold {
    /** The time in which a sender gets its acknowledgement and commits its transaction. */
    private static final Duration SHORTEST = Duration.ofMillis(20);

    private static final Duration FOR_A_CALL = Duration.ofMillis(100);

    /** The first flush of JPA is slow. This is for all holds of a test together, since its own timeouts run meanwhile. */
    private static final Duration FOR_TRANSACTIONS = Duration.ofSeconds(2);

    private DeliveryHold() {}

    /**
     * @param classes those on the stack of the test's thread
     * @param spent the length of the test's earlier holds
     */
    static Duration limitFor(Thread.State state, List<String> classes, Duration spent) {
        // A thread that waits may need the broker, which stands still during the hold.
        boolean works = state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED;
        Duration left = FOR_TRANSACTIONS.minus(spent);
        if (works
                && left.compareTo(FOR_A_CALL) > 0
                && classes.stream().anyMatch(type -> type.startsWith("org.springframework.transaction."))) {
            return left;
        }
        return works || classes.stream().anyMatch(DeliveryHold::mayAwaitAcknowledgement) ? FOR_A_CALL : SHORTEST;
    }

    private static boolean mayAwaitAcknowledgement(String type) {
        return type.equals(CompletableFuture.class.getName()) || type.startsWith(Producer.class.getPackageName());
    }
}
