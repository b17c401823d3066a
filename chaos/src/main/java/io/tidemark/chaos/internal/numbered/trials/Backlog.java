package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.report.Progress;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.waiting.ApplicationWait;
import io.tidemark.chaos.internal.engine.waiting.OutputStatus;
import io.tidemark.chaos.internal.engine.waiting.Recovery;
import io.tidemark.chaos.internal.engine.waiting.RecoveryDecision;
import io.tidemark.chaos.internal.engine.waiting.Timeouts;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.chaos.internal.numbered.recording.ApplicationUnderTest.Commits;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The output that is missing for the input so far, and the waits for it. A wait lasts for the patience of the test, unless it is certain
 * that waiting cannot mend the output.
 */
public final class Backlog {
    /** How often more records are sent in one wait, to see whether the application has gone on. */
    private static final int MOST_PROBES = 3;

    private static final int MOST_PROBED_KEYS = 50;

    private final RunState run;
    private final List<OutputCheck> checks;
    private List<Input> inputs = List.of();
    private int size;
    private int deliveriesAtProbe;
    private long changes;
    private boolean hasProvenLack;
    private boolean wasCutShort;
    private Duration latency = Duration.ZERO;

    Backlog(RunState run, List<OutputCheck> checks) {
        this.run = run;
        this.checks = checks;
    }

    /** Waits for the output of the records that were just sent, and keeps the time. Returns false if it stays missing. */
    public boolean measureLatency() {
        long sentMs = run.application.time().nowMs();
        boolean isComplete = awaitEmptyOr(() -> false);
        latency = run.application.time().since(sentMs);
        return isComplete;
    }

    public Duration latency() {
        return latency;
    }

    /** Returns the input as it was at the last look. */
    public List<Input> inputs() {
        return inputs;
    }

    /** Returns true if output was missing at the last look. */
    public boolean wasLacking() {
        return size > 0;
    }

    /** Returns true if this holds for any output. */
    public boolean any(Predicate<OutputCheck> property) {
        return checks.stream().anyMatch(property);
    }

    Set<Long> allowedRepeats() {
        return checks.stream().flatMap(check -> check.allowedRepeats().stream()).collect(Collectors.toSet());
    }

    /** Returns how many inputs were not set aside at the last look. */
    long notSetAside() {
        return inputs.size()
                - Math.max(
                        inputs.stream()
                                .filter(input -> input.fate() == InputFate.EXCUSED)
                                .count(),
                        checks.stream().mapToInt(OutputCheck::setAside).sum());
    }

    /** Returns true if the output has become right while a finding was confirmed. */
    public boolean hasCaughtUp() {
        return !run.terms.isDescribed() && !run.isBroken() && size() == 0;
    }

    /** See {@link OutputCheck#confirm}. Its experiments may restart an instance, which then gets past input at which it was stuck. */
    void confirm() {
        boolean isStuck = size > 0 && run.application.commits() == Commits.SOME;
        int starts = run.application.starts();
        checks.forEach(OutputCheck::confirm);
        if (isStuck && run.application.starts() > starts) {
            run.supervisor.note(RecoveryDecision.RESTART_IN_DOUBT);
        }
    }

    /** See {@link OutputCheck#writeOff}. Returns true if a wait since the last call has not had the whole patience. */
    boolean writeOff() {
        boolean wasShort = wasCutShort;
        wasCutShort = false;
        hasProvenLack |= (size() > 0 || run.supervisor.hasWaitedInVain) && !wasShort;
        checks.forEach(OutputCheck::writeOff);
        size();
        compare();
        return wasShort;
    }

    /** See {@link OutputCheck#stillLacking}. */
    Set<Long> stillLacking() {
        size();
        return checks.stream().flatMap(check -> check.stillLacking().stream()).collect(Collectors.toSet());
    }

    /** Returns true if the application is past all input, as far as that can be seen. */
    boolean isPastInput() {
        Commits commits = run.application.commits();
        return commits == Commits.ALL || (commits != Commits.SOME && run.application.isDelivered());
    }

    /** Returns true if the groups have committed past all input. */
    public boolean isAllCommitted() {
        return run.application.commits() == Commits.ALL;
    }

    /** Returns the number of missing outputs, or of keys without their final value. */
    public int size() {
        boolean hasChanged = false;
        for (OutputCheck check : checks) {
            hasChanged |= check.read();
        }
        List<Input> now = run.application.inputs();
        if (hasChanged || !now.equals(inputs)) {
            inputs = now;
            changes++;
            compare();
        }
        run.progress.outstanding(size);
        return size;
    }

    /** Compares again, also if nothing has changed but what a check expects. */
    void compare() {
        size = checks.stream().mapToInt(check -> check.compare(inputs)).sum();
    }

    /** Returns what is wrong with the output that was last read, without evidence. */
    List<Violation> violations() {
        return checks.stream()
                .flatMap(check -> check.violations().stream())
                .filter(run.supervisor::isProven)
                .toList();
    }

    /** Returns a wait until the output is complete and the application at rest. */
    ApplicationWait untilFinished() {
        run.application.completeRound();
        return new MissingOutput(Timeouts.QUIET.plus(latency), run.application::isAtRest);
    }

    /** Returns a wait that goes on for a time after the output is complete. */
    ApplicationWait untilEmptyFor(Duration time) {
        return new MissingOutput(time, () -> false);
    }

