package io.tidemark.chaos.internal.engine.waiting;

import java.time.Duration;
import java.util.Set;

/**
 * One wait for missing output: looks and diagnoses in, decisions out. The driver ends the wait when nothing is missing.
 *
 * <pre>
 *            stalled: SEND_MORE                out of patience: RESTART_IN_DOUBT
 *   WAITING --------------------> PROMPTED -------------------------------------> RESTARTED
 *
 *   any state:        out of patience, and an instance may have ended: RESTART_FINISHED
 *   any state:        out of patience, and nothing is left to try: GIVE_UP or GIVE_UP_UNPROVEN
 * </pre>
 *
 * The application has <i>stalled</i> if the number of missing outputs has not fallen for a while. The patience begins again
 * at any progress, so a slow application only makes the wait longer.
 */
public final class Recovery {
    private enum State {
        WAITING,
        PROMPTED,
        RESTARTED
    }

    private final Timeouts timeouts;
    private final String fault;
    private final EarlierStalls earlierStalls;

    private State state = State.WAITING;
    private boolean hasRestartedFinished;
    private int leastMissing = Integer.MAX_VALUE;
    private boolean expectsMoreMissing;
    private long work = Long.MIN_VALUE;

    private long lookNanos;
    private boolean wasLastGapLong;
    /** The time since the beginning, without that in which the JVM stood still. The next fields are values of it. */
    private long elapsedNanos;

    private long outputNanos;
    private long progressNanos;
    private long examinedNanos;
    private long diagnosedNanos;

    /** @param fault names what has disturbed the application; equal for faults that raise the same question */
    public Recovery(Timeouts timeouts, String fault, EarlierStalls earlierStalls, long nowNanos) {
        this.timeouts = timeouts;
        this.fault = fault;
        this.earlierStalls = earlierStalls;
        this.lookNanos = nowNanos;
    }

    /** Returns {@code WAIT}, {@code EXAMINE} or {@code DIAGNOSE}. */
    public RecoveryDecision onLook(OutputStatus look, long nowNanos) {
        advanceTo(nowNanos);
        if (look.missing() < leastMissing) {
            hasRestartedFinished = false;
            outputNanos = elapsedNanos;
            progressNanos = elapsedNanos;
        }
        leastMissing = expectsMoreMissing ? look.missing() : Math.min(leastMissing, look.missing());
        expectsMoreMissing = false;
        if (look.work() > work) {
            work = look.work();
            progressNanos = elapsedNanos;
        }
        if (look.hasChanged()) {
            examinedNanos = elapsedNanos;
        }
        boolean isExaminationDue = hasPassed(timeouts.quiet(), examinedNanos);
        boolean isDiagnosisDue =
                (isOutOfPatience() || hasStalled()) && hasPassed(Timeouts.BETWEEN_DIAGNOSES, diagnosedNanos);
        // They take turns, so that slow looks starve neither.
        if (isExaminationDue && (!isDiagnosisDue || examinedNanos <= diagnosedNanos)) {
            examinedNanos = elapsedNanos;
            return RecoveryDecision.EXAMINE;
        }
        return isDiagnosisDue ? RecoveryDecision.DIAGNOSE : RecoveryDecision.WAIT;
    }

    /** Says that the driver has sent more input, whose output is missing at the next look. */
    public void onInput() {
        expectsMoreMissing = true;
    }

    /** Answers the {@code DIAGNOSE} of the last look. */
    public RecoveryDecision onDiagnosis(Set<Fact> seen) {
        diagnosedNanos = elapsedNanos;
        if (isOutOfPatience() && seen.contains(Fact.FINISHED) && !hasRestartedFinished) {
            hasRestartedFinished = true;
            return restart(RecoveryDecision.RESTART_FINISHED);
        }
        if ((isOutOfPatience() || hasStalled()) && seen.contains(Fact.DISTURBED) && state != State.RESTARTED) {
            return helpDisturbed();
        }
        if (!isOutOfPatience()) {
            return RecoveryDecision.WAIT;
        }
        return seen.contains(Fact.UNRESPONSIVE) ? RecoveryDecision.GIVE_UP_UNPROVEN : RecoveryDecision.GIVE_UP;
    }

    private RecoveryDecision helpDisturbed() {
        // A second long wait could only raise the same question again.
        boolean isOpen = earlierStalls.openFaults.contains(fault) && state == State.PROMPTED;
        if (isOutOfPatience() || (isOpen && hasPassed(timeouts.stalled(), progressNanos))) {
            state = State.RESTARTED;
            earlierStalls.openFaults.add(fault);
            return restart(RecoveryDecision.RESTART_IN_DOUBT);
        }
        if (state == State.WAITING) {
            state = State.PROMPTED;
            onInput();
            return RecoveryDecision.SEND_MORE;
        }
        return RecoveryDecision.WAIT;
    }

    private RecoveryDecision restart(RecoveryDecision how) {
        outputNanos = elapsedNanos;
        progressNanos = elapsedNanos;
        return how;
    }

    /** Returns true if no missing output has come for a while, counted from the last restart. */
    public boolean hasStalled() {
        return hasPassed(timeouts.stalled(), outputNanos);
    }

    /** Of several long gaps in a row only the first is left out: the looks themselves are slow. */
    private void advanceTo(long nowNanos) {
        long gapNanos = nowNanos - lookNanos;
        boolean isLong = gapNanos > Timeouts.LONG_GAP.toNanos();
        elapsedNanos += isLong && !wasLastGapLong ? 0 : gapNanos;
        wasLastGapLong = isLong;
        lookNanos = nowNanos;
    }

    private boolean isOutOfPatience() {
        return hasPassed(timeouts.patience(), progressNanos);
    }

    private boolean hasPassed(Duration time, long sinceNanos) {
        return Duration.ofNanos(elapsedNanos - sinceNanos).compareTo(time) >= 0;
    }
}
