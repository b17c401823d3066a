package io.tidemark.connect;

import io.tidemark.waiting.Wait;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for workers, which report changes only when they are asked. */
final class Polling {
    /** The time limit of each operation. It is longer than the default session of a consumer, 45 seconds. */
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final long INTERVAL_MS = 25;

    private Polling() {}

    /** Reads a value at least once, until it is the final one or the time is up. Returns the last one. */
    static <T> T until(Duration timeout, Supplier<T> read, Predicate<T> isFinal) {
        return Wait.upTo(timeout, "Kafka Connect")
                .every(Duration.ofMillis(INTERVAL_MS))
                .until(read, isFinal);
    }
}
