package io.tidemark.chaos.internal.engine.injection;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The input and the output of a trial. The defaults are those of a repeated test, which writes its own input. */
public interface Workload {
    Duration LONGEST_LATENCY = Duration.ofSeconds(1);

    /** A fault that holds a request has to end before the client gives up on it, after 30 seconds. */
    Duration LONGEST_SLOWNESS = Duration.ofSeconds(12);

    /** Sends further records, which show where the application continues. */
    default void sendMore() {}

    /** Returns true if the trial has only one input, so that a fault cannot wait for the middle of a batch. */
    default boolean isSingle() {
        return false;
    }

    /** Returns true if the output for the input so far is known to be complete. */
    default boolean isAllOut() {
        return false;
    }

    /** Returns true if a repeated test has returned, so that a fault need not last longer. */
    default boolean hasEnded() {
        return false;
    }

    /** Returns how long the application takes for the records of a trial. */
    default Duration duration() {
        return Duration.ZERO;
    }

    /** Returns the same, up to a second. */
    default Duration latency() {
        return Collections.min(List.of(duration(), LONGEST_LATENCY));
    }

    /** Returns how long a slow application, or one on a busy machine, needs beyond {@link #latency}. */
    default Duration slowness() {
        return Collections.min(List.of(duration().minus(latency()), LONGEST_SLOWNESS));
    }

    /** Runs the application's timers early. Returns true when they have had the runs of an outage of this length. */
    default boolean runTimersFor(Duration outage) {
        return true;
    }

    /** Returns true if the fault has begun with a request of a timer that was run early. */
    default boolean hasFaultMetTimer() {
        return false;
    }

    /** Sends the last records again. */
    default void sendAgain() {}

    /** Sends records that no application can read, between readable ones. */
    default void sendUnreadable() {}

    /** Sends records without a value between the others. Returns false if the test cannot tell what they should change. */
    default boolean sendTombstones() {
        return false;
    }

    /** Sends records whose timestamps are this far apart. */
    default void sendWithTimestamps(long stepMs) {}

    /** Adds a partition to each input topic, and sends records to it. */
    default void sendToNewPartitions() {}

    /** Returns the topics to which the input is sent. */
    default Set<String> inputTopics() {
        return Set.of();
    }

    /** Returns the indexes of the partitions to which records of this trial have been sent. */
    default SortedSet<Integer> partitionsWithInput() {
        return new TreeSet<>();
    }

    /** Reports what a fault has left out. */
    default void notTried(String what, String why) {}

    /** Accepts that a record of this trial overtakes another, if it is repeated after that one. */
    default void allowReplayOrder() {}
}
