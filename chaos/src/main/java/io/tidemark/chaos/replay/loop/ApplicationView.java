package io.tidemark.chaos.replay.loop;

import java.util.Map;
import java.util.Set;

/** What the loop can observe of the application of the open run, beyond its output. The defaults are those of one that shows nothing. */
public interface ApplicationView {
    ApplicationView NOTHING = new ApplicationView() {};

    /** An observation. One that is absent may be false or unknown. */
    enum Sign {
        /** All its threads wait for records or tasks. Only new input or one of its {@link #runTimer timers} can make it write. */
        RESTS,
        /** It has a timer that a replay cannot run early. */
        HAS_OTHER_TIMER,

        /** A consumer has been in one and the same wait for a while, such as a sleep or that for a lock. */
        IN_LONG_WAIT,
        COMMITS_BY_TIMER
    }

    /** How a further record differs from the uncommitted one that it is made from. */
    enum Copy {
        EQUAL,
        OTHER_KEY,
        OTHER_NUMBERS,
        OTHER_WORDS,
        OTHER_CODES
    }

    /** What {@link #runTimer} has done. */
    enum TimerState {
        STARTED,
        /** A timer is running, or has yet to run. */
        PENDING,
        ALL_HAVE_RUN
    }

    /** How the application looks for work in some tables. */
    enum Polling {
        /** It has sent no query at all. */
        NONE,
        ELSEWHERE,
        PLAIN,
        /** A query compares values or takes a lock, so it may find later what it does not find now. */
        CONDITIONAL
    }

    default boolean shows(Sign sign) {
        return false;
    }

    /** Returns true if a consumer that still runs has asked for records in the last milliseconds. */
    default boolean hasFetchedWithin(long timeMs) {
        return false;
    }

    /** Returns false if all consumers have ended. */
    default boolean hasConsumer() {
        return hasFetchedWithin(Integer.MAX_VALUE);
    }

    /** Returns true if a consumer sleeps outside of its poll, as in a back-off. */
    default boolean isConsumerPausing() {
        return false;
    }

    /** Returns a number that rises with each request that may have changed something in a service. */
    default long writes() {
        return 0;
    }

    /** Tells from the requests of the last milliseconds that have changed nothing. */
    default Polling pollingOf(Set<String> tables, long withinMs) {
        return Polling.NONE;
    }

    /** Returns true if it has a timer whose period is known to be longer. */
    default boolean hasTimerBeyond(long periodMs) {
        return false;
    }

    /** Counts the runs of the timers from now on. Those with a longer period keep their own time. */
    default void countTimerRuns(long longestPeriodMs) {}

    /**
     * Starts the next timer that has had fewer runs, unless one is running.
     *
     * @param pauseMs the least time between two early runs of one timer
     */
    default TimerState runTimer(int runs, long pauseMs) {
        return TimerState.ALL_HAVE_RUN;
    }

    /** Sends a copy of the records of each partition that is not committed. */
    default void sendUncommittedAgain(Copy copy) {}

    /** Returns true if the records that were sent again have what such a copy changes. It may be asked after the run has ended. */
    default boolean canVary(Copy copy) {
        return false;
    }

    /** Returns how many records each topic has got, and how often a service has answered each kind of request. */
    default Map<String, Long> requestCounts() {
        return Map.of();
    }

    /** Returns how much each of these kinds has carried, in a unit of its own. */
    default Map<String, Long> requestVolumes() {
        return Map.of();
    }

    /** Returns the kinds of requests that have changed nothing in the last milliseconds. */
    default Set<String> polls(long withinMs) {
        return Set.of();
    }

    /** Returns for how long the test itself went on after it had begun to send this input. */
    default long testDurationMs() {
        return 0;
    }

    default int inputRecords() {
        return 1;
    }
}
