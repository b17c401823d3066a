package io.tidemark.chaos.internal.replay.loop;

import java.util.Map;

/** What the proxy shows of the application of one run, beyond its output, and the scheduled tasks that a replay may run early. */
public interface ApplicationView {
    /** What {@link #runTimer} has done. */
    enum TimerState {
        STARTED,
        /** A timer is running, or has yet to run. */
        PENDING,
        ALL_HAVE_RUN
    }

    /** Returns true if a consumer that still runs has asked for records in the last milliseconds. */
    boolean hasFetchedWithin(long timeMs);

    /** Returns false if all consumers are closed. */
    boolean hasConsumer();

    /** Returns true if a service has got a request in the last milliseconds while no scheduled task was running. */
    boolean hasQueriedBesideTimersWithin(long timeMs);

    /** Returns true if it has looked for rows of a table before its input, or in the last milliseconds. */
    boolean polls(String table, long withinMs);

    /** Returns a number that rises with each delivery of records. */
    long deliveries();

    /** Returns true if a record has been delivered more than once. */
    boolean hasGotInputTwice();

    /** Returns a number that rises with each request that may have changed something in a service. */
    long writes();

    /** Returns how often each statement that may write a table has taken effect. It may be asked after the run has ended. */
    Map<String, Long> writesTo(String table);

    /** Returns true if it keeps state that no outcome shows, as Kafka Streams does in a changelog topic. */
    boolean hasHiddenState();

    /** Returns true if it has a timer whose period is known to be longer. */
    boolean hasTimerBeyond(long periodMs);

    /** Counts the runs of the timers from now on. Those with a longer period keep their own time. */
    void countTimerRuns(long longestPeriodMs);

    /**
     * Starts the next timer that has had fewer runs, unless one is running.
     *
     * @param pauseMs the least time between two early runs of one timer
     */
    TimerState runTimer(int runs, long pauseMs);

    /** Returns for how long the test itself went on after it had begun to send this input. */
    long testDurationMs();

    int inputRecords();
}
