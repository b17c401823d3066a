package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.waiting.EarlierStalls;
import io.tidemark.chaos.internal.engine.waiting.RecoveryDecision;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Keeps what the waits of a run have shown of the application, and asks about output that only the restart of a running instance has brought. */
public final class Supervisor {
    final EarlierStalls earlierStalls = new EarlierStalls();

    /** The faults that were repeated because a restart had left a trial open. */
    final Set<String> repeatedFaults = new HashSet<>();

    /** The fault that the next waits follow. */
    Fault fault = Fault.NONE;

    /** True as long as the application has committed all input after each trial. */
    boolean commitsAll;

    /** True if a wait has lasted for the whole patience. Later input may have overwritten what it lacked. */
    boolean hasWaitedInVain;

    private final RunState run;
    private Fault previous = Fault.NONE;
    private boolean hasRestartedInDoubt;
    private Optional<String> errorAtRestart = Optional.empty();
    private boolean isUnproven;

    /**
     * What the application has to recover from.
     *
     * @param words for example {@code a broken connection to ledger-db}; a part of a question, and so equal in each release
     * @param shown the same with the short name of its step
     * @param sendMore sends further input that covers no loss
     */
    record Fault(String words, String shown, Runnable sendMore) {
        private static final String SILENCE = "a silence between the trials";
        static final Fault NONE = new Fault(SILENCE, SILENCE, () -> {});
    }

    Supervisor(RunState run) {
        this.run = run;
    }

    /** Notes what was done about missing output. */
    public void note(RecoveryDecision decision) {
        if (decision == RecoveryDecision.RESTART_IN_DOUBT) {
            hasRestartedInDoubt = true;
            errorAtRestart = run.application.lastError();
        }
        hasWaitedInVain |= decision == RecoveryDecision.GIVE_UP;
        if (decision == RecoveryDecision.GIVE_UP_UNPROVEN) {
            isUnproven = true;
            run.giveUp(
                    "the application was running, but has not asked for its input within "
                            + run.terms.patience().toMillis()
                            + " ms. If the machine is busy or the application is"
                            + " slow to start, raise patience(duration). Otherwise its log or a thread dump shows where it hangs");
        }
    }

    /** Returns true if a running instance was restarted since the fault. */
    boolean hasRestartedInDoubt() {
        return hasRestartedInDoubt;
    }

    /** Returns true if the test has said that something restarts the application after the present fault. */
    boolean allowsRestart() {
        return run.coverage.allows(differenceOf(fault));
    }

    /**
     * Ends the time after a fault. Returns true, and asks a question, if the output has come only after the restart of a running instance.
     *
     * @param isRight true if the output is complete and right now
     */
    boolean conclude(boolean isRight) {
        boolean isOpen = hasRestartedInDoubt && isRight;
        if (isOpen) {
            ask(fault, "wrote no output", errorAtRestart);
        }
        hasRestartedInDoubt = false;
        previous = fault;
        fault = Fault.NONE;
        return isOpen;
    }

    /** Restarts an application that has set all input aside since the previous fault, and asks about that. */
    void restartAfterDeadLetters() {
        ask(previous, "set all input aside", run.application.lastError());
        run.application.restart(RecoveryDecision.RESTART_IN_DOUBT);
    }

    private void ask(Fault after, String symptom, Optional<String> error) {
        run.coverage.ask(new Question(
                differenceOf(after),
                "After " + after.shown() + ", the application was running but " + symptom
                        + " until the test restarted it. "
                        + error.map(text -> "Its last error was [" + text + "]. ")
                                .orElse("")
                        + "A restart also brings back records that the application has dropped. "
                        + "If it only pauses for longer than "
                        + run.terms.patience().toMillis() + " ms, raise patience(duration)",
                "Is it certain that the application never goes on in this state, and that something restarts it?"));
    }

    private static String differenceOf(Fault after) {
        return "a restart after " + after.words();
    }

    /** Returns true if a wait has ended while the application did not answer. */
    boolean isUnproven() {
        return isUnproven;
    }

    /** Returns false for output that is only late, if the application has not had its turn. */
    public boolean isProven(Violation violation) {
        return !isUnproven || (violation.damage() != Damage.UNPROCESSED && violation.damage() != Damage.WRONG_VALUE);
    }
}
