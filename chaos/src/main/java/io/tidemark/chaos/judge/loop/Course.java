package io.tidemark.chaos.judge.loop;

import io.tidemark.chaos.judge.recover.Decision;
import io.tidemark.chaos.judge.recover.Diagnosis;
import io.tidemark.chaos.judge.recover.Look;
import io.tidemark.chaos.judge.recover.Precedents;
import io.tidemark.chaos.judge.recover.Recovery;
import io.tidemark.chaos.judge.recover.Timeouts;
import io.tidemark.chaos.time.Time;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One wait for an application. <b>It has finished when nothing is missing, it is at rest, and nothing has changed for a quiet
 * time.</b> While something is missing, a {@link Recovery} decides when it is restarted, and when waiting is in vain. A subclass
 * says what it waits for.
 */
public abstract class Course {
    protected final Time time;
    private final Timeouts timeouts;
    private final String fault;
    private final Precedents precedents;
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
    protected Course(Time time, Duration patience) {
        this(time, new Timeouts(patience, Duration.ZERO, false, false), "", new Precedents());
    }

    /** See {@link Recovery#Recovery} for the last two arguments. */
    protected Course(Time time, Timeouts timeouts, String fault, Precedents precedents) {
        this.time = time;
        this.timeouts = timeouts;
        this.fault = fault;
        this.precedents = precedents;
        this.changedMs = time.nowMs();
    }

    /** Waits until something is no longer missing, and returns false if it stays so for this time. */
    public static boolean awaitWithin(Time time, Duration patience, BooleanSupplier isThere) {
        return new Course(time, patience) {
                    @Override
                    protected Look look() {
                        return new Look(isThere.getAsBoolean() ? 0 : 1, 0, false);
                    }
                }.await()
                == End.FINISHED;
    }

    protected abstract Look look();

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
    protected boolean isInVain(Recovery soFar) {
        return false;
    }

    /** @param silence for how long nothing that is missing has come */
    protected Diagnosis diagnose(Duration silence) {
        return Diagnosis.of();
    }

    /** Sends input, restarts the application, or notes that the wait is given up. */
    protected void carryOut(Decision decision) {}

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
        Look look = look();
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
    private boolean recover(Look look) {
        long nowNanos = TimeUnit.MILLISECONDS.toNanos(time.nowMs());
        Recovery open = recovery == null ? new Recovery(timeouts, fault, precedents, nowNanos) : recovery;
        recovery = open;
        Decision decision = open.onLook(look, nowNanos);
        if (decision == Decision.EXAMINE) {
            return !isInVain(open);
        }
        decision = decision == Decision.DIAGNOSE ? open.onDiagnosis(diagnose(open.silence())) : decision;
        if (decision != Decision.WAIT) {
            completeMs = null;
            carryOut(decision);
        }
        return decision != Decision.GIVE_UP && decision != Decision.GIVE_UP_UNPROVEN;
    }
}
