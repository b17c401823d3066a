package io.tidemark.chaos.replay.loop;

import static io.tidemark.chaos.replay.loop.LearnedWaits.COMMIT_MS;
import static io.tidemark.chaos.replay.loop.LearnedWaits.RESTART_MS;

import io.tidemark.chaos.engine.TrialLoop;
import io.tidemark.chaos.engine.waiting.ApplicationWait;
import io.tidemark.chaos.engine.waiting.EarlierStalls;
import io.tidemark.chaos.engine.waiting.OutputStatus;
import io.tidemark.chaos.engine.waiting.Recovery;
import io.tidemark.chaos.engine.waiting.RecoveryDecision;
import io.tidemark.chaos.engine.waiting.StallDiagnosis;
import io.tidemark.chaos.engine.waiting.StallDiagnosis.Fact;
import io.tidemark.chaos.engine.waiting.Timeouts;
import io.tidemark.chaos.judge.exact.Outcome;
import io.tidemark.chaos.judge.exact.ReplayHistory.Ending;
import io.tidemark.chaos.judge.exact.ReplayHistory.Fault;
import io.tidemark.chaos.replay.loop.ApplicationView.Copy;
import io.tidemark.chaos.replay.loop.ApplicationView.Sign;
import io.tidemark.chaos.time.Time;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One replay, from the start of the application to its end. {@link TrialLoop} calls its methods, and {@link EndOfReplay} waits after
 * the last portion of the input. That wait ends in one of three ways:
 *
 * <ul>
 *   <li>The application has committed its input, nothing is missing, its timers find no work, and it has been quiet for a moment.
 *   <li>Something is missing, and the application is {@linkplain Idleness idle}.
 *   <li>Something is missing, and nothing of it has come for {@link LearnedWaits#limitMs}.
 * </ul>
 *
 * In the last two cases, an application that has had a fault is first restarted, once, and the wait begins again. The output is compared in
 * each case. But if input is left uncommitted, the replay is {@link Ending#UNFINISHED} and proves no loss. An application that polls on with
 * uncommitted input gets a {@link DropProbe} in place of the restart.
 */
abstract class OneReplay implements TrialLoop.Run {

    /** The silence after which the next portion is sent to an application that has not committed the last one. */
    private static final long PORTION_MS = 1_000;

    /** The first run waits this long for a request that follows the commit of its input, as one from an executor does. */
    private static final long LATE_REQUEST_MS = 3_000;

    private static final Duration BETWEEN_READINGS = Duration.ofMillis(100);

    /** The first run has no duration to go by. */
    private static final int PATIENCES_OF_FIRST_RUN = 3;

    private final ReplayDriver driver;
    private final Time time;
    private final LearnedWaits learned;
    private final Optional<String> faultKind;

    private final boolean isFirst;
    private final ProgressTimer progress;
    final Purpose purpose;
    private final ApplicationView view;
    private final TimerRounds timers;
    private final Idleness idleness;
    private ReplayState state = ReplayState.SENDING;
    private boolean hasRestartedWithoutFault;
    private boolean hasSlowTimer;
    private Awaited missing = Awaited.NOTHING;
    private DropProbe.@Nullable Result probed;
    private @Nullable Outcome beforeDoubtfulStep;
    private @Nullable Outcome beforeTimers;

    /** What sets a replay apart from the others. */
    enum Purpose {
        /** Finds out how late the application writes, and what it leaves uncommitted. */
        FIRST,
        USUAL,
        /** Repeats a fault whose probe has found a loss, with copies that differ from the input. */
        SECOND_PROBE,
        /** Repeats a fault whose probe has found no loss. */
        AFTER_PROBE,
        /** Has no fault, but ends with a restart as many trials do. */
        RESTART
    }

    OneReplay(ReplayDriver driver, Time time, LearnedWaits learned, Optional<Fault> fault, Purpose purpose) {
        this.driver = driver;
        this.time = time;
        this.learned = learned;
        this.faultKind = fault.map(Fault::kind);

        this.purpose = purpose;
        this.isFirst = purpose == Purpose.FIRST;
        this.view = driver.view();
        this.progress = new ProgressTimer(time, learned.lastingBacklog);
        this.timers = new TimerRounds(view, progress, learned);
        this.idleness = new Idleness(view, progress, learned, faultKind);
    }

    /** Returns what is worth a wait in an outcome. */
    abstract Awaited awaitedIn(Outcome outcome);

    /** Gets the result of the run. */
    abstract void onEnd(Ending ending);

    /** Is called in place of {@link #onEnd} if the run must be repeated. */
    abstract void onSpoiled();

    /** Returns the outcome before a probe or a restart that may have hidden a loss. */
    Optional<Outcome> beforeDoubtfulStep() {
        return Optional.ofNullable(beforeDoubtfulStep);
    }

    /** Returns the outcome when the application had first become quiet. */
    Optional<Outcome> beforeTimers() {
        return Optional.ofNullable(beforeTimers);
    }

    boolean hasRestartedWithoutFault() {
        return hasRestartedWithoutFault;
    }

    /** Returns true if that may have been a timer which no replay would have met in real time. */
    boolean haveSlowTimersWritten() {
        return hasSlowTimer && timers.haveWritten();
    }

    boolean mayTestHaveWaited() {
        return view.testDurationMs() > LATE_REQUEST_MS;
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
        if (isFirst) {
            learned.showsRest = view.shows(Sign.RESTS);
            hasSlowTimer = view.hasTimerBeyond(learned.idleMs());
        }
    }

    @Override
    public void send() {
        if (!driver.sendAndHasMore()) {
            state = state.afterLastPortion();
        }
    }

    @Override
    public boolean hasMoreInput() {
        return state.hasMoreInput();
    }

    @Override
    public ApplicationWait nextWait() {
        progress.reset();
        timers.reset();
        return state.hasMoreInput() ? new BeforePortion(false) : new EndOfReplay();
    }

    @Override
    public boolean isFaultDue() {
        return progress.status().hasFaultBegun() && !state.hasFaultEnded();
    }

    @Override
    public void endFault() {
        state = state.afterFault();
        driver.endFault(() ->
                progress.isCaughtUp(driver.look()) && awaitedIn(driver.read()).isEmpty());
    }

    /** All input was sent by now, because a wait before a portion misses nothing and is never given up. So the progress tells all. */
    @Override
    public void close(ApplicationWait.End end) {
        if (probed != null) {
            faultKind.ifPresent(learned.stallingFaults::add);
            if (probed == DropProbe.Result.DROPPED) {
                onEnd(Ending.DROPPED);
            } else {
                onSpoiled();
            }
        } else if (isFirst && timers.neverRest()) {
            learned.runFewerTimers();
            onSpoiled();
        } else if (purpose == Purpose.RESTART) {
            hasRestartedWithoutFault = true;
            driver.restart();
            nextWait().await();
            onEnd(Ending.FINISHED);
        } else {
            conclude();
        }
    }

    private void conclude() {
        if (hasInputLeft()) {
            learned.hasBeenStuck = true;
            onEnd(Ending.UNFINISHED);
            return;
        }
        if (faultKind.isPresent()
                && !missing.isEmpty()
                && (idleness.waitsForTimerOrLock(missing) || idleness.leavesRowsToDistantTimer(missing))) {
            learned.hasBeenStuck = true;
            onEnd(Ending.WAITING);
            return;
        }
        if (faultKind.isEmpty()) {
            learned.durationMs = Math.max(learned.durationMs, progress.durationMs());
            learned.tailMs = Math.max(learned.tailMs, progress.tailMs());
        }
        if (isFirst) {
            learned.lastingBacklog.addAll(progress.status().backlog());
            learned.showsRest &= view.shows(Sign.RESTS);
            learned.hasOtherTimer = view.shows(Sign.HAS_OTHER_TIMER) || view.hasTimerBeyond(learned.patienceMs);
        }
        if (state == ReplayState.RESTARTED_WITH_INPUT_LEFT) {
            faultKind.ifPresent(learned.stallingFaults::add);
            onEnd(Ending.RESTARTED);
        } else {
            onEnd(Ending.FINISHED);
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
            if (state.hasFaultEnded()) {
                return Duration.ofMillis(LearnedWaits.MOMENT_MS);
            }
            return Duration.ofMillis(progress.isCaughtUp() ? learned.quietMs() : PORTION_MS);
        }
    }

    /** The wait after the last portion. Uncommitted input is missing in it, and so is each awaited difference. */
    private final class EndOfReplay extends ApplicationWait {

        private @Nullable Outcome lastRead;
        private long readMs;
        private boolean hasJustRead;
        private boolean hadTimersWritten;

        EndOfReplay() {
            super(
                    OneReplay.this.time,
                    new Timeouts(
                            Duration.ofMillis((isFirst ? PATIENCES_OF_FIRST_RUN : 1) * learned.limitMs()),
                            BETWEEN_READINGS,
                            Duration.ZERO,
                            false),
                    "",
                    new EarlierStalls());
            missing = Awaited.NOTHING;
        }

        @Override
        protected OutputStatus look() {
            if (probed != null) {
                return new OutputStatus(1, 0, false);
            }
            progress.onWrites(view.writes());
            boolean wasCaughtUp = progress.isCaughtUp();
            boolean hasProgress = progress.onStatus(driver.look());
            if (isFirst) {
                idleness.learnSleeps();
            }
            // The look that sees the last commit reads nothing, so that a slow reading falls into the quiet time.
            hasJustRead = !isFaultDue()
                    && !isAtWork()
                    && wasCaughtUp == progress.isCaughtUp()
                    && (lastRead == null || time.hasPassed(BETWEEN_READINGS, readMs));
            boolean hasOtherDifferences = hasJustRead && readOutput();
            boolean mayBeInListener = isFirst && !progress.isCaughtUp() && progress.silenceMs() < RESTART_MS;
            if (hasJustRead && beforeTimers == null && !mayBeInListener && timers.areDue(isFirst)) {
                beforeTimers = lastRead;
            }
            // A slow timer must not overtake input that only a fault has delayed.
            timers.limitTo(
                    hasInputLeft() && state.hasFaultEnded()
                            ? Math.min(learned.longestTimerMs, learned.idleMs())
                            : learned.longestTimerMs);
            boolean isTimerAtWork = !isFaultDue()
                    && !isAtWork()
                    && beforeTimers != null
                    && timers.advance(!missing.isEmpty(), isFirst || !missing.isEmpty());
            return new OutputStatus(
                    missing.differences().size() + (hasInputLeft() ? 1 : 0),
                    0,
                    hasProgress || hasOtherDifferences || isTimerAtWork);
        }

        /** Returns true if the awaited differences have changed. */
        private boolean readOutput() {
            Awaited before = lastRead == null ? Awaited.NOTHING : missing;
            readMs = time.nowMs();
            Outcome outcome = driver.read();
            missing =
                    outcome.equals(lastRead) && hadTimersWritten == timers.haveWritten() ? before : awaitedIn(outcome);
            hadTimersWritten = timers.haveWritten();
            lastRead = outcome;
            if (missing.differences().equals(before.differences())) {
                return false;
            }
            progress.onOutput(readMs);
            return true;
        }

        private boolean isAtWork() {
            return hasInputLeft() && progress.silenceMs() < RESTART_MS && !idleness.rests();
        }

        /** The first way to end: nothing is missing, and nothing has changed for this time. */
        @Override
        protected Duration quiet() {
            if (!isFirst) {
                return Duration.ofMillis(hasRestartedWithoutFault ? RESTART_MS : learned.quietMs());
            }
            // The requests of the test's own run are not known, so nothing is missing while they are still to come.
            return Duration.ofMillis(progress.isCaughtUp() ? LATE_REQUEST_MS : COMMIT_MS);
        }

        @Override
        protected boolean isAtRest() {
            return hasJustRead
                    && timers.areDone()
                    && progress.silenceUntilMs(readMs) >= quiet().toMillis()
                    && !(isFirst && mayWriteLater());
        }

        /** The test may have waited for a request that a timer sends, and that timer has another phase now. */
        private boolean mayWriteLater() {
            boolean rests = view.shows(Sign.RESTS);
            boolean hasTimer =
                    !rests && (view.shows(Sign.HAS_OTHER_TIMER) || progress.sinceRequestMs() < LATE_REQUEST_MS);
            return (hasTimer && progress.silenceMs() < learned.idleMs())
                    || (!(rests && timers.haveWritten())
                            && progress.elapsedMs()
                                    < Math.min(view.testDurationMs(), learned.patienceMs)
                                            + (hasTimer ? learned.idleMs() : 0));
        }

        /** The second way to end: something is missing, the application is idle, and no restart is left to try. */
        @Override
        protected boolean cannotComplete(Recovery soFar) {
            return probed != null || (!state.mayRestart() && isIdle());
        }

        private boolean isIdle() {
            return !isAtWork()
                    && !isFaultDue()
                    && lastRead != null
                    && timers.areDone()
                    && idleness.isIdle(missing, state.hasRestarted());
        }

        /** {@link Recovery} orders the restart of a disturbed application when it is no longer active, or at the time limit. */
        @Override
        protected StallDiagnosis diagnose(Duration silence) {
            if (!state.mayRestart()) {
                return StallDiagnosis.of();
            }
            return isIdle() ? StallDiagnosis.of(Fact.DISTURBED) : StallDiagnosis.of(Fact.DISTURBED, Fact.ACTIVE);
        }

        /** A restart brings out what the application keeps in a file or a table. It also brings back records that it has dropped. */
        @Override
        protected void carryOut(RecoveryDecision decision) {
            if (decision != RecoveryDecision.RESTART_IN_DOUBT) {
                return;
            }
            readOutput();
            // A slow reading is no silence of the application.
            progress.onStatus(driver.look());
            // A loss that is proven is not waited for, so it does not count as missing.
            boolean mayHideLoss = (!missing.isEmpty() || learned.hasDropped)
                    && !progress.status().backlog().isEmpty();
            // One that still moves its records, as through a retry topic, has given none up.
            // The shortest wait lasts the idle time, and begins before the silence.
            boolean pollsOn = (isIdle() || progress.silenceMs() >= learned.idleMs() / 2) && idleness.pollsOn();
            if (mayHideLoss && pollsOn && hasInputLeft() && purpose != Purpose.AFTER_PROBE) {
                Set<String> polls = idleness.polls();
                runSlowTimers();
                Copy copy = purpose == Purpose.SECOND_PROBE ? learned.otherCopies.element() : Copy.EQUAL;
                probed = new DropProbe(driver, time, learned).run(copy, polls);
                beforeDoubtfulStep = probed == DropProbe.Result.KEPT ? null : lastRead;
                return;
            }
            // No commit can tell of an application that never commits, or whose consumer still waits.
            if (mayHideLoss && (hasInputLeft() ? idleness.isConsumerWaiting() : pollsOn)) {
                beforeDoubtfulStep = lastRead;
                learned.hasBeenStuck |= hasInputLeft();
            }
            state = state.afterRestart(progress.isCaughtUp());
            driver.restart();
            progress.reset();
            timers.reset();
        }

        /** They have waited for the input, which may never be finished. A row that they would relay is no harm. */
        private void runSlowTimers() {
            if (!view.hasTimerBeyond(learned.idleMs())) {
                return;
            }
            timers.limitTo(learned.longestTimerMs);
            time.until(Duration.ofMillis(learned.idleMs()), () -> {
                progress.onStatus(driver.look());
                timers.advance(true, true);
                return timers.areDone();
            });
            readOutput();
        }
    }
}
