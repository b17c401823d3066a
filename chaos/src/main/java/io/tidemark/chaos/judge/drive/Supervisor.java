package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.recover.Decision;
import io.tidemark.chaos.judge.recover.Look;
import io.tidemark.chaos.judge.recover.Precedents;
import io.tidemark.chaos.judge.recover.Recovery;
import io.tidemark.chaos.judge.recover.Timeouts;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.chaos.judge.report.Policy.Option;
import io.tidemark.chaos.judge.report.Progress.Guess;
import io.tidemark.chaos.judge.report.Question;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.chaos.time.SystemTime;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Runs a {@link Recovery} for each wait in wall time, and carries out its decisions. */
final class Supervisor {
    private final Harness harness;
    private final Diagnostics diagnostics;
    private final Precedents precedents = new Precedents();
    private Fault fault = Fault.NONE;
    private boolean hasRestartedInDoubt;
    private boolean isUnproven;

    /**
     * What the application has to recover from.
     *
     * @param words for example {@code a broken connection to ledger-db}; a part of a question, and so equal in each release
     * @param sendMore sends further input that covers no loss
     */
    record Fault(String words, boolean breaksConnections, Runnable sendMore) {
        static final Fault NONE = new Fault("a silence between the trials", false, () -> {});
    }

    /** What one wait is for. */
    interface Awaited {
        Look look();

        /**
         * Returns true if waiting cannot mend the output.
         *
         * @param onInput is to be called if that sends input
         */
        default boolean isWrongForGood(Runnable onInput) {
            return false;
        }

        /** Returns true if only the memory or a file of the instances can still have the missing records. */
        default boolean isKeptNowhere() {
            return false;
        }

        default void onRestart() {}
    }

    Supervisor(Harness harness) {
        this.harness = harness;
        this.diagnostics = new Diagnostics(harness);
    }

    /** Sets the fault before the next waits. */
    void follow(Fault next) {
        fault = next;
    }

    /** Waits until a condition holds, or until waiting is in vain. */
    void await(BooleanSupplier isOver, Awaited awaited, Duration latency) {
        Timeouts timeouts = new Timeouts(
                harness.test().patience(),
                latency,
                harness.test().source() != null,
                harness.test().policy().has(Option.RESTARTS_LATE));
        Recovery recovery = new Recovery(timeouts, fault.words(), precedents, SystemTime.nanos());
        long exchanges = harness.traffic().services().exchanges();
        harness.waits().until(() -> {
            if (isOver.getAsBoolean()) {
                return true;
            }
            Decision decision = recovery.onLook(awaited.look(), SystemTime.nanos());
            if (decision == Decision.DIAGNOSE) {
                boolean isCutOff = fault.breaksConnections()
                        && harness.traffic().services().exchanges() == exchanges;
                decision = recovery.onDiagnosis(
                        diagnostics.diagnose(recovery.silence(), awaited.isKeptNowhere(), isCutOff));
            }
            return carryOut(decision, recovery, awaited);
        });
    }

    /** Returns true if the wait ends. */
    private boolean carryOut(Decision decision, Recovery recovery, Awaited awaited) {
        switch (decision) {
            case WAIT, DIAGNOSE -> {}
            case EXAMINE -> {
                return examine(recovery, awaited);
            }
            case SEND_MORE -> fault.sendMore().run();
            case RESTART, RESTART_IN_DOUBT -> {
                hasRestartedInDoubt |= decision == Decision.RESTART_IN_DOUBT;
                harness.instances().restartDisturbed();
                awaited.onRestart();
            }
            case RESTART_ALL -> {
                harness.instances().restartAll();
                awaited.onRestart();
            }
            case RESTART_FINISHED -> {
                harness.instances().restartFinished();
                awaited.onRestart();
            }
            case GIVE_UP -> {
                return true;
            }
            case GIVE_UP_UNPROVEN -> {
                isUnproven = true;
                harness.giveUp(
                        "the application was running, but has not asked for its input within "
                                + harness.test().patience().toMillis()
                                + " ms. If the machine is busy or the application is"
                                + " slow to start, raise patience(duration). Otherwise its log or a thread dump shows where it hangs");
                return true;
            }
        }
        return false;
    }

    private boolean examine(Recovery recovery, Awaited awaited) {
        if (awaited.isWrongForGood(recovery::onInput)) {
            return true;
        }
        if (recovery.suspectsLoss() && harness.areGroupsStable(false) && awaited.isKeptNowhere()) {
            harness.progress()
                    .hint(
                            Guess.LOSS,
                            () -> "The output is probably lost: the offsets of its input are committed, and a"
                                    + " restart has not brought it. Only a place that the test cannot see, such as a file, may still hold it.");
        }
        return false;
    }

    /**
     * Ends the time after a fault. Returns true, and asks a question, if the output has come only after a restart that may
     * have hidden a loss.
     *
     * @param isRight true if the output is complete and right now
     */
    boolean conclude(boolean isRight) {
        boolean isOpen = hasRestartedInDoubt && isRight;
        if (isOpen) {
            harness.coverage()
                    .ask(
                            new Question(
                                    "a restart after " + fault.words(),
                                    "After " + fault.words()
                                            + ", the application was running but wrote no output until the test"
                                            + " restarted it. A restart also brings back records that the application has dropped. "
                                            + (harness.test().policy().has(Option.RESTARTS_LATE)
                                                    ? "If it only pauses for longer than "
                                                            + harness.test()
                                                                    .patience()
                                                                    .toMillis() + " ms, raise patience(duration)"
                                                    : "If it only pauses, use verify(), which waits longer"),
                                    "Is it certain that the application never goes on in this state, and that something restarts it?"));
        }
        hasRestartedInDoubt = false;
        fault = Fault.NONE;
        return isOpen;
    }

    /** Returns true if a wait has ended while the application did not answer. */
    boolean isUnproven() {
        return isUnproven;
    }

    /** Returns false for output that is only late, if the application has not had its turn. */
    boolean isProven(Violation violation) {
        return !isUnproven || (violation.damage() != Damage.UNPROCESSED && violation.damage() != Damage.WRONG_VALUE);
    }
}
