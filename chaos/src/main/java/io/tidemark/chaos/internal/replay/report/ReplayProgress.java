package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.report.ConsoleLines;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Prints at a fixed interval which fault of a test is being tried, and how long the others will take. Thread-safe. */
public final class ReplayProgress implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final String WITHOUT_FAULT = "replaying without a fault";

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Consumer<String> console;
    private final Thread printer;
    private volatile String doing = WITHOUT_FAULT;

    /** The faults of the current burst that have begun. Only for the thread of the test. */
    private int begun;

    private long firstNanos;

    public ReplayProgress(String test, Consumer<String> console) {
        this(test, INTERVAL, console);
    }

    ReplayProgress(String test, Duration interval, Consumer<String> console) {
        this.console = console;
        print("", "Tidemark replays " + test);
        Runnable print = () -> repeat(interval, passed -> print("", test + ", " + passed.toSeconds() + " s: " + doing));
        printer = new Thread(null, print, "tidemark-replay-progress", 0, false);
        printer.setDaemon(true);
        printer.start();
    }

    /**
     * Notes that a fault begins. The estimate takes each further fault for as long as the mean of those so far.
     *
     * @param name has no secrets
     * @param due the faults of this burst that have not ended, with this one
     */
    public void onFault(String name, int due) {
        if (begun == 0) {
            firstNanos = SystemTime.nanos();
        }
        String estimate = begun == 0
                ? ""
                : ", about "
                        + SystemTime.since(firstNanos)
                                .multipliedBy(due)
                                .dividedBy(begun)
                                .toSeconds() + " s left";
        doing = "fault " + (begun + 1) + " of " + (begun + due) + estimate + ": " + name;
        begun++;
    }

    /** Prints a note about the replays at once. */
    public void note(String text) {
        print("  ", text);
    }

    private void print(String indentation, String text) {
        ConsoleLines.wrapped(indentation, ResultText.shown(text)).forEach(console);
    }

    /** Notes that a burst has had its faults. */
    public void onLastFault() {
        begun = 0;
        doing = WITHOUT_FAULT;
    }

    private void repeat(Duration interval, Consumer<Duration> print) {
        try {
            for (Duration passed = interval;
                    !closed.await(interval.toMillis(), TimeUnit.MILLISECONDS);
                    passed = passed.plus(interval)) {
                print.accept(passed);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a line that is being printed, so that none follows the result. */
    @Override
    public void close() {
        closed.countDown();
        try {
            printer.join(INTERVAL.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
