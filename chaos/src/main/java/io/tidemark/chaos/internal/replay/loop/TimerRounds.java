package io.tidemark.chaos.internal.replay.loop;

import static io.tidemark.chaos.internal.replay.loop.LearnedWaits.MOMENT_MS;

import io.tidemark.chaos.internal.replay.loop.ApplicationView.TimerState;

/** Runs the timers of a silent application early, until each has had its turn and found nothing to do. */
final class TimerRounds {
    /** In this time a pool notices a broken connection, and the callback of a send marks its row. */
    private static final long PAUSE_MS = 600;

    private static final int SPARE_ROUNDS = 4;

    private final ApplicationView view;
    private final ProgressTimer progress;
    private long longestPeriodMs;
    private long work = -1;
    private int fruitfulRounds;
    private boolean hasStartedOne;
    private boolean areDone;

    TimerRounds(ApplicationView view, ProgressTimer progress, LearnedWaits learned) {
        this.view = view;
        this.progress = progress;
        this.longestPeriodMs = learned.longestTimerMs;
    }

    /** Leaves the timers with a longer period to their own time. */
    void limitTo(long periodMs) {
        if (periodMs != longestPeriodMs) {
            longestPeriodMs = periodMs;
            reset();
        }
    }

    /** Gives each timer a new turn. */
    void reset() {
        view.countTimerRuns(longestPeriodMs);
        work = progress.status().work() + view.writes();
        hasStartedOne = false;
        areDone = false;
    }

    /**
     * Returns true if a timer is at work.
     *
     * @param lacksOutput true to give each timer a second run, since the first may meet a broken connection. More could use up its attempts
     * @param mayBeSending true if the last run of a timer may not have had all its effects yet
     */
    boolean advance(boolean lacksOutput, boolean mayBeSending) {
        if (work != progress.status().work() + view.writes()) {
            fruitfulRounds += hasStartedOne ? 1 : 0;
            reset();
        }
        if (progress.silenceMs() < MOMENT_MS) {
            return false;
        }
        TimerState state =
                neverRest() ? TimerState.ALL_HAVE_RUN : view.runTimer(lacksOutput ? 2 : 1, mayBeSending ? PAUSE_MS : 0);
        if (state == TimerState.STARTED) {
            hasStartedOne = true;
            progress.onTimer();
        }
        areDone = state == TimerState.ALL_HAVE_RUN;
        return !areDone;
    }

    boolean areDone() {
        return areDone;
    }

    boolean haveWritten() {
        return fruitfulRounds > 0;
    }

    /** Returns true if a timer writes whenever it runs, as a heartbeat does. */
    boolean neverRest() {
        return fruitfulRounds > SPARE_ROUNDS + 2 * view.inputRecords();
    }
}
