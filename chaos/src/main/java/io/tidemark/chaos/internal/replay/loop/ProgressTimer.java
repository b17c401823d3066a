package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.replay.loop.ReplayDriver.Status;
import io.tidemark.chaos.internal.time.Time;
import java.util.Set;

/** Measures for how long an application has made no progress, from the statuses that it is given. */
final class ProgressTimer {
    /** A longer gap between two looks shows a breakpoint or a suspended machine. */
    private static final long LONG_GAP_MS = 5_000;

    private final Time time;
    private final Set<String> lastingBacklog;
    private Status status = new Status(false, false, Set.of(), 0, 0);
    private boolean isCaughtUp;
    private long caughtUpMs;
    private long beginMs;
    private long lastProgressMs;
    private long lastRequestMs;
    private long lastAdvanceMs;
    private long lastLookMs;
    private boolean wasLastGapLong;
    private long earlierTailMs;

    /** @param lastingBacklog the backlog that the application also leaves without a fault */
    ProgressTimer(Time time, Set<String> lastingBacklog) {
        this.time = time;
        this.lastingBacklog = lastingBacklog;
    }

    /** Begins anew, after a portion of input, a fault or a restart. */
    void reset() {
        beginMs = time.nowMs();
        lastProgressMs = beginMs;
        lastRequestMs = beginMs;
        lastLookMs = beginMs;
        onAdvance();
        earlierTailMs = 0;
        isCaughtUp = false;
    }

    void onStatus(Status now) {
        boolean hasInputChanged = isCaughtUp(now) != isCaughtUp();
        // An instance that is starting or rebalancing has not had its turn.
        if (now.work() != status.work() || hasInputChanged || !now.isReady()) {
            lastProgressMs = time.nowMs();
        }
        if (hasInputChanged) {
            isCaughtUp = !isCaughtUp;
            caughtUpMs = time.nowMs();
        }
        if (now.requests() != status.requests()) {
            lastRequestMs = time.nowMs();
        }
        status = now;
    }

    /** Is called once for each look. Of several long gaps in a row only the first is left out: the looks themselves are slow. */
    void leaveOutLongGap() {
        long gapMs = time.nowMs() - lastLookMs;
        if (gapMs > LONG_GAP_MS && !wasLastGapLong) {
            // The earlier moments move too. Otherwise the gap would count as work, and lengthen each wait of the later
            // replays.
            long leftOutMs = Math.min(gapMs, silenceMs());
            beginMs += leftOutMs;
            caughtUpMs = Math.min(time.nowMs(), caughtUpMs + leftOutMs);
            lastProgressMs += leftOutMs;
            lastAdvanceMs = Math.min(time.nowMs(), lastAdvanceMs + gapMs);
        }
        wasLastGapLong = gapMs > LONG_GAP_MS;
        lastLookMs = time.nowMs();
    }

    /** Notes that a reading of the output, which began at this time, has found other things missing than the one before. */
    void onOutput(long readMs) {
        lastProgressMs = readMs;
    }

    /** Notes that the application has come nearer to its end, so that the patience begins again. */
    void onAdvance() {
        lastAdvanceMs = time.nowMs();
    }

    /** Returns the time since the last advance. An application that retries for ever makes progress, but does not advance. */
    long stallMs() {
        return time.nowMs() - lastAdvanceMs;
    }

    /** Notes that a timer is run early. What it writes is late only from now on. */
    void onTimer() {
        earlierTailMs = tailMs();
        caughtUpMs = time.nowMs();
    }

    /** Returns the time since the reset. */
    long elapsedMs() {
        return time.nowMs() - beginMs;
    }

    /** Returns the last status. */
    Status status() {
        return status;
    }

    /** Returns true if the application is ready, and has fetched and committed all input so far. */
    boolean isCaughtUp() {
        return isCaughtUp;
    }

    boolean isCaughtUp(Status other) {
        return other.isReady() && lastingBacklog.containsAll(other.backlog());
    }

    /** Returns the time from the last progress to this one. */
    long silenceUntilMs(long timeMs) {
        return timeMs - lastProgressMs;
    }

    long silenceMs() {
        return silenceUntilMs(time.nowMs());
    }

    /** Returns the time since the last request to another service than Kafka, including those of an idle poller. */
    long sinceRequestMs() {
        return time.nowMs() - lastRequestMs;
    }

    /** Returns the time from the reset to the last progress. */
    long durationMs() {
        return lastProgressMs - beginMs;
    }

    /** Returns the time by which the last progress has followed the commit of the input. */
    long tailMs() {
        return isCaughtUp ? Math.max(earlierTailMs, lastProgressMs - caughtUpMs) : 0;
    }
}
