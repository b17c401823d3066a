package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.injection.CureText;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Symptoms;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Gives each violation its cause. */
public record Causes(RunState run) {
    /** Records the cause of each violation that is new, and returns all that the output has now. */
    public List<Violation> blame(Function<Violation, Cause> cause) {
        return blame(violation -> true, cause);
    }

    /** Leaves the other violations to a later call. */
    public List<Violation> blame(Predicate<Violation> which, Function<Violation, Cause> cause) {
        run.backlog.confirm();
        List<Violation> wrong = run.backlog.violations();
        List<String> logged = run.application.logged();
        wrong.stream()
                .filter(which)
                .forEach(one -> run.coverage.blame(one, () -> completed(cause.apply(one), one, logged)));
        if (!wrong.isEmpty()) {
            run.markBroken();
        }
        return wrong;
    }

    /** Adds the log and the mistake to a cause. Between the trials, a restart or a rebalance acts as a kill. */
    public Cause completed(Cause cause, Violation violation, List<String> logged) {
        return cause.with(
                logged.isEmpty() ? cause.logged() : logged,
                cause.mistake().isEmpty() ? StepFaults.kill(true).mistake(symptomsOf(violation)) : cause.mistake());
    }

    public Symptoms symptomsOf(Violation violation) {
        return symptomsOf(violation, run.application.cycles().getFirst());
    }

    Symptoms symptomsOf(Violation violation, WorkCycle cycle) {
        Symptoms seen = Symptoms.of(violation, cycle);
        return run.application.endOf(violation.number()).map(seen::with).orElse(seen);
    }

    /** Returns the cause of a violation that has appeared apart from the faults of the trials. */
    public Cause withoutTrial(Violation violation) {
        if (violation.damage() == Damage.ABORTED_VISIBLE) {
            return Cause.withoutTrial("", cureOfAbortedInput());
        }
        boolean hasTrials = run.terms.selection().hasTrials();
        return Cause.withoutTrial(
                hasTrials ? "appeared between the trials" : "",
                hasTrials && run.hasFaults() ? StepFaults.kill(true).cure(symptomsOf(violation)) : "");
    }

    public String cureOfAbortedInput() {
        return CureText.ofAbortedInput(run.application.cycles());
    }
}
