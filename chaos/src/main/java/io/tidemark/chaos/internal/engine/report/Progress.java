package io.tidemark.chaos.internal.engine.report;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Prints every ten seconds what a verdict is doing. Thread-safe. */
public final class Progress implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(1);

    private final Supplier<List<Integer>> joining;
    private final Consumer<String> lines;
    private final Set<Guess> hinted = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile String doing = "starting the application";
    private volatile int outstanding;
    private volatile boolean isSparing;

    /** Why an output may be missing. None of these is certain before the wait has ended. */
    public enum Guess {
        REJECTED_INPUT,
        UNRECOGNIZED_OUTPUT,
        LOSS
    }

    /** @param joining returns the instances that wait for a rebalance, which explains many long waits */
    public Progress(Supplier<List<Integer>> joining, Consumer<String> console) {
        this(joining, INTERVAL, line -> console.accept(ConsoleLines.fitted(Redaction.inMessage(line))));
    }

    Progress(Supplier<List<Integer>> joining, Duration interval, Consumer<String> lines) {
        this.joining = joining;
        this.lines = lines;
        Thread printer = new Thread(() -> print(interval), "exactly-once-progress");
        printer.setDaemon(true);
        printer.start();
    }

    /** Lets the intervals grow with the time that has passed, so that a long run prints few lines. */
    public void beSparing() {
        isSparing = true;
    }

    /** Prints a result at once. */
    public void tell(String text) {
        lines.accept("ExactlyOnce: " + text.replaceAll("\\p{Cc}+", " "));
    }

    public void doing(String text) {
        doing = text;
    }

    /** Prints a line at once. */
    public void say(String line) {
        lines.accept(line);
    }

    public void outstanding(int outputs) {
        outstanding = outputs;
    }

    /** Prints a guess at once, unless one of its kind was printed before. */
    public void hint(Guess guess, Supplier<String> text) {
        if (hinted.add(guess)) {
            lines.accept("ExactlyOnce waits for missing output until its patience(...) ends. " + text.get());
        }
    }

    private void print(Duration interval) {
        Duration due = interval;
        try {
            for (Duration passed = interval;
                    !closed.await(interval.toMillis(), TimeUnit.MILLISECONDS);
                    passed = passed.plus(interval)) {
                if (isSparing && passed.compareTo(due) < 0) {
                    continue;
                }
                due = passed.plus(Collections.min(List.of(passed.dividedBy(2), LONGEST_INTERVAL)));
                List<Integer> waiting = joining.get();
                lines.accept("ExactlyOnce after " + passed.toSeconds() + " s: " + doing
                        + (outstanding == 0
                                ? ""
                                : "; " + outstanding + (outstanding == 1 ? " output to come" : " outputs to come"))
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
