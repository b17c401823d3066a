package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.check.Promise;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.plan.Selection;
import io.tidemark.chaos.judge.report.Cause;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.chaos.judge.report.TrialResult;
import io.tidemark.chaos.judge.report.TrialResult.Outcome;
import io.tidemark.chaos.judge.report.Violation;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Lets the application work without a fault. That shows mistakes in the test, the steps, and the way to each output. */
final class Learning {
    /** The most records with which the steps are learned, beside those of the batches. */
    private static final int MOST_TO_LEARN = 26;

    private final VerdictRun run;
    private final TrialInput workload;

    Learning(VerdictRun run, TrialInput workload) {
        this.run = run;
        this.workload = workload;
    }

    /** Returns false if output stays missing. */
    boolean run() {
        run.input.beginTrial("");
        long first = run.input.nextNumber();
        // Without a description, the first records were those from which the effects were learned.
        boolean isComplete = run.test.effects() == null
                ? learnFromFirstRecords()
                : !run.isBroken() && tryAbortedInput() && learnSteps();
        run.blame(run::causeWithoutTrial);
        run.backlog.endLearning(first);
        return isComplete || run.hasCaughtUp();
    }

    private boolean learnFromFirstRecords() {
        run.progress.doing("waiting for the first outputs");
        boolean isFirst = run.input.sent() == 0;
        try (Rejection rejection = new Rejection(run)) {
            run.input.sendTogether(run.input.keys(SeededInput.ABORTED_BLOCK, TrialInput.KEYS));
            boolean isComplete = run.backlog.awaitEmptyOr(() -> {
                if (isFirst) {
                    rejection.check(false);
                }
                return false;
            });
            if (isFirst && !isComplete) {
                run.backlog.requireRecognized();
                rejection.check(true);
            }
            isComplete = isComplete && run.backlog.awaitEmpty();
            run.blame(run::causeWithoutTrial);
            isComplete = isComplete && tryAbortedInput() && learnSteps();
            if (isFirst) {
                rejection.checkDeadLetters();
            }
            return isComplete;
        }
    }

    /** The steps are learned from here on. Committed records follow the aborted ones, and show that it has got past them. */
    private boolean tryAbortedInput() {
        if (run.traffic.numbering().isNeeded() && !countRequestsOfOneRecord()) {
            return false;
        }
        run.progress.doing("learning the steps of the application");
        run.traffic.learn(true);
        Selection selection = run.test.selection();
        boolean isAlone = selection.lastTrial().equals(Selection.ABORTED_INPUT);
        boolean isUnpromised =
                run.test.effects() != null && run.readsUncommitted() && !isAlone && run.test.hasAbortedInput();
        if (!run.test.hasAbortedInput()) {
            run.coverage.notTried(Selection.ABORTED_INPUT, "left out by the test");
        } else if (isUnpromised) {
            run.coverage.notTried(
                    Selection.ABORTED_INPUT,
                    "the application reads with isolation.level=read_uncommitted, which is"
                            + " right only if no producer of its input uses transactions");
        }
        if (!run.test.hasAbortedInput()
                || run.test.source() != null
                || (selection.namesTrials() && !isAlone)
                || isUnpromised) {
            sendBatch();
            return run.backlog.awaitEmpty();
        }
        long startNanos = System.nanoTime();
        boolean wasBroken = run.isBroken();
        run.input.sendAborted(workload.begin(Selection.ABORTED_INPUT));
        if (run.backlog.laterRecordsCover()) {
            workload.sendMore();
        } else {
            sendBatch();
        }
        boolean isComplete = run.backlog.awaitEmpty();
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
                || (!wasBroken && one.damage() == Damage.WRONG_VALUE && run.readsUncommitted());
        List<Violation> wrong = run.blame(one -> isItsDamage.test(one)
                ? Cause.of(result, List.of(), run.cureOfAbortedInput(), run.test.seed(), result.name())
                : run.causeWithoutTrial(one));
        run.coverage.add(wrong.stream().anyMatch(isItsDamage) ? result.with(Outcome.HARMED, result.story()) : result);
        return isComplete;
    }

    private boolean learnSteps() {
        run.input.send(MOST_TO_LEARN);
        if (!run.backlog.awaitEmpty()) {
            return false;
        }
        sendBatch();
        boolean isComplete = run.backlog.measureLatency() && run.backlog.awaitEmpty();
        run.traffic.learn(false);
        if (isComplete) {
            run.progress.doing("finding the request that writes the output");
            run.described.forEach(output -> output.evidence().probe(() -> sendUntilOutputIsDue(output.promise())));
        }
        return isComplete && run.backlog.awaitEmpty();
    }

    private void sendBatch() {
        run.input.sendTogether(run.input.keys(TrialInput.RECORDS, TrialInput.RECORDS));
    }

    /** An application that filters may have no output for a whole batch. */
    private void sendUntilOutputIsDue(Promise promise) {
        long first = run.input.nextNumber();
        do {
            sendBatch();
        } while (!promise.isAggregation()
                && run.input.nextNumber() - first < run.test.records()
                && LongStream.range(first, run.input.nextNumber())
                        .allMatch(number -> promise.expected(number).isEmpty()));
    }

    private boolean countRequestsOfOneRecord() {
        run.traffic.numbering().measure(true);
        run.input.sendTogether(run.input.keys(1, 1));
        boolean isComplete = run.backlog.awaitEmptyOr(() -> false);
        run.waits.until(Timing.MOMENT, run.traffic::isAtRest);
        run.traffic.numbering().measure(false);
        return isComplete;
    }
}
