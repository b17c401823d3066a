package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.plan.Selection;
import io.tidemark.chaos.judge.record.Recorder;
import io.tidemark.chaos.judge.record.SecondDelivery;
import io.tidemark.chaos.judge.report.Cause;
import io.tidemark.chaos.judge.report.Policy.Option;
import io.tidemark.chaos.judge.report.Question;
import io.tidemark.chaos.judge.report.TrialResult;
import io.tidemark.chaos.judge.report.TrialResult.Outcome;
import io.tidemark.chaos.time.SystemTime;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.List;

/** Runs the trial in which an input is compared with itself, after the trials of the plan, if the application needs it. */
record RedeliveryTrial(Harness harness, Backlog backlog, Causes causes) {
    private static final String CURE =
            "let a repeated record change nothing: skip it if its id is stored, also in an upsert";

    /** Returns false if output stays missing. */
    boolean run(Recorder recorder) {
        SecondDelivery trial = new SecondDelivery(recorder);
        Selection selection = harness.test().selection();
        boolean isNamed = selection.lastTrial().equals(Selection.SECOND_DELIVERY);
        if (harness.phase().isBroken() || !(isNamed || trial.isNeeded())) {
            return true;
        }
        if (!isNamed
                && (!harness.test().mayKill()
                        || selection.namesTrials()
                        || selection.kills().isPresent())) {
            harness.coverage().notTried(Selection.SECOND_DELIVERY, "left out by the test");
            return true;
        }
        if (harness.test().source() != null
                || harness.traffic().cycle(0).steps().stream().noneMatch(LiveSubject::isCommit)) {
            harness.coverage()
                    .notTried(Selection.SECOND_DELIVERY, "needs an application that commits its offsets to Kafka");
            return true;
        }
        if (!isNamed && !harness.test().policy().has(Option.FURTHER_TRIALS)) {
            // Released tests may count the kills of verdict().
            trial.fields().forEach(field -> harness.coverage()
                    .ask(new Question(
                            "unchecked values in " + field,
                            field
                                    + " differs between inputs that are alike. Only verify() checks whether a second delivery changes it",
                            "May it go unchecked?")));
            return true;
        }
        long startNanos = SystemTime.nanos();
        harness.progress().doing(Selection.SECOND_DELIVERY);
        harness.beginLog(Selection.SECOND_DELIVERY);
        harness.phase().beginFaults();
        harness.input().beginTrial(Selection.SECOND_DELIVERY);
        boolean isInjected = trial.run() > 0;
        backlog.size();
        backlog.compare();
        boolean isComplete = backlog.awaitEmpty();
        TrialResult result = new TrialResult(
                        new TrialResult.Label(
                                Selection.SECOND_DELIVERY,
                                ClientFault.KILL,
                                Selection.SECOND_DELIVERY,
                                "FETCH",
                                TrialResult.Weight.DISTURBANCE),
                        isInjected ? Outcome.SURVIVED : Outcome.NOT_REACHED,
                        isInjected
                                ? "an instance was killed before it committed a single record, and the rows were read before and after that record came again"
                                : "no single record has changed such a field before its commit",
                        Duration.ZERO)
                .since(startNanos);
        boolean isHarmed = !causes.blame(one -> isInjected
                        ? Cause.of(result, List.of(), CURE, harness.test().seed(), result.name())
                        : causes.withoutTrial(one))
                .isEmpty();
        harness.coverage().add(isHarmed && isInjected ? result.with(Outcome.HARMED, result.story()) : result);
        return isComplete || backlog.hasCaughtUp();
    }
}