    /** Waits until the output is complete and the application at rest; returns false if output stays missing. */
    public boolean awaitEmpty() {
        return untilFinished().await() != ApplicationWait.End.UNFINISHED;
    }

    /** Waits until the output is complete or a condition holds; returns false if neither happens. */
    public boolean awaitEmptyOr(BooleanSupplier condition) {
        return untilEmptyFor(Duration.ZERO).awaitOr(condition) != ApplicationWait.End.UNFINISHED
                || condition.getAsBoolean();
    }

    /**
     * Waits for the last output.
     *
     * @param isComplete false if output has stayed missing already
     * @return false if output stays missing
     */
    boolean awaitEnd(boolean isComplete) {
        boolean hasAll = isComplete && awaitEmpty();
        if (hasAll && run.application.commits() == Commits.SOME) {
            ApplicationWait.awaitWithin(run.application.time(), Timeouts.QUIET.plus(latency), this::isAllCommitted);
        }
        confirm();
        if (isComplete) {
            run.supervisor.conclude(
                    hasAll || (!run.supervisor.isUnproven() && violations().isEmpty()));
        }
        return hasAll;
    }

    /** The output during one wait. */
    private final class MissingOutput extends SupervisedCourse {
        private final Duration timeToSettle;
        private final BooleanSupplier isAtRest;
        private long seenChanges = changes;
        private int updates;
        private int probes;
        private boolean hasRestarted;
        private int idleExaminations;

        MissingOutput(Duration timeToSettle, BooleanSupplier isAtRest) {
            super(run, latency);
            this.timeToSettle = timeToSettle;
            this.isAtRest = isAtRest;
        }

        @Override
        protected OutputStatus look() {
            size();
            boolean hasChanged = changes != seenChanges;
            seenChanges = changes;
            if (hasChanged && size > 0) {
                idleExaminations = 0;
                // An aggregate is wrong until the last record of its key, however steadily it is updated.
                updates += any(OutputCheck::isAggregation) && updates < inputs.size() && !isAllCommitted() ? 1 : 0;
            }
            return new OutputStatus(size, size == 0 ? 0 : run.application.progress() + updates, hasChanged);
        }

        @Override
        protected boolean isAtRest() {
            return isAtRest.getAsBoolean();
        }

        @Override
        protected boolean hasHadItsTime(Duration sinceComplete) {
            return sinceComplete.compareTo(timeToSettle) >= 0;
        }

        @Override
        protected boolean cannotComplete(Recovery soFar) {
            if (any(check -> check.isWrongForGood(behind -> probe(behind, soFar))) || cutsShort()) {
                return true;
            }
            if (hasRestartedInVain(soFar)) {
                run.supervisor.note(RecoveryDecision.GIVE_UP);
                return true;
            }
            if (soFar.hasStalled() && run.application.areGroupsStable(false) && isKeptNowhere()) {
                run.progress.hint(
                        Progress.Guess.LOSS,
                        () -> "The output is probably lost: the offsets of its input are committed."
                                + " Only memory, or a place that the test cannot see, such as a file, may still hold it.");
            }
            return false;
        }

        /**
         * Ends the wait of a run that has failed already, when the application is idle.
         * {@link Resumption} gives that output the rest of the patience. A total or an overwritten value cannot be looked at again, so
         * a wait for it is cut short only after one has lasted the whole patience.
         */
        private boolean cutsShort() {
            boolean isIdle = run.hasResumed() && isPastInput() && run.application.areGroupsStable(false);
            idleExaminations = isIdle ? idleExaminations + 1 : 0;
            boolean cuts = idleExaminations > 1
                    && (hasProvenLack
                            || (!any(check -> check.laterRecordsCover() || check.laterRecordsCoverAPart())
                                    && violations().stream().anyMatch(one -> one.isLack() && one.isOfOneInput())));
            wasCutShort |= cuts;
            return cuts;
        }

        /**
         * Returns true if the whole patience has passed, and a restart has not brought the output of committed input either. Output that
         * came later would fail the verdict too, as a question, unless the test allows the restart.
         */
        private boolean hasRestartedInVain(Recovery soFar) {
            return hasRestarted
                    && run.supervisor.hasRestartedInDoubt()
                    && !run.supervisor.allowsRestart()
                    && soFar.hasStalled()
                    && isAllCommitted()
                    && run.application.areGroupsStable(false);
        }

        /** Returns true if Kafka will not deliver the missing records again, and the application writes nothing but its output. */
        private boolean isKeptNowhere() {
            return run.hasFaults()
                    && isAllCommitted()
                    && run.application.holdsOnlyMemoryAndFiles()
                    && checks.stream().allMatch(OutputCheck::leavesNoTrace);
        }

        @Override
        void onRestart() {
            hasRestarted = true;
            idleExaminations = 0;
            probes = 0;
        }

        private void probe(List<Input> behind, Recovery recovery) {
            // An application that is starting or rebalancing has not even read the last ones.
            boolean isReading = run.application.deliveries() > deliveriesAtProbe;
            if (!behind.isEmpty()
                    && run.terms.selection().hasTrials()
                    && isReading
                    && !any(OutputCheck::laterRecordsCover)
                    && probes++ < MOST_PROBES) {
                deliveriesAtProbe = run.application.deliveries();
                run.application.sendBehind(behind.stream()
                        .map(Input::key)
                        .distinct()
                        .limit(MOST_PROBED_KEYS)
                        .toList());
                recovery.onInput();
            }
        }
    }
}
