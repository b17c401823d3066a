package io.tidemark.chaos.strike;

import io.tidemark.waiting.Wait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Waits for conditions, and prints every ten seconds what a verdict is doing. */
public final class Waits implements AutoCloseable {
    private static final Duration PRINT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LEAST_PAUSE = Duration.ofMillis(5);

    private final Supplier<List<Integer>> joining;
    private final Runnable supervision;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile String doing = "starting the application and playing the script";
    private volatile int outstanding;

    /**
     * @param joining returns the instances that wait for a rebalance, which explains many long waits
     * @param supervision runs before each pause, and throws if waiting makes no sense any more
     */
    public Waits(Supplier<List<Integer>> joining, Runnable supervision) {
        // Not a log line: tests often have no logger, or one that shows only warnings.
        this(joining, supervision, PRINT_INTERVAL, line -> System.err.println(line));
    }

    Waits(Supplier<List<Integer>> joining, Runnable supervision, Duration interval, Consumer<String> progress) {
        this.joining = joining;
        this.supervision = supervision;
        Thread printer = new Thread(() -> print(interval, progress), "exactly-once-progress");
        printer.setDaemon(true);
        printer.start();
    }

    public static boolean hasPassed(Duration time, long sinceNanos) {
        return Duration.ofNanos(System.nanoTime() - sinceNanos).compareTo(time) >= 0;
    }

    public void doing(String text) {
        doing = text;
    }

    public void outstanding(int outputs) {
        outstanding = outputs;
    }

    /** Waits for a condition; returns false if it does not hold in time. */
    public boolean until(Duration most, BooleanSupplier condition) {
        try {
            return Wait.upTo(most, "the pipeline")
                    .backingOff(LEAST_PAUSE)
                    .failingOn(supervision)
                    .untilInterruptibly(condition);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the pipeline", e);
        }
    }

    /** Waits for a condition that has a time limit of its own. */
    public void until(BooleanSupplier condition) {
        until(Duration.ofNanos(Long.MAX_VALUE), condition);
    }

    static void pause(Duration time) {
        try {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the pipeline", e);
        }
    }

    private void print(Duration interval, Consumer<String> progress) {
        try {
            for (Duration passed = interval;
                    !closed.await(interval.toMillis(), TimeUnit.MILLISECONDS);
                    passed = passed.plus(interval)) {
                List<Integer> waiting = joining.get();
                progress.accept("ExactlyOnce after " + passed.toSeconds() + " s: " + doing
                        + (outstanding == 0 ? "" : "; " + outstanding + " outputs to come")
                        + (waiting.isEmpty()
                                ? ""
                                : "; the instances " + waiting + " wait for other members to rejoin"));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
