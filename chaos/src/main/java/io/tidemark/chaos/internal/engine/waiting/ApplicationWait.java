package io.tidemark.chaos.internal.engine.waiting;

import io.tidemark.chaos.internal.time.Time;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One wait for an application. <b>It has finished when nothing is missing, it is at rest, and nothing has changed for a quiet
 * time.</b> While something is missing, a {@link Recovery} decides when it is restarted, and when waiting is in vain. A subclass
 * says what it waits for.
 */
public abstract class ApplicationWait {
    protected final Time time;
    private final Timeouts timeouts;
    private final String fault;
    private final EarlierStalls earlierStalls;
    private @Nullable Recovery recovery;
    private @Nullable Long completeMs;
    private @Nullable End end;
    private long changedMs;

    /** How a wait has ended. */
    public enum End {
        FINISHED,
        /** Nothing is missing, but the application has not become quiet in time. */
        RESTLESS,
        /** Something stays missing. */
        UNFINISHED,
        /** The condition of {@link #awaitOr} holds. */
        INTERRUPTED
    }

    /** Creates a wait that restarts nothing. */
    protected ApplicationWait(Time time, Duration patience) {
        this(time, new Timeouts(patience, Duration.ZERO, false), "", new EarlierStalls());
    }

    /** See {@link Recovery#Recovery} for the last two arguments. */
    protected ApplicationWait(Time time, Timeouts timeouts, String fault, EarlierStalls earlierStalls) {
        this.time = time;
        this.timeouts = timeouts;
        this.fault = fault;
        this.earlierStalls = earlierStalls;
        this.changedMs = time.nowMs();
    }

    /** Waits until something is no longer missing, and returns false if it stays so for this time. */
    public static boolean awaitWithin(Time time, Duration patience, BooleanSupplier isThere) {
        return new ApplicationWait(time, patience) {
                    @Override
                    protected OutputStatus look() {
                        return new OutputStatus(isThere.getAsBoolean() ? 0 : 1, 0, false);
                    }
                }.await()
                == End.FINISHED;
    }

    protected abstract OutputStatus look();

    protected Duration quiet() {
        return Duration.ZERO;
    }

    protected boolean isAtRest() {
        return true;
    }

    /**
     * Returns true if the wait ends although the application has not become quiet.
     *
     * @param sinceComplete the time since the first look at which nothing was missing
     */
    protected boolean hasHadItsTime(Duration sinceComplete) {
        return sinceComplete.compareTo(timeouts.patience()) >= 0;
    }

    /** Returns true if waiting cannot bring what is missing. Is asked from time to time while nothing changes. */
    protected boolean cannotComplete(Recovery soFar) {
        return false;
    }

    protected Set<Fact> diagnose() {
        return Set.of();
    }

    /** Sends input, restarts the application, or notes that the wait is given up. */
    protected void carryOut(RecoveryDecision decision) {}

    /** Returns the time since the last change. */
    protected final Duration silence() {
        return time.since(changedMs);
    }

    public final End await() {
        return awaitOr(() -> false);
    }

    public final End awaitOr(BooleanSupplier condition) {
        time.until(() -> {
            end = condition.getAsBoolean() ? End.INTERRUPTED : step();
            return end != null;
        });
        return Objects.requireNonNull(end);
    }

    private @Nullable End step() {
        OutputStatus look = look();
        changedMs = look.hasChanged() ? time.nowMs() : changedMs;
        if (look.missing() > 0) {
            return recover(look) ? null : End.UNFINISHED;
        }
        // An aggregate that counts twice passes through its right value, and then gets a new recovery.
        recovery = null;
        completeMs = Objects.requireNonNullElse(completeMs, time.nowMs());
        if (time.hasPassed(quiet(), changedMs) && isAtRest()) {
            return End.FINISHED;
        }
        return hasHadItsTime(time.since(completeMs)) ? End.RESTLESS : null;
    }

    /** Returns false if the wait is given up. */
    private boolean recover(OutputStatus look) {
        long nowNanos = TimeUnit.MILLISECONDS.toNanos(time.nowMs());
        Recovery open = recovery == null ? new Recovery(timeouts, fault, earlierStalls, nowNanos) : recovery;
        recovery = open;
        RecoveryDecision decision = open.onLook(look, nowNanos);
        if (decision == RecoveryDecision.EXAMINE) {
            return !cannotComplete(open);
        }
        decision = decision == RecoveryDecision.DIAGNOSE ? open.onDiagnosis(diagnose()) : decision;
        if (decision != RecoveryDecision.WAIT) {
            completeMs = null;
            carryOut(decision);
        }
        return decision != RecoveryDecision.GIVE_UP && decision != RecoveryDecision.GIVE_UP_UNPROVEN;
    }
}
