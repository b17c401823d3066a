package io.tidemark.chaos.replay.loop;

import io.tidemark.chaos.replay.loop.ApplicationView.Copy;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/** What the earlier runs have shown of an application, and the waits that follow from it. */
final class LearnedWaits {
    /** The time in which a running application takes its next step. */
    static final long MOMENT_MS = 150;

    /** The wait for what a restart brings out, and for an application that is known to need one. */
    static final long RESTART_MS = 3_000;

    /** Longer than the default of {@code auto.commit.interval.ms}. */
    static final long COMMIT_MS = 6_000;

    /** The longest time without any request after which an application can still be at work, in parts of the patience. */
    private static final int IDLE_SHARE = 6;

    /** The longest wait for an application that keeps sending requests, or that has input left. */
    final long patienceMs;

    /** The backlog that stays without a fault, as that of a consumer which keeps its offsets in a database. */
    final Set<String> lastingBacklog = new HashSet<>();

    /** The kinds of faults after which the application has needed a restart. */
    final Set<String> stallingFaults = new HashSet<>();

    /** The copies that may still show that the application keeps a record which it seems to drop. */
    final Queue<Copy> otherCopies = new ArrayDeque<>(EnumSet.complementOf(EnumSet.of(Copy.EQUAL)));

    /** The numbers of the requests that an equal copy has caused in the last probe, by their kind. */
    Map<String, Long> requestsForCopy = Map.of();

    /** True if a consumer that has nothing to do lets seconds pass between its polls. */
    boolean sleepsBetweenPolls;

    /** True if the application has committed past a record that it had given up. */
    boolean hasDropped;

    /** True if the application has not finished its input in some run. */
    boolean hasBeenStuck;

    /** True if the application has a timer that is not run early. */
    boolean hasOtherTimer;

    /** True if the threads of the application show when it has finished its work. */
    boolean showsRest;

    /** The longest undisturbed run. */
    long durationMs;

    /** The longest time by which a write of an undisturbed run has followed the commit of its input. */
    long tailMs;

    /** Timers up to this period are run early. */
    long longestTimerMs;

    LearnedWaits(long patienceMs) {
        this.patienceMs = patienceMs;
        this.longestTimerMs = patienceMs;
    }

    /** Returns the silence after which an application has finished, if nothing is missing. */
    long quietMs() {
        return MOMENT_MS + tailMs;
    }

    /** Returns the time without a request after which an application is not expected to send another. */
    long idleMs() {
        return patienceMs / IDLE_SHARE + 2 * tailMs;
    }

    /** Returns how long an application may keep working after a fault or a restart. */
    long limitMs() {
        return (hasBeenStuck ? idleMs() : patienceMs) + 3 * durationMs;
    }

    /** Leaves the slow timers to their own time, and at the second call all. */
    void runFewerTimers() {
        longestTimerMs = longestTimerMs == patienceMs ? patienceMs / IDLE_SHARE : 0;
    }
}
