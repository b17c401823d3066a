package io.tidemark.connect;

import io.tidemark.internal.support.waiting.Wait;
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

    /**
     * Polls like {@link #until}, and then up to three times as long while a process gets at least 1 % of a core. A start
     * takes several seconds of CPU time, which an overloaded machine spreads over minutes.
     */
    static <T> T whileComputing(Duration timeout, Supplier<Duration> cpuTime, Supplier<T> look, Predicate<T> isDone) {
        Duration slice = timeout.dividedBy(10);
        T last = until(timeout, look, isDone);
        boolean isComputing = true;
        for (int slices = 0; slices < 30 && isComputing && !isDone.test(last); slices++) {
            Duration before = cpuTime.get();
            last = until(slice, look, isDone);
            isComputing = cpuTime.get().minus(before).compareTo(slice.dividedBy(100)) >= 0;
        }
        return last;
    }
}
