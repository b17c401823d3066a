package io.tidemark.internal.support.waiting;

import io.tidemark.broker.time.Threads;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs a change of the cluster that could not be healed if the timeout of a test stopped it halfway. It runs in another
 * thread, because an interrupt also closes the files that its thread uses. The caller waits, and keeps its interrupt.
 */
public final class Uninterrupted {
    private Uninterrupted() {}

    /** @param change has time limits of its own, and needs no lock that the caller holds */
    public static void run(Runnable change) {
        AtomicReference<Throwable> failure = new AtomicReference<>();
        Thread thread = new Thread(change, "tidemark-change");
        thread.setUncaughtExceptionHandler((ended, cause) -> failure.set(cause));
        thread.start();
        Threads.joinUninterruptibly(thread);
        Throwable cause = failure.get();
        if (cause == null) {
            return;
        }
        // The line of the test is what its author looks for.
        cause.setStackTrace(Stream.concat(
                        Stream.of(cause.getStackTrace()),
                        Stream.of(Thread.currentThread().getStackTrace()))
                .toArray(StackTraceElement[]::new));
        if (cause instanceof Error error) {
            throw error;
        }
        throw cause instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(cause);
    }

    /** Runs a change like {@link #run}, and returns its result. */
    public static <T> T get(Supplier<T> change) {
        AtomicReference<T> result = new AtomicReference<>();
        run(() -> result.set(change.get()));
        return Objects.requireNonNull(result.get());
    }
}
