package io.tidemark.chaos.replay.loop;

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
import io.tidemark.chaos.time.Time;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One replay, from the start of the application to its end. {@link TrialLoop} calls its methods, and {@link EndOfReplay} waits after
 * the last portion of the input. That wait ends in one of three ways:
 *
 * <ul>
 *   <li>The application has committed its input, nothing is missing, and it has been quiet for a moment.
 *   <li>Something is missing, and the application is idle: it sends no request to a service, and gets or writes no record.
 *   <li>Something is missing, and nothing of it has come for {@link LearnedWaits#limitMs}.
 * </ul>
 *
 * In the last two cases, an application that has had a fault is first restarted, once, and the wait begins again. The output is compared in
 * each case. But if input is left uncommitted, the replay is {@link Ending#UNFINISHED} and proves no loss.
 */
abstract class OneReplay implements TrialLoop.Run {
    /** Longer than the default of {@code auto.commit.interval.ms}. */
    private static final long COMMIT_MS = 6_000;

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
    private final Function<Outcome, Set<String>> awaited;
    private final boolean isFirst;
    private final ProgressTimer progress;
    private ReplayState state = ReplayState.SENDING;

    /**
     * @param awaited returns a text for each difference in an outcome that a later write could still mend, and that is worth a long wait
     * @param isFirst true for the first replay of a burst, which finds out what the application leaves uncommitted
     */
    OneReplay(
            ReplayDriver driver,
            Time time,
            LearnedWaits learned,
            Optional<Fault> fault,
            Function<Outcome, Set<String>> awaited,
            boolean isFirst) {
        this.driver = driver;
        this.time = time;
        this.learned = learned;
        this.faultKind = fault.map(Fault::kind);
        this.awaited = awaited;
        this.isFirst = isFirst;
        this.progress = new ProgressTimer(time, learned.lastingBacklog);
    }

    /** Gets the result of the run. */
    abstract void onEnd(Ending ending);

    /** The application may first have to finish the records of earlier tests. */
    @Override
    public void begin() {
        if (new BeforePortion(true).await() != ApplicationWait.End.FINISHED) {
            throw new CannotReplay("the application has not asked for records within " + learned.patienceMs / 1000
                    + " s of its start. Its log should say why");
        }
        driver.begin();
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
        return state.hasMoreInput() ? new BeforePortion(false) : new EndOfReplay();
    }

    @Override
    public boolean isFaultDue() {
        return progress.status().hasFaultBegun() && !state.hasFaultEnded();
    }

    @Override
    public void endFault() {
        state = state.afterFault();
        driver.endFault(() -> progress.isCaughtUp(driver.look())
                && awaited.apply(driver.read()).isEmpty());
    }

    /** All input was sent by now, because a wait before a portion misses nothing and is never given up. So the progress tells all. */
    @Override
    public void close(ApplicationWait.End end) {
        if (hasInputLeft()) {
            learned.hasBeenStuck = true;
            onEnd(Ending.UNFINISHED);
            return;
        }
        if (faultKind.isEmpty()) {
            learned.durationMs = Math.max(learned.durationMs, progress.durationMs());
            learned.tailMs = Math.max(learned.tailMs, progress.tailMs());
        }
        if (isFirst) {
            learned.lastingBacklog.addAll(progress.status().backlog());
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
            return new OutputStatus(0, 0, progress.onStatus(driver.look()));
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
        private Set<String> differences = Set.of();
        private @Nullable Outcome lastRead;
        private long readMs;
        private boolean hasJustRead;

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
        }

        @Override
        protected OutputStatus look() {
            boolean wasCaughtUp = progress.isCaughtUp();
            boolean hasProgress = progress.onStatus(driver.look());
            // The look that sees the last commit reads nothing, so that a slow reading falls into the quiet time.
            hasJustRead = !isFaultDue()
                    && !isAtWork()
                    && wasCaughtUp == progress.isCaughtUp()
                    && (lastRead == null || time.hasPassed(BETWEEN_READINGS, readMs));
            boolean hasOtherDifferences = hasJustRead && readOutput();
            return new OutputStatus(
                    differences.size() + (hasInputLeft() ? 1 : 0), 0, hasProgress || hasOtherDifferences);
        }

        /** Returns true if the awaited differences have changed. */
        private boolean readOutput() {
            Set<String> before = differences;
            readMs = time.nowMs();
            Outcome outcome = driver.read();
            differences = outcome.equals(lastRead) ? before : awaited.apply(outcome);
            lastRead = outcome;
            if (differences.equals(before)) {
                return false;
            }
            progress.onOutput(readMs);
            return true;
        }

        private boolean isAtWork() {
            return hasInputLeft() && progress.silenceMs() < RESTART_MS;
        }

        /** The first way to end: nothing is missing, and nothing has changed for this time. */
        @Override
        protected Duration quiet() {
            if (!isFirst) {
                return Duration.ofMillis(learned.quietMs());
            }
            // The requests of the test's own run are not known, so nothing is missing while they are still to come.
            return Duration.ofMillis(Math.max(
                    progress.isCaughtUp() ? LATE_REQUEST_MS : COMMIT_MS,
                    progress.sinceRequestMs() < LATE_REQUEST_MS ? learned.idleMs() : 0));
        }

        @Override
        protected boolean isAtRest() {
            return hasJustRead && progress.silenceUntilMs(readMs) >= quiet().toMillis();
        }

        /** The second way to end: something is missing, the application is idle, and no restart is left to try. */
        @Override
        protected boolean cannotComplete(Recovery soFar) {
            return !state.mayRestart() && isIdle();
        }

        private boolean isIdle() {
            if (isAtWork() || isFaultDue() || (state.hasRestarted() && !progress.isCaughtUp())) {
                return false;
            }
            if (!progress.isCaughtUp()
                    && faultKind.filter(learned.stallingFaults::contains).isPresent()) {
                return progress.silenceMs() >= RESTART_MS + learned.durationMs;
            }
            // A poller may find its work much later, for example when a lease has run out.
            return Math.min(progress.silenceMs(), progress.sinceRequestMs())
                    >= (state.hasRestarted() ? RESTART_MS + 2 * learned.tailMs : learned.idleMs());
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
            if (decision == RecoveryDecision.RESTART_IN_DOUBT) {
                state = state.afterRestart(progress.isCaughtUp());
                driver.restart();
                progress.reset();
            }
        }
    }
}
