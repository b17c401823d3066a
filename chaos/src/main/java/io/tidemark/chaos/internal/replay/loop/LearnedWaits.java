package io.tidemark.chaos.internal.replay.loop;

import java.util.HashSet;
import java.util.Set;

/** The times of the waits of one burst. All follow from the patience and from the runs without a fault. */
final class LearnedWaits {
    /** The time in which a running application takes its next step. */
    static final long MOMENT_MS = 150;

    /** The least silence after which a replay acts on an application that has not finished. */
    static final long LULL_MS = 1_000;

    /** Longer than the default of {@code auto.commit.interval.ms}. */
    static final long COMMIT_MS = 6_000;

    /** The first run watches a silent application for this part of the patience. */
    private static final int WATCHED_SHARE = 6;

    /** The setting that limits each wait. */
    final long patienceMs;

    /** The backlog that stays without a fault, as that of a consumer which keeps its offsets in a database. */
    final Set<String> lastingBacklog = new HashSet<>();

    /** The longest time from the input of an undisturbed run to its last progress. */
    long durationMs;

    /** The longest time by which a write of an undisturbed run has followed the commit of its input. */
    long tailMs;

    /** True if the application queries by a timer that no replay runs early. */
    boolean hasOwnPoller;

    /** True if a restart has brought output of which the stores showed nothing, for example from a file. */
    boolean hasHiddenWork;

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

    /** Returns the brief wait: the silence after which an application has finished, if no work can be pending. */
    long briefMs() {
        return LULL_MS + 2 * Math.max(durationMs, tailMs);
    }

    /** Returns the longest wait for something that is missing. */
    long limitMs() {
        return briefMs() + patienceMs;
    }

    /** Returns how long a run without a fault watches a silent application for writes that may still come. */
    long watchMs() {
        return patienceMs / WATCHED_SHARE + 2 * tailMs;
    }

    /** Leaves the slow timers to their own time, and at the second call all. */
    void runFewerTimers() {
        hasOwnPoller = true;
        longestTimerMs = longestTimerMs == patienceMs ? patienceMs / WATCHED_SHARE : 0;
    }
}
