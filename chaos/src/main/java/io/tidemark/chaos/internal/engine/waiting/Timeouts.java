package io.tidemark.chaos.internal.engine.waiting;

import java.time.Duration;

/**
 * The times of a wait for output.
 *
 * @param patience the longest time without progress, which the test sets
 * @param quiet the time without a change after which the output is examined
 * @param stalled the time without output after which the application gets more input
 */
public record Timeouts(Duration patience, Duration quiet, Duration stalled) {
    /** Longer than Kafka's clients wait for a response or for their own end by default, which is 30 seconds. */
    public static final Duration DEFAULT_PATIENCE = Duration.ofSeconds(60);

    /** The least time without output after which the application is taken to have nothing left to do. */
    public static final Duration QUIET = Duration.ofSeconds(1);

    /** A consumer that gets CPU time sends a request within this time: three default heartbeat intervals, and a margin. */
    public static final Duration RESPONSIVE = Duration.ofSeconds(10);

    /** A longer gap between two looks shows a breakpoint or a suspended machine. */
    static final Duration LONG_GAP = Duration.ofSeconds(1);

    /** A diagnosis takes stack traces, which stop the JVM. */
    static final Duration BETWEEN_DIAGNOSES = Duration.ofMillis(250);

    /** Two default heartbeat intervals. */
    private static final Duration CONSUMER_STALLED = Duration.ofSeconds(6);

    private static final Duration SOURCE_STALLED = Duration.ofSeconds(3);

    /**
     * Creates those of a verdict.
     *
     * @param latency how long the application takes for the records of a trial
     * @param hasSource true if the application reads no topic, and so waits for no rebalance
     */
    public Timeouts(Duration patience, Duration latency, boolean hasSource) {
        this(
                patience,
                QUIET.plus(latency.multipliedBy(2)),
                (hasSource ? SOURCE_STALLED : CONSUMER_STALLED).plus(latency));
    }
}
