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
 * One replay, from the start of the application to its end. An application that has become idle after a fault, while something is
 * missing, is restarted once.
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
    private ReplayDriver.Status seen = new ReplayDriver.Status(false, false, Set.of(), 0, 0);
    private boolean hasMoreInput;
    private boolean isCaughtUp;
    private boolean hasFaultEnded;
    private boolean hasRestarted;
    private boolean wasStalled;
    private long beginMs;
    private long movedMs;
    private long requestMs;
    private long caughtUpMs;

    /** @param awaited returns a text for each thing in an outcome that is worth a long wait */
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
    }

    /** Gets the result of the run. */
    abstract void onEnd(Ending ending);

    /** The application may first have to finish the records of earlier tests. */
    @Override
    public void begin() {
        if (new Pause(true).await() != ApplicationWait.End.FINISHED) {
            throw new CannotReplay("the application has not asked for records within " + learned.patienceMs / 1000
                    + " s of its start. Its log should say why");
        }
        driver.begin();
    }

    @Override
    public void send() {
        hasMoreInput = driver.send();
    }

    @Override
    public boolean hasMoreInput() {
        return hasMoreInput;
    }

    @Override
    public ApplicationWait nextWait() {
        beginWait();
        return hasMoreInput ? new Pause(false) : new Settling();
    }

    @Override
    public boolean isFaultDue() {
        return seen.hasFaultBegun() && !hasFaultEnded;
    }

    @Override
    public void endFault() {
        hasFaultEnded = true;
        driver.endFault(
                () -> isCaughtUp(driver.look()) && awaited.apply(driver.read()).isEmpty());
    }

    @Override
    public void close(ApplicationWait.End end) {
        if (!isCaughtUp && !isFirst) {
            learned.hasBeenStuck = true;
            onEnd(Ending.UNFINISHED);
            return;
        }
        if (faultKind.isEmpty()) {
            learned.durationMs = Math.max(learned.durationMs, movedMs - beginMs);
            learned.tailMs = Math.max(learned.tailMs, movedMs - caughtUpMs);
        }
        if (isFirst) {
            learned.lastingBacklog.addAll(seen.backlog());
        }
        faultKind.filter(kind -> wasStalled).ifPresent(learned.stallingFaults::add);
        onEnd(wasStalled ? Ending.RESTARTED : Ending.FINISHED);
    }

    private void beginWait() {
        beginMs = time.nowMs();
        movedMs = beginMs;
        requestMs = beginMs;
        isCaughtUp = false;
    }

    /** Looks at the application. Returns true if it has got on with its work. */
    private boolean hasMoved() {
        ReplayDriver.Status before = seen;
        boolean wasCaughtUp = isCaughtUp;
        seen = driver.look();
        isCaughtUp = isCaughtUp(seen);
        // An instance that is starting or rebalancing has not had its turn.
        boolean hasMoved = seen.work() != before.work() || isCaughtUp != wasCaughtUp || !seen.isReady();
        movedMs = hasMoved ? time.nowMs() : movedMs;
        caughtUpMs = isCaughtUp && wasCaughtUp ? caughtUpMs : time.nowMs();
        requestMs = seen.requests() == before.requests() ? requestMs : time.nowMs();
        return hasMoved;
    }

    private boolean isCaughtUp(ReplayDriver.Status look) {
        return look.isReady() && learned.lastingBacklog.containsAll(look.backlog());
    }

    /** The wait before a portion of the input. */
    private final class Pause extends ApplicationWait {
        private final boolean isAtStart;

        Pause(boolean isAtStart) {
            super(OneReplay.this.time, Duration.ofMillis(learned.patienceMs));
            this.isAtStart = isAtStart;
        }

        @Override
        protected OutputStatus look() {
            return new OutputStatus(0, 0, hasMoved());
        }

        /** After a fault the next portion waits a moment, or a rebalance could drop it together with the earlier ones. */
        @Override
        protected Duration quiet() {
            if (isAtStart) {
                return Duration.ofMillis(isCaughtUp ? 0 : COMMIT_MS);
            }
            return Duration.ofMillis(
                    hasFaultEnded ? LearnedWaits.MOMENT_MS : isCaughtUp ? learned.quietMs() : PORTION_MS);
        }
    }

    /** The wait after the last portion. */
    private final class Settling extends ApplicationWait {
        private Set<String> open = Set.of();
        private @Nullable Outcome lastRead;
        private long readMs;
        private boolean hasJustRead;

        Settling() {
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
            boolean wasCaughtUp = isCaughtUp;
            boolean hasMoved = hasMoved();
            Set<String> before = open;
            // The look that sees the last commit reads nothing, so that a slow reading falls into the quiet time.
            hasJustRead = !isFaultDue()
                    && !isAtWork()
                    && wasCaughtUp == isCaughtUp
                    && (lastRead == null || time.hasPassed(BETWEEN_READINGS, readMs));
            if (hasJustRead) {
                readMs = time.nowMs();
                Outcome outcome = driver.read();
                open = outcome.equals(lastRead) ? open : awaited.apply(outcome);
                lastRead = outcome;
                movedMs = open.equals(before) ? movedMs : readMs;
            }
            return new OutputStatus(open.size() + (isCaughtUp || isFirst ? 0 : 1), 0, hasMoved || !open.equals(before));
        }

        private boolean isAtWork() {
            return !isCaughtUp && !isFirst && time.nowMs() - movedMs < RESTART_MS;
        }

        @Override
        protected Duration quiet() {
            // The requests of the test's own run are not known, so nothing is missing while they are still to come.
            long firstMs = Math.max(
                    isCaughtUp ? LATE_REQUEST_MS : COMMIT_MS,
                    time.nowMs() - requestMs < LATE_REQUEST_MS ? learned.idleMs() : 0);
            return Duration.ofMillis(isFirst ? firstMs : learned.quietMs());
        }

        @Override
        protected boolean isAtRest() {
            return hasJustRead && readMs - movedMs >= quiet().toMillis();
        }

        @Override
        protected boolean cannotComplete(Recovery soFar) {
            return !mayRestart() && isIdle();
        }

        private boolean mayRestart() {
            return hasFaultEnded && !hasRestarted;
        }

        private boolean isIdle() {
            long silenceMs = time.nowMs() - movedMs;
            if (isAtWork() || isFaultDue() || (hasRestarted && !isCaughtUp)) {
                return false;
            }
            if (!isCaughtUp
                    && faultKind.filter(learned.stallingFaults::contains).isPresent()) {
                return silenceMs >= RESTART_MS + learned.durationMs;
            }
            // A poller may find its work much later, for example when a lease has run out.
            return Math.min(silenceMs, time.nowMs() - requestMs)
                    >= (hasRestarted ? RESTART_MS + 2 * learned.tailMs : learned.idleMs());
        }

        @Override
        protected StallDiagnosis diagnose(Duration silence) {
            return !mayRestart()
                    ? StallDiagnosis.of()
                    : isIdle() ? StallDiagnosis.of(Fact.DISTURBED) : StallDiagnosis.of(Fact.DISTURBED, Fact.ACTIVE);
        }

        /** A restart brings out what the application keeps in a file or a table. It also brings back records that it has dropped. */
        @Override
        protected void carryOut(RecoveryDecision decision) {
            if (decision == RecoveryDecision.RESTART_IN_DOUBT) {
                hasRestarted = true;
                wasStalled = !isCaughtUp;
                driver.restart();
                beginWait();
            }
        }
    }
}
