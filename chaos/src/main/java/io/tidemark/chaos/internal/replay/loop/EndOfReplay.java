package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.replay.loop.Awaited.Pending;
import io.tidemark.chaos.internal.replay.loop.OneReplay.Purpose;

/** Decides, as a pure function, whether a replay that has had all its input is over. */
final class EndOfReplay {
    /** The first run has no duration to go by. */
    private static final int PATIENCES_OF_FIRST_RUN = 3;

    private EndOfReplay() {}

    enum Decision {
        WAIT,
        SEND_FURTHER_RECORD,
        RESTART,
        END
    }

    /** How far a replay has come. */
    enum Stage {
        WITHOUT_FAULT,
        BEFORE_FURTHER_RECORD,
        AFTER_FAULT
    }

    /** What the consumers of the application do. */
    enum Consumer {
        POLLS,
        IS_BUSY,
        IS_GONE
    }

    /**
     * @param isKnown true if an earlier run has waited for the same: for a first run, a test with the same steps, and for a trial, one that
     *     has left an equal state for the whole patience
     * @param isYoung true if it has not yet lasted as long as the run with which it is compared
     * @param silenceMs for how long the application has made no progress; 0 while its timers have something to do
     * @param stallMs for how long it has come no nearer to its end
     */
    record Facts(
            Purpose purpose,
            Stage stage,
            boolean hasRestarted,
            boolean isCommitted,
            Awaited missing,
            Consumer consumer,
            boolean isKnown,
            boolean isYoung,
            long silenceMs,
            long stallMs) {}

    static Decision decide(Facts now, LearnedWaits waits) {
        boolean isOutOfPatience =
                now.stallMs >= (now.purpose == Purpose.FIRST ? PATIENCES_OF_FIRST_RUN : 1) * waits.limitMs();
        Decision restartOnce = now.hasRestarted ? Decision.END : Decision.RESTART;
        boolean isBriefOver = now.silenceMs >= waits.briefMs() || isOutOfPatience;
        if (now.stage == Stage.WITHOUT_FAULT) {
            return when(
                    hasFinishedWithoutFault(now, waits) || isOutOfPatience,
                    now.purpose == Purpose.CONTROL ? restartOnce : Decision.END);
        }
        if (now.stage == Stage.BEFORE_FURTHER_RECORD) {
            boolean takesInput = now.isCommitted || now.consumer == Consumer.POLLS;
            return when(takesInput ? isBriefOver : isOutOfPatience, Decision.SEND_FURTHER_RECORD);
        }
        if (now.isCommitted && now.missing.isEmpty()) {
            return when(now.silenceMs >= waits.quietMs() || isOutOfPatience, Decision.END);
        }
        if (now.isCommitted && now.missing.isOnlySurplus()) {
            return when(isBriefOver, Decision.END);
        }
        if (now.consumer == Consumer.IS_GONE && !now.hasRestarted) {
            return when(now.stallMs >= LearnedWaits.LULL_MS, Decision.RESTART);
        }
        if (now.isCommitted && now.missing.pending() == Pending.NOTHING && !waits.hasHiddenWork) {
            return when(isBriefOver, restartOnce);
        }
        return when(now.isKnown ? isBriefOver : isOutOfPatience, restartOnce);
    }

    private static boolean hasFinishedWithoutFault(Facts now, LearnedWaits waits) {
        boolean isFirst = now.purpose == Purpose.FIRST;
        boolean hasNewInput = isFirst || now.purpose == Purpose.OTHER_INPUT;
        if (now.isCommitted && now.missing.isEmpty() && (!isFirst || now.isKnown)) {
            return now.purpose == Purpose.OTHER_INPUT || now.hasRestarted
                    ? now.silenceMs >= waits.briefMs()
                    : now.silenceMs >= waits.quietMs() && (isFirst || !now.isYoung);
        }
        // Only a run with input that is new to the application may find that a commit never comes.
        boolean neverCommits = (isFirst && now.missing.isEmpty()) || (hasNewInput && now.consumer == Consumer.POLLS);
        return now.silenceMs >= waits.watchMs()
                && !now.isYoung
                && (now.isCommitted || (neverCommits && now.silenceMs >= LearnedWaits.COMMIT_MS));
    }

    private static Decision when(boolean isDue, Decision decision) {
        return isDue ? decision : Decision.WAIT;
    }
}
