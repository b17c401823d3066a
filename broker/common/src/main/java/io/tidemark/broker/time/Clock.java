package io.tidemark.broker.time;

/**
 * The time as one node sees it. A test can advance it. Monotonic time never runs backwards; wall time does when a test
 * resets it. Readable from any thread.
 */
public interface Clock {
    /** Milliseconds since 1970-01-01 UTC: for record timestamps and everything else that is stored or shown. */
    long wallTimeMs();

    /**
     * Milliseconds since a fixed moment, for timeouts and durations. A test advances it together with the wall time.
     */
    long monotonicMs();

    /** Returns how much of the wall time a test has added and not reset, in milliseconds. The clocks of clients lack it. */
    default long wallPushedMs() {
        return 0;
    }

    /** Returns how much of the monotonic time a test has added, in milliseconds. */
    default long pushedMs() {
        return 0;
    }

    /**
     * Milliseconds since a fixed moment without the time that a test has added. For timeouts on another process, which
     * had only this time to answer.
     */
    default long elapsedMs() {
        return monotonicMs() - pushedMs();
    }

    /** Nanoseconds since a fixed moment, to measure work that takes less than a millisecond. Not for timeouts. */
    default long stopwatchNs() {
        return elapsedMs() * 1_000_000;
    }

    /** Returns for how many milliseconds the whole JVM has stood still. Only the wall time contains them. */
    default long frozenMs() {
        return 0;
    }

    /** Adds a listener that runs after each advance by a test, on any thread, so that timers can be checked again. */
    default void addPushListener(Runnable listener) {}

    /** Removes a listener. */
    default void removePushListener(Runnable listener) {}
}
