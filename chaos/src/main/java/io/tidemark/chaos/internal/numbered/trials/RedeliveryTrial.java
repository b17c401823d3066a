package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.injection.Cure;
import io.tidemark.chaos.internal.engine.plan.FaultSelection;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.numbered.recording.Recorder;
import io.tidemark.chaos.internal.numbered.recording.SecondDelivery;
import io.tidemark.requests.ClientFault;
import java.util.List;

/** Runs the trial in which an input is compared with itself, after the trials of the plan, if the application needs it. */
record RedeliveryTrial(RunState run) {
    /** Returns false if output stays missing. */
    boolean run(Recorder recorder) {
        SecondDelivery trial = new SecondDelivery(recorder);
        FaultSelection selection = run.terms.selection();
        boolean isNamed = selection.namesSecondDelivery();
        if (run.isBroken() || !(isNamed || trial.isNeeded())) {
            return true;
        }
        if (!isNamed
                && (!selection.mayKill()
                        || selection.namesTrials()
                        || selection.kills().isPresent())) {
            run.coverage.notTried(FaultSelection.SECOND_DELIVERY, "left out by the test");
            return true;
        }
        if (run.terms.hasSource()
                || run.application.cycles().getFirst().steps().stream().noneMatch(Step::isCommit)) {
            run.coverage.notTried(
                    FaultSelection.SECOND_DELIVERY, "needs an application that commits its offsets to Kafka");
            return true;
        }

        long startMs = run.application.time().nowMs();
        run.progress.doing(FaultSelection.SECOND_DELIVERY);
        run.beginFaults();
        run.application.beginTrial(FaultSelection.SECOND_DELIVERY);
        boolean isInjected = trial.run() > 0;
        run.backlog.size();
        run.backlog.compare();
        boolean isComplete = run.backlog.awaitEmpty();
        TrialResult result = new TrialResult(
                TrialResult.Label.ofFetch(
                        FaultSelection.SECOND_DELIVERY,
                        ClientFault.KILL,
                        "a record is delivered again",
                        TrialResult.Weight.DISTURBANCE),
                isInjected ? Outcome.SURVIVED : Outcome.NOT_REACHED,
                isInjected
                        ? "an instance was killed before it committed a single record, and the rows were read before and after that record came again"
                        : "no single record has changed such a field before its commit",
                run.application.time().since(startMs));
        boolean isHarmed = !run.causes
                .blame(one -> isInjected
                        ? Cause.of(result, List.of(), Cure.SAME_RESULT.text("", false), run.terms.seed(), result.name())
                        : run.causes.withoutTrial(one))
                .isEmpty();
        run.coverage.add(isHarmed && isInjected ? result.with(Outcome.HARMED, result.story()) : result);
        return isComplete || run.backlog.hasCaughtUp();
    }
}
