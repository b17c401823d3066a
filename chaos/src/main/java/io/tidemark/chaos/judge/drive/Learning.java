package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.check.Promise;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.plan.Selection;
import io.tidemark.chaos.judge.report.Cause;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.chaos.judge.report.TrialResult;
import io.tidemark.chaos.judge.report.TrialResult.Outcome;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.chaos.time.SystemTime;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Lets the application work without a fault. That shows mistakes in the test, the steps, and the way to each output. */
final class Learning {
    /** The most records with which the steps are learned, beside those of the batches. */
    private static final int MOST_TO_LEARN = 26;

    private final Harness harness;
    private final Backlog backlog;
    private final Causes causes;
    private final TrialInput workload;
    private final List<DescribedOutput> described;

    Learning(Harness harness, Backlog backlog, TrialInput workload, List<DescribedOutput> described) {
        this.described = described;
        this.harness = harness;
        this.backlog = backlog;
        this.causes = new Causes(harness, backlog);
        this.workload = workload;
    }

    /** Returns false if output stays missing. */
    boolean run() {
        harness.input().beginTrial("");
        long first = harness.input().nextNumber();
        // Without a description, the first records were those from which the effects were learned.
        boolean isComplete = harness.test().effects() == null
                ? learnFromFirstRecords()
                : !harness.phase().isBroken() && tryAbortedInput() && learnSteps();
        causes.blame(causes::withoutTrial);
        backlog.endLearning(first);
        return isComplete || backlog.hasCaughtUp();
    }

    private boolean learnFromFirstRecords() {
        harness.progress().doing("waiting for the first outputs");
        boolean isFirst = harness.input().sent() == 0;
        try (Rejection rejection = new Rejection(harness, backlog)) {
            harness.input().sendTogether(harness.input().keys(SeededInput.ABORTED_BLOCK, TrialInput.KEYS));
            boolean isComplete = backlog.awaitEmptyOr(() -> {
                if (isFirst) {
                    rejection.check(false);
                }
                return false;
            });
            if (isFirst && !isComplete) {
                backlog.requireRecognized();
                rejection.check(true);
            }
            isComplete = isComplete && backlog.awaitEmpty();
            causes.blameWhileLearning(causes::withoutTrial);
            isComplete = isComplete && tryAbortedInput() && learnSteps();
            if (isFirst) {
                rejection.checkDeadLetters();
            }
            return isComplete;
        }
    }

    /** The steps are learned from here on. Committed records follow the aborted ones, and show that it has got past them. */
    private boolean tryAbortedInput() {
        if (harness.traffic().numbering().isNeeded() && !countRequestsOfOneRecord()) {
            return false;
        }
        harness.progress().doing("learning the steps of the application");
        harness.traffic().learn(true);
        Selection selection = harness.test().selection();
        boolean isAlone = selection.lastTrial().equals(Selection.ABORTED_INPUT);
        boolean isUnpromised = harness.test().effects() != null
                && harness.readsUncommitted()
                && !isAlone
                && harness.test().hasAbortedInput();
        if (!harness.test().hasAbortedInput()) {
            harness.coverage().notTried(Selection.ABORTED_INPUT, "left out by the test");
        } else if (isUnpromised) {
            harness.coverage()
                    .notTried(
                            Selection.ABORTED_INPUT,
                            "the application reads with isolation.level=read_uncommitted, which is"
                                    + " right only if no producer of its input uses transactions");
        }
        if (!harness.test().hasAbortedInput()
                || harness.test().source() != null
                || (selection.namesTrials() && !isAlone)
                || isUnpromised) {
            sendBatch();
            return backlog.awaitEmpty();
        }
        long startNanos = SystemTime.nanos();
        boolean wasBroken = harness.phase().isBroken();
        harness.input().sendAborted(workload.begin(Selection.ABORTED_INPUT));
        if (backlog.laterRecordsCover()) {
            workload.sendMore();
        } else {
            sendBatch();
        }
        boolean isComplete = backlog.awaitEmpty();
        TrialResult.Label label = new TrialResult.Label(
                Selection.ABORTED_INPUT,
                null,
                Selection.ABORTED_INPUT,
                "FETCH",
                isAlone ? TrialResult.Weight.DISTURBANCE : TrialResult.Weight.INPUT);
        TrialResult result = new TrialResult(
                        label, Outcome.SURVIVED, "the test sent input in a transaction and aborted it", Duration.ZERO)
                .since(startNanos);
        Predicate<Violation> isItsDamage = one -> one.damage() == Damage.ABORTED_VISIBLE
                || (!wasBroken && one.damage() == Damage.WRONG_VALUE && harness.readsUncommitted());
        List<Violation> wrong = causes.blameWhileLearning(one -> isItsDamage.test(one)
                ? Cause.of(
                        result,
                        List.of(),
                        causes.cureOfAbortedInput(),
                        harness.test().seed(),
                        result.name())
                : causes.withoutTrial(one));
        harness.coverage()
                .add(wrong.stream().anyMatch(isItsDamage) ? result.with(Outcome.HARMED, result.story()) : result);
        return isComplete;
    }

    private boolean learnSteps() {
        harness.input().send(MOST_TO_LEARN);
        if (!backlog.awaitEmpty()) {
            return false;
        }
        sendBatch();
        boolean isComplete = backlog.measureLatency() && backlog.awaitEmpty();
        harness.traffic().learn(false);
        if (isComplete) {
            harness.progress().doing("finding the request that writes the output");
            described.forEach(output -> output.evidence().probe(() -> sendUntilOutputIsDue(output.promise())));
        }
        return isComplete && backlog.awaitEmpty();
    }

    private void sendBatch() {
        harness.input().sendTogether(harness.input().keys(TrialInput.RECORDS, TrialInput.RECORDS));
    }

    /** An application that filters may have no output for a whole batch. */
    private void sendUntilOutputIsDue(Promise promise) {
        long first = harness.input().nextNumber();
        do {
            sendBatch();
        } while (!promise.isAggregation()
                && harness.input().nextNumber() - first < harness.test().records()
                && LongStream.range(first, harness.input().nextNumber())
                        .allMatch(number -> promise.expected(number).isEmpty()));
    }

    private boolean countRequestsOfOneRecord() {
        harness.traffic().numbering().measure(true);
        harness.input().sendTogether(harness.input().keys(1, 1));
        boolean isComplete = backlog.awaitEmptyOr(() -> false);
        harness.waits().until(Timing.MOMENT, harness.traffic()::isAtRest);
        harness.traffic().numbering().measure(false);
        return isComplete;
    }
}
