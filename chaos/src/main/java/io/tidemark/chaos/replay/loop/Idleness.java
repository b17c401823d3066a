package io.tidemark.chaos.replay.loop;

import static io.tidemark.chaos.replay.loop.LearnedWaits.RESTART_MS;

import io.tidemark.chaos.replay.loop.ApplicationView.Polling;
import io.tidemark.chaos.replay.loop.ApplicationView.Sign;
import java.util.Optional;
import java.util.Set;

/** Decides whether an application that lacks a commit or some output will still bring it by itself. */
final class Idleness {
    /** The silence that confirms what the threads show. A client of Kafka has repeated a failed request by then. */
    static final long REST_MS = 700;

    /** A request that follows progress so closely belongs to it, and is no poll. */
    private static final long WORK_MS = 100;

    /** A consumer that does not sleep between its polls fetches at least this often. */
    private static final long BETWEEN_FETCHES_MS = 2_000;

    private final ApplicationView view;
    private final ProgressTimer progress;
    private final LearnedWaits learned;
    private final Optional<String> faultKind;

    /** A restart begins a new silence, in which the timer of that query may not have run yet. */
    private boolean hasSeenCondition;

    Idleness(ApplicationView view, ProgressTimer progress, LearnedWaits learned, Optional<String> faultKind) {
        this.view = view;
        this.progress = progress;
        this.learned = learned;
        this.faultKind = faultKind;
    }

    /** Returns true if only its timers are left to wait for. */
    boolean rests() {
        // After a back-off, a consumer waits for its old record just as it waits for a new one.
        if (progress.silenceMs() >= LearnedWaits.MOMENT_MS && view.isConsumerPausing()) {
            progress.onPause();
        }
        return progress.silenceMs() >= REST_MS + learned.tailMs
                && progress.sincePauseMs() >= REST_MS
                && view.shows(Sign.RESTS)
                && (progress.isCaughtUp() || !view.shows(Sign.COMMITS_BY_TIMER));
    }

    boolean isIdle(Awaited awaited, boolean hasRestarted) {
        // Before a fault, a consumer that sleeps has yet to poll its input.
        boolean isAsleep = !progress.status().hasFaultBegun() && view.isConsumerPausing();
        if (!progress.isCaughtUp() && (hasRestarted || isAsleep || isConsumerWaiting())) {
            return false;
        }
        Polling polling = pollingOf(awaited);
        if (faultKind.isEmpty()) {
            return isIdleWithoutFault(polling);
        }
        boolean mayPollLater = polling == Polling.NONE && view.shows(Sign.HAS_OTHER_TIMER);
        // A poller may skip a row by a time in it, without a condition in its query.
        if (waitsForTimerOrLock(awaited) || ((polling == Polling.PLAIN || mayPollLater) && hasRestarted)) {
            return false;
        }
        // A timer that no thread shows could still finish a pending row.
        if (rests() && (hasRestarted || awaited.pendingTables().isEmpty() || !awaited.lacksEntry())) {
            return true;
        }
        if (!progress.isCaughtUp()
                && faultKind.filter(learned.stallingFaults::contains).isPresent()) {
            return progress.silenceMs() >= RESTART_MS + learned.durationMs;
        }
        return sinceWorkMs() >= (hasRestarted ? RESTART_MS + 2 * learned.tailMs : learned.idleMs());
    }

    /** What the application wrote in the test took no longer than the test, apart from the phase of a timer. */
    private boolean isIdleWithoutFault(Polling polling) {
        if (polling != Polling.CONDITIONAL && polling != Polling.PLAIN && rests()) {
            return progress.silenceMs() >= Math.max(RESTART_MS, Math.min(view.testDurationMs(), learned.idleMs()));
        }
        return sinceWorkMs() >= learned.idleMs() && progress.elapsedMs() >= view.testDurationMs() + learned.idleMs();
    }

    /** A query is work only if it keeps a consumer from fetching. Any other may be that of a poller that finds nothing. */
    private long sinceWorkMs() {
        boolean isConsumerAtWork = !progress.isCaughtUp() && !view.hasFetchedWithin(BETWEEN_FETCHES_MS);
        return Math.min(progress.silenceMs(), isConsumerAtWork ? progress.sinceRequestMs() : progress.sinceWriteMs());
    }

    /** Is called during a run without a fault. */
    void learnSleeps() {
        learned.sleepsBetweenPolls |= progress.isCaughtUp()
                && progress.silenceMs() >= BETWEEN_FETCHES_MS
                && !view.hasFetchedWithin(BETWEEN_FETCHES_MS)
                && view.hasConsumer();
    }

    /** Returns true if a consumer has asked for further records during the silence, or may only be asleep until its next poll. */
    boolean pollsOn() {
        return view.hasFetchedWithin(Math.max(BETWEEN_FETCHES_MS, progress.silenceMs() - BETWEEN_FETCHES_MS))
                || (learned.sleepsBetweenPolls && view.hasConsumer());
    }

    boolean isConsumerWaiting() {
        return view.shows(Sign.IN_LONG_WAIT);
    }

    /** Returns true if rows are left that a lease, a lock or a timer may still release. */
    boolean waitsForTimerOrLock(Awaited awaited) {
        Polling polling = pollingOf(awaited);
        hasSeenCondition |= polling == Polling.CONDITIONAL;
        return polling == Polling.CONDITIONAL
                || (polling == Polling.NONE
                        && (awaited.lacksEntry() || hasSeenCondition)
                        && view.shows(Sign.HAS_OTHER_TIMER));
    }

    /** Returns true if rows are left for a timer that no wait would reach, such as one that frees stuck rows every five minutes. */
    boolean leavesRowsToDistantTimer(Awaited awaited) {
        return !awaited.pendingTables().isEmpty()
                && (awaited.lacksEntry() || pollingOf(awaited) == Polling.PLAIN)
                && view.hasTimerBeyond(learned.patienceMs);
    }

    private Polling pollingOf(Awaited awaited) {
        return awaited.pendingTables().isEmpty()
                ? Polling.ELSEWHERE
                : view.pollingOf(awaited.pendingTables(), progress.silenceMs() - WORK_MS);
    }

    /** Returns the requests that the application sends although it is idle. Those at the beginning of the silence were its last work. */
    Set<String> polls() {
        return view.polls(progress.silenceMs() - Math.max(REST_MS / 2, progress.silenceMs() / 4));
    }
}
