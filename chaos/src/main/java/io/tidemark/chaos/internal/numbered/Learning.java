package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.plan.FaultSelection;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.numbered.described.Promise;
import io.tidemark.chaos.internal.numbered.recording.ApplicationUnderTest;
import io.tidemark.chaos.internal.numbered.trials.Backlog;
import io.tidemark.chaos.internal.numbered.trials.Causes;
import io.tidemark.chaos.internal.numbered.trials.OutputCheck;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Lets the application work without a fault. That shows mistakes in the test, the steps, and the way to each output. */
final class Learning {
    /** The most records with which the steps are learned, beside those of the batches. */
    private static final int MOST_TO_LEARN = 26;

    private final Description test;
    private final Traffic traffic;
    private final SeededInput input;
    private final RunState run;
    private final ApplicationUnderTest application;
    private final Backlog backlog;
    private final Causes causes;
    private final EarlyCauses early;
    private final TrialInput workload;
    private final List<DescribedOutput> described;

    Learning(
            Description test,
            Traffic traffic,
            SeededInput input,
            RunState run,
            ApplicationUnderTest application,
            Backlog backlog,
            TrialInput workload,
            List<DescribedOutput> described) {
        this.described = described;
        this.test = test;
        this.traffic = traffic;
        this.input = input;
        this.run = run;
        this.application = application;
        this.backlog = backlog;
        this.causes = new Causes(run, application, backlog);
        this.early = new EarlyCauses(test, traffic, input, run, backlog, causes);
        this.workload = workload;
    }

    /** Returns false if output stays missing. */
    boolean run(Supplier<Rejection> rejections) {
        input.beginTrial("");
        long first = input.nextNumber();
        // Without a description, the first records were those from which the effects were learned.
        boolean isComplete = test.effects() == null
                ? learnFromFirstRecords(rejections)
                : !run.isBroken() && tryAbortedInput() && learnSteps();
        causes.blame(early::of);
        described.forEach(output -> output.endLearning(first));

        return isComplete || backlog.hasCaughtUp();
    }

    private boolean learnFromFirstRecords(Supplier<Rejection> rejections) {
        run.progress.doing("waiting for the first outputs");
        boolean isFirst = input.sent() == 0;
        try (Rejection rejection = rejections.get()) {
            input.sendTogether(input.keys(SeededInput.ABORTED_BLOCK, TrialInput.KEYS));
            boolean isComplete = backlog.awaitEmptyOr(() -> {
                if (isFirst) {
                    rejection.check(false);
                }
                return false;
            });
            if (isFirst && !isComplete) {
                described.forEach(DescribedOutput::requireRecognized);
                rejection.check(true);
            }
            isComplete = isComplete && backlog.awaitEmpty();
            blameWhileLearning(early::of);
            isComplete = isComplete && tryAbortedInput() && learnSteps();
            if (isFirst) {
                rejection.checkDeadLetters();
            }
            return isComplete;
        }
    }

    /** The steps are learned from here on. Committed records follow the aborted ones, and show that it has got past them. */
    private boolean tryAbortedInput() {
        if (traffic.numbering().isNeeded() && !countRequestsOfOneRecord()) {
            return false;
        }
        run.progress.doing("learning the steps of the application");
        traffic.learn(true);
        FaultSelection selection = test.selection();
        boolean isAlone = selection.lastTrial().equals(FaultSelection.ABORTED_INPUT);
        boolean isUnpromised =
                test.effects() != null && application.readsUncommitted() && !isAlone && test.hasAbortedInput();
        if (!test.hasAbortedInput()) {
            run.coverage.notTried(FaultSelection.ABORTED_INPUT, "left out by the test");
        } else if (isUnpromised) {
            run.coverage.notTried(
                    FaultSelection.ABORTED_INPUT,
                    "the application reads with isolation.level=read_uncommitted, which is"
                            + " right only if no producer of its input uses transactions");
        }
        if (!test.hasAbortedInput() || test.source() != null || (selection.namesTrials() && !isAlone) || isUnpromised) {
            input.sendBatch();
            return backlog.awaitEmpty();
        }
        long startNanos = SystemTime.nanos();
        boolean wasBroken = run.isBroken();
        input.sendAborted(workload.begin(FaultSelection.ABORTED_INPUT, false));
        if (backlog.any(OutputCheck::laterRecordsCover)) {
            workload.sendMore();
        } else {
            input.sendBatch();
        }
        boolean isComplete = backlog.awaitEmpty();
        TrialResult.Label label = new TrialResult.Label(
                FaultSelection.ABORTED_INPUT,
                null,
                FaultSelection.ABORTED_INPUT,
                "FETCH",
                isAlone ? TrialResult.Weight.DISTURBANCE : TrialResult.Weight.INPUT);
        TrialResult result = new TrialResult(
                        label, Outcome.SURVIVED, "the test sent input in a transaction and aborted it", Duration.ZERO)
                .since(startNanos);
        Predicate<Violation> isItsDamage = one -> one.damage() == Damage.ABORTED_VISIBLE
                || (!wasBroken && one.damage() == Damage.WRONG_VALUE && application.readsUncommitted());
        List<Violation> wrong = blameWhileLearning(one -> isItsDamage.test(one)
                ? Cause.of(result, List.of(), causes.cureOfAbortedInput(), test.seed(), result.name())
                : early.of(one));
        run.coverage.add(wrong.stream().anyMatch(isItsDamage) ? result.with(Outcome.HARMED, result.story()) : result);
        return isComplete;
    }

    private boolean learnSteps() {
        input.send(MOST_TO_LEARN);
        if (!backlog.awaitEmpty()) {
            return false;
        }
        input.sendBatch();
        boolean isComplete = backlog.measureLatency() && backlog.awaitEmpty();
        traffic.learn(false);
        if (isComplete) {
            run.progress.doing("finding the request that writes the output");
            described.forEach(output ->
                    output.evidence().probe(application.time(), () -> sendUntilOutputIsDue(output.promise())));
        }
        return isComplete && backlog.awaitEmpty();
    }

    /** Leaves the duplicates to a later call, because their cure depends on the steps of the application. */
    private List<Violation> blameWhileLearning(Function<Violation, Cause> cause) {
        return causes.blame(one -> one.damage() != Damage.DUPLICATED, cause);
    }

    /** An application that filters may have no output for a whole batch. */
    private void sendUntilOutputIsDue(Promise promise) {
        long first = input.nextNumber();
        do {
            input.sendBatch();
        } while (!promise.isAggregation()
                && input.nextNumber() - first < test.records()
                && LongStream.range(first, input.nextNumber())
                        .allMatch(number -> promise.expected(number).isEmpty()));
    }

    private boolean countRequestsOfOneRecord() {
        traffic.numbering().measure(true);
        input.sendTogether(input.keys(1, 1));
        boolean isComplete = backlog.awaitEmptyOr(() -> false);
        application.time().until(Timing.MOMENT, traffic::isAtRest);
        traffic.numbering().measure(false);
        return isComplete;
    }
}
