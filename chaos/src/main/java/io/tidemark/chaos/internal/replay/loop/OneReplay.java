package io.tidemark.chaos.internal.replay.loop;

import static io.tidemark.chaos.internal.replay.loop.LearnedWaits.COMMIT_MS;
import static io.tidemark.chaos.internal.replay.loop.LearnedWaits.LULL_MS;
import static io.tidemark.chaos.internal.replay.loop.LearnedWaits.MOMENT_MS;

import io.tidemark.chaos.internal.engine.TrialLoop;
import io.tidemark.chaos.internal.engine.waiting.ApplicationWait;
import io.tidemark.chaos.internal.engine.waiting.OutputStatus;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Ending;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import io.tidemark.chaos.internal.replay.loop.Awaited.Pending;
import io.tidemark.chaos.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One replay, from the start of the application to its end. {@link TrialLoop} calls its methods, and {@link EndOfReplay} waits after
 * the last portion of the input. After a fault, that wait follows three rules:
 *
 * <ul>
 *   <li>If the input is committed and nothing is missing, it ends when the application is quiet.
 *   <li>If the input is committed and no {@linkplain PendingWork work is pending}, it lasts for {@link LearnedWaits#briefMs}.
 *   <li>Else it lasts for {@link LearnedWaits#limitMs}, unless {@linkplain LongWaits an equal state} has had that wait.
 * </ul>
 *
 * In the last two cases, the application is then restarted, once, and the rules apply again.
 */
abstract class OneReplay implements TrialLoop.Run {
    /** The first run lets a silent application work for this long before it runs the timers, to tell their writes from the others. */
    private static final long BEFORE_FIRST_TIMER_MS = 3_000;

    /** The first run has no duration to go by. */
    private static final int PATIENCES_OF_FIRST_RUN = 3;

    final Purpose purpose;
    final ApplicationView view;
    private final ReplayDriver driver;
    private final Time time;
    private final LearnedWaits learned;
    private final LongWaits longWaits;
    private final Optional<String> faultKind;
    private final boolean isFirst;
    private final ProgressTimer progress;
    private final TimerRounds timers;
    private final OutputWatch output;
    private boolean hasMoreInput = true;
    private boolean hasFaultEnded;
    private boolean hasRestarted;
    private boolean hasNeededRestart;
    private boolean hasSlowTimer;
    private Optional<LongWaits.Wait> longWait = Optional.empty();
    private @Nullable Outcome beforeTimers;
    private @Nullable Doubt doubt;
    private @Nullable Awaited beforeFurtherRecord;
    private boolean hasLaggedAtFurtherRecord;
    private long deliveriesAtRestart;
    private long inputMs;
    private long waitedMs;

    /** What sets a replay apart from the others. */
    enum Purpose {
        /** Finds out how late the application writes, and what it leaves uncommitted. */
        FIRST,
        USUAL,
        /** Has no fault, but lasts as long as a trial did, and ends with a restart. */
        CONTROL,
        /** Has no fault and other input, so it does not know what is missing. */
        OTHER_INPUT,
        /** Repeats a fault, and sends the further record when the application has stalled. */
        FURTHER_RECORD
    }

    /**
     * A restart that has delivered uncommitted input again, which the application may have given up.
     *
     * @param outcome that from before the restart
     * @param pollsOn true if the application was asking for further records
     */
    record Doubt(Outcome outcome, boolean pollsOn) {}

    OneReplay(
            ReplayDriver driver,
            Time time,
            LearnedWaits learned,
            LongWaits longWaits,
            Optional<Fault> fault,
            Purpose purpose) {
        this.driver = driver;
        this.time = time;
        this.learned = learned;
        this.longWaits = longWaits;
        this.faultKind = fault.map(Fault::kind);
        this.purpose = purpose;
        this.isFirst = purpose == Purpose.FIRST;
        this.view = driver.view();
        this.progress = new ProgressTimer(time, learned.lastingBacklog);
        this.timers = new TimerRounds(view, progress, learned);
        this.output = new OutputWatch(driver, time, progress, this::awaitedIn);
    }

    /** Returns what is worth a wait in an outcome. */
    abstract Awaited awaitedIn(Outcome outcome);

    /** Returns how long a run without a fault lasts at least. */
    abstract long leastMs();

    /** Gets the result of the run, unless it must be repeated with fewer timers. */
    abstract void onEnd(Ending ending);

    Optional<Doubt> doubt() {
        return Optional.ofNullable(doubt);
    }

    /** Returns true if the further record has come while input was uncommitted. */
    boolean hasLaggedAtFurtherRecord() {
        return hasLaggedAtFurtherRecord;
    }

    /** Returns the outcome when the application had first become quiet. */
    Optional<Outcome> beforeTimers() {
        return Optional.ofNullable(beforeTimers);
    }

    boolean hasRestarted() {
        return hasRestarted;
    }

    /** Returns true if its restart has made the application read its input again. */
    boolean hasReadInputAgain() {
        return hasRestarted && view.deliveries() > deliveriesAtRestart;
    }

    /** Returns the time from the input to the last change of what is missing. */
    long lastChangeMs() {
        return output.changedMs - inputMs;
    }

    /** Returns how long it, or a trial in an equal state, has waited in vain for what is missing. */
    long waitedMs() {
        return waitedMs;
    }

    /** Returns true if a timer has written, and that may have been one which no replay would have met in real time. */
    boolean haveSlowTimersWritten() {
        return hasSlowTimer && timers.haveWritten();
    }

    /** Returns the silence without its beginning, which may have the last requests of the work. */
    long idleMs() {
        return progress.silenceMs() - LULL_MS / 2;
    }

    boolean mayTestHaveWaited() {
        return view.testDurationMs() > BEFORE_FIRST_TIMER_MS;
    }

    boolean haveTimersWritten() {
        return timers.haveWritten();
    }

    /** The application may first have to finish the records of earlier tests. */
    @Override
    public void begin() {
        if (new BeforePortion(true).await() != ApplicationWait.End.FINISHED) {
            throw new CannotReplay("the application has not asked for records within " + learned.patienceMs / 1000
                    + " s of its start. Its log should say why");
        }
        driver.begin();
        inputMs = time.nowMs();
        hasSlowTimer = isFirst && view.hasTimerBeyond(learned.watchMs());
    }

    @Override
    public void send() {
        hasMoreInput = driver.sendAndHasMore();
    }

    @Override
    public boolean hasMoreInput() {
        return hasMoreInput;
    }

    @Override
    public ApplicationWait nextWait() {
        beginWait();
        return hasMoreInput ? new BeforePortion(false) : new EndOfReplay();
    }

    private void beginWait() {
        progress.reset();
        timers.reset();
        output.reset();
    }

    @Override
    public boolean isFaultDue() {
        return progress.status().hasFaultBegun() && !hasFaultEnded;
    }

    @Override
    public void endFault() {
        hasFaultEnded = true;
        driver.endFault(() ->
                progress.isCaughtUp(driver.look()) && awaitedIn(driver.read()).isEmpty());
    }

    @Override
    public void close(ApplicationWait.End end) {
        if (isFirst && timers.neverRest()) {
            learned.runFewerTimers();
            driver.close();
        } else if (hasInputLeft()) {
            onEnd(Ending.UNFINISHED);
        } else if (output.missing.pending() == Pending.UNFINISHED_ROW
                && (longWait.filter(LongWaits.Wait::keptQuerying).isPresent()
                        || view.hasTimerBeyond(learned.patienceMs))) {
            onEnd(Ending.WAITING);
        } else {
            learn();
            onEnd(
                    hasNeededRestart || (hasFaultEnded && hasRestarted && output.missing.isEmpty())
                            ? Ending.RESTARTED
                            : Ending.FINISHED);
        }
    }

    private void learn() {
        if (faultKind.isEmpty() && (isFirst || purpose == Purpose.USUAL)) {
            learned.tailMs = Math.max(learned.tailMs, progress.tailMs());
            if (isFirst) {
                learned.hasOwnPoller |= view.hasQueriedBesideTimersWithin(idleMs());
                learned.lastingBacklog.addAll(progress.status().backlog());
            } else {
                learned.durationMs = Math.max(learned.durationMs, progress.durationMs());
            }
        }
    }

    /** What the first replay leaves uncommitted is the application's normal state. */
    private boolean hasInputLeft() {
        return !progress.isCaughtUp() && !isFirst;
    }

    /** The wait before a portion of the input. Nothing is missing in it, so it ends after a quiet time. */
    private final class BeforePortion extends ApplicationWait {
        private final boolean isAtStart;

        BeforePortion(boolean isAtStart) {
            super(OneReplay.this.time, Duration.ofMillis(learned.patienceMs));
            this.isAtStart = isAtStart;
        }

        @Override
        protected OutputStatus look() {
            boolean hasProgress = progress.onStatus(driver.look());
            if (isFirst) {
                // A slower timer, such as an expiry, has hardly come between the records of the test.
                timers.limitTo(
                        isAtStart ? learned.longestTimerMs : Math.min(learned.longestTimerMs, view.testDurationMs()));
            }
            // The first replay must see all that a portion leads to, or it would take that for further input.
            return new OutputStatus(0, 0, (isFirst && !isAtStart && timers.advance(false, true)) || hasProgress);
        }

        /** After a fault the next portion waits a moment, or a rebalance could drop it together with the earlier ones. */
        @Override
        protected Duration quiet() {
            if (isAtStart) {
                return Duration.ofMillis(progress.isCaughtUp() ? 0 : COMMIT_MS);
            }
            if (hasFaultEnded) {
                return Duration.ofMillis(MOMENT_MS);
            }
            return Duration.ofMillis(progress.isCaughtUp() ? learned.quietMs() : LULL_MS);
        }
    }

    /** The wait after the last portion. Each look decides whether it is over. */
    private final class EndOfReplay extends ApplicationWait {
        private long timersBusyMs;
        private long furtherRoundMs;
        private LongWaits.@Nullable State lookedUp;
        private boolean isOver;

        EndOfReplay() {
            super(OneReplay.this.time, Duration.ZERO);
        }

        @Override
        protected boolean isAtRest() {
            return isOver;
        }

        @Override
        protected boolean hasHadItsTime(Duration sinceComplete) {
            return false;
        }

        @Override
        protected OutputStatus look() {
            boolean wasCaughtUp = progress.isCaughtUp();
            progress.onStatus(driver.look());
            // The look that sees the last commit reads nothing, so that a slow reading falls into the quiet time.
            boolean reads = !isFaultDue()
                    && !(hasInputLeft() && progress.elapsedMs() < LULL_MS)
                    && wasCaughtUp == progress.isCaughtUp()
                    && output.isDue();
            if (reads) {
                if (output.read(timers.haveWritten())) {
                    progress.onAdvance();
                    longWait = Optional.empty();
                    lookedUp = null;
                }
                // A slow reading is no silence of the application.
                progress.onStatus(driver.look());
            }
            progress.leaveOutLongGap();
            if (!isFaultDue() && output.hasRead()) {
                runTimers();
                isOver = reads && (hasFaultEnded ? decideAfterFault() : decideWithoutFault());
            }
            return new OutputStatus(0, 0, false);
        }

        private void runTimers() {
            // A slow timer must not overtake input that only a fault has delayed.
            timers.limitTo(
                    hasInputLeft() && hasFaultEnded
                            ? Math.min(learned.longestTimerMs, learned.watchMs())
                            : learned.longestTimerMs);
            long dueMs = isFirst && beforeTimers == null ? BEFORE_FIRST_TIMER_MS : hasInputLeft() ? LULL_MS : MOMENT_MS;
            if (progress.silenceMs() < dueMs && (beforeTimers == null || hasInputLeft())) {
                return;
            }
            beforeTimers = Objects.requireNonNullElse(beforeTimers, output.outcome());
            // Work that no request shows may have left something in memory for a timer.
            boolean lacksOutput = !output.missing.isEmpty();
            if (lacksOutput
                    && !(hasFaultEnded && progress.silenceUntilMs(furtherRoundMs) > 0)
                    && Math.min(progress.silenceMs(), time.nowMs() - furtherRoundMs) >= learned.briefMs()) {
                furtherRoundMs = time.nowMs();
                timers.reset();
            }
            if (timers.advance(lacksOutput, isFirst || lacksOutput)) {
                timersBusyMs = time.nowMs();
            }
        }

        /** Returns true if the last reading has followed this silence, and the timers have found nothing to do. */
        private boolean isSilentFor(long timeMs) {
            return progress.silenceUntilMs(output.readMs) >= timeMs
                    && timers.areDone()
                    && output.readMs - timersBusyMs >= Math.min(timeMs, learned.quietMs());
        }

        private boolean isOutOfPatience() {
            return progress.stallMs() >= (isFirst ? PATIENCES_OF_FIRST_RUN : 1) * learned.limitMs();
        }

        private boolean pollsOn() {
            return view.hasFetchedWithin(idleMs());
        }

        /** Returns true if the replay is over. */
        private boolean decideWithoutFault() {
            boolean hasEnded = isOutOfPatience() || hasEndedWithoutFault();
            if (hasEnded && purpose == Purpose.CONTROL && !hasRestarted) {
                restart();
                return false;
            }
            return hasEnded;
        }

        private boolean hasEndedWithoutFault() {
            boolean isComplete = output.missing.isEmpty() && progress.isCaughtUp();
            if (isComplete && !isFirst) {
                return purpose == Purpose.OTHER_INPUT || hasRestarted
                        ? isSilentFor(learned.briefMs())
                        : isSilentFor(learned.quietMs()) && progress.elapsedMs() >= leastMs();
            }
            if (isComplete && isSilentFor(learned.quietMs()) && view.hasKnownSteps()) {
                return true;
            }
            // The test may have waited for a timer, which has another phase now.
            return isSilentFor(Math.max(learned.watchMs(), progress.isCaughtUp() ? 0 : COMMIT_MS))
                    && progress.elapsedMs() >= Math.min(view.testDurationMs(), learned.patienceMs) + learned.watchMs()
                    && (progress.isCaughtUp() || hasNoMoreToCommit());
        }

        /** Only a run with input that is new to the application may find that a commit never comes. */
        private boolean hasNoMoreToCommit() {
            return (isFirst && output.missing.isEmpty())
                    || ((isFirst || purpose == Purpose.OTHER_INPUT) && view.hasFetchedWithin(progress.silenceMs() / 2));
        }

        /** Returns true if the replay is over. */
        private boolean decideAfterFault() {
            if (purpose == Purpose.FURTHER_RECORD && beforeFurtherRecord == null) {
                sendFurtherRecordIfStalled();
                return false;
            }
            Awaited missing = output.missing;
            // An application that commits no offsets cannot tell that it has finished.
            boolean isCommitted = progress.isCaughtUp()
                    && (progress.status().backlog().isEmpty()
                            || missing.differences().stream().allMatch(one -> one.form() == Difference.Form.REPEATED));
            if (isCommitted && missing.isEmpty()) {
                return isSilentFor(learned.quietMs()) || isOutOfPatience();
            }
            boolean hasWaited = (isSilentFor(learned.briefMs()) || isOutOfPatience())
                    && ((isCommitted && missing.pending() == Pending.NOTHING) || hasWaitedLong(isCommitted));
            if (!hasWaited && (hasRestarted || progress.stallMs() < LULL_MS || view.hasConsumer())) {
                return false;
            }
            waitedMs = longWait.isPresent() ? learned.limitMs() : waitedMs + progress.stallMs();
            if (hasRestarted) {
                return true;
            }
            if (!isCommitted && !missing.isEmpty() && view.hasConsumer() && !holdsItsCommit()) {
                doubt = new Doubt(output.outcome(), pollsOn());
            }
            hasNeededRestart = !progress.isCaughtUp();
            restart();
            return false;
        }

        /** Returns true if the present state has lasted for the whole patience, in this trial or in an earlier one. */
        private boolean hasWaitedLong(boolean isCommitted) {
            // What a consumer with uncommitted input does next may depend on its memory, and so on the fault.
            Object consumer = isCommitted
                    ? ""
                    : List.of(
                            progress.status().backlog(),
                            hasRestarted,
                            output.missing.isEmpty() || pollsOn() ? Optional.empty() : faultKind);
            LongWaits.State now = new LongWaits.State(output.outcome(), List.of(output.kinds(), consumer, purpose));
            if (isOutOfPatience()) {
                boolean keptQuerying = progress.sinceRequestMs() < progress.stallMs() - learned.briefMs() / 2;
                longWait = Optional.of(new LongWaits.Wait(now, keptQuerying));
                longWaits.add(longWait.get());
            } else if (!now.equals(lookedUp)) {
                lookedUp = now;
                longWait = longWaits.in(now, progress.sinceRequestMs() < idleMs());
            }
            return longWait.isPresent();
        }

        private void sendFurtherRecordIfStalled() {
            boolean lags = !progress.status().backlog().isEmpty();
            if (isOutOfPatience() || (isSilentFor(learned.briefMs()) && (!lags || pollsOn()))) {
                hasLaggedAtFurtherRecord = lags;
                beforeFurtherRecord = output.missing;
                driver.sendFurtherRecord();
                beginWait();
            }
        }

        /** Returns true if the application has worked on the further record, and has not made the commit that it usually makes. */
        private boolean holdsItsCommit() {
            return beforeFurtherRecord != null
                    && !progress.isCaughtUp()
                    && !output.missing.differences().containsAll(beforeFurtherRecord.differences())
                    && view.lagsOnlyAtFurtherRecord();
        }

        private void restart() {
            hasRestarted = true;
            deliveriesAtRestart = view.deliveries();
            driver.restart();
            beginWait();
        }
    }
}
