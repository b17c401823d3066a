package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.plan.FaultSelection;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.numbered.described.Promise;
import io.tidemark.chaos.internal.numbered.trials.OutputCheck;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Lets the application work without a fault. That shows mistakes in the test, the steps, and the way to each output. */
record Learning(LiveApplication live, RunState run, TrialInput workload, List<DescribedOutput> described) {
    /** The most records with which the steps are learned, beside those of the batches. */
    private static final int MOST_TO_LEARN = 26;

    /** Returns false if output stays missing. */
    boolean learn() {
        live.input.beginTrial("");
        long first = live.input.nextNumber();
        // Without a description, the first records were those from which the effects were learned.
        boolean isComplete = live.test.effects() == null
                ? learnFromFirstRecords()
                : !run.isBroken() && tryAbortedInput() && learnSteps();
        run.causes.blame(new EarlyCauses(live, run)::of);
        described.forEach(output -> output.endLearning(first));

        return isComplete || run.backlog.hasCaughtUp();
    }

    private boolean learnFromFirstRecords() {
        run.progress.doing("waiting for the first outputs");
        boolean isFirst = live.input.sent() == 0;
        try (Rejection rejection = new Rejection(live, run)) {
            live.input.sendTogether(live.input.keys(SeededInput.ABORTED_BLOCK, TrialInput.KEYS));
            boolean isComplete = run.backlog.awaitEmptyOr(() -> {
                if (isFirst) {
                    rejection.check(false);
                }
                return false;
            });
            if (isFirst && !isComplete) {
                described.forEach(DescribedOutput::requireRecognized);
                rejection.check(true);
            }
            isComplete = isComplete && run.backlog.awaitEmpty();
            blameWhileLearning(new EarlyCauses(live, run)::of);
            isComplete = isComplete && tryAbortedInput() && learnSteps();
            if (isFirst) {
                rejection.checkDeadLetters();
            }
            return isComplete;
        }
    }

    /** The steps are learned from here on. Committed records follow the aborted ones, and show that it has got past them. */
    private boolean tryAbortedInput() {
        if (live.traffic.numbering().isNeeded() && !countRequestsOfOneRecord()) {
            return false;
        }
        run.progress.doing("learning the steps of the application");
        live.traffic.learn(true);
        FaultSelection selection = live.test.selection();
        boolean isAlone = selection.namesAbortedInput();
        boolean isUnpromised = live.test.effects() != null
                && live.cycles().stream().anyMatch(cycle -> cycle.has(WorkCycle.Trait.READS_UNCOMMITTED))
                && !isAlone
                && live.test.hasAbortedInput();
        if (!live.test.hasAbortedInput()) {
            run.coverage.notTried(FaultSelection.ABORTED_INPUT, "left out by the test");
        } else if (isUnpromised) {
            run.coverage.notTried(
                    FaultSelection.ABORTED_INPUT,
                    "the application reads with isolation.level=read_uncommitted, which is"
                            + " right only if no producer of its input uses transactions");
        }
        if (!live.test.hasAbortedInput()
                || live.test.source() != null
                || (selection.namesTrials() && !isAlone)
                || isUnpromised) {
            live.input.sendBatch();
            return run.backlog.awaitEmpty();
        }
        long startNanos = SystemTime.nanos();
        boolean wasBroken = run.isBroken();
        live.input.sendAborted(workload.begin(FaultSelection.ABORTED_INPUT, false));
        if (run.backlog.any(OutputCheck::laterRecordsCover)) {
            workload.sendMore();
        } else {
            live.input.sendBatch();
        }
        boolean isComplete = run.backlog.awaitEmpty();
        TrialResult.Label label = TrialResult.Label.ofFetch(
                FaultSelection.ABORTED_INPUT,
                null,
                "the input has records of an aborted transaction",
                isAlone ? TrialResult.Weight.DISTURBANCE : TrialResult.Weight.INPUT);
        TrialResult result = new TrialResult(
                        label, Outcome.SURVIVED, "the test sent input in a transaction and aborted it", Duration.ZERO)
                .since(startNanos);
        Predicate<Violation> isItsDamage = one -> one.damage() == Damage.ABORTED_VISIBLE
                || (!wasBroken && one.damage() == Damage.WRONG_VALUE && live.readsUncommitted());
        List<Violation> wrong = blameWhileLearning(one -> isItsDamage.test(one)
                ? Cause.of(result, List.of(), run.causes.cureOfAbortedInput(), live.test.seed(), result.name())
                : new EarlyCauses(live, run).of(one));
        run.coverage.add(wrong.stream().anyMatch(isItsDamage) ? result.with(Outcome.HARMED, result.story()) : result);
        return isComplete;
    }

    private boolean learnSteps() {
        live.input.send(MOST_TO_LEARN);
        if (!run.backlog.awaitEmpty()) {
            return false;
        }
        live.input.sendBatch();
        boolean isComplete = run.backlog.measureLatency() && run.backlog.awaitEmpty();
        live.traffic.learn(false);
        if (isComplete) {
            run.progress.doing("finding the request that writes the output");
            described.forEach(output -> output.evidence.probe(() -> sendUntilOutputIsDue(output.promise())));
        }
        return isComplete && run.backlog.awaitEmpty();
    }

    /** Leaves the duplicates to a later call, because their cure depends on the steps of the application. */
    private List<Violation> blameWhileLearning(Function<Violation, Cause> cause) {
        return run.causes.blame(one -> one.damage() != Damage.DUPLICATED, cause);
    }

    /** An application that filters may have no output for a whole batch. */
    private void sendUntilOutputIsDue(Promise promise) {
        long first = live.input.nextNumber();
        do {
            live.input.sendBatch();
        } while (!promise.isAggregation()
                && live.input.nextNumber() - first < live.test.records()
                && LongStream.range(first, live.input.nextNumber())
                        .allMatch(number -> promise.expected(number).isEmpty()));
    }

    private boolean countRequestsOfOneRecord() {
        live.traffic.numbering().measure(true);
        live.input.sendTogether(live.input.keys(1, 1));
        boolean isComplete = run.backlog.awaitEmptyOr(() -> false);
        live.time().until(Timing.MOMENT, live.traffic::isAtRest);
        live.traffic.numbering().measure(false);
        return isComplete;
    }
}
