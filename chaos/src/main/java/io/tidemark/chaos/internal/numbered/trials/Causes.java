package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.injection.Cure;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Symptoms;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.numbered.recording.ApplicationUnderTest;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Gives each violation its cause. */
public final class Causes {
    private final RunState run;
    private final ApplicationUnderTest application;
    private final Backlog backlog;

    public Causes(RunState run, ApplicationUnderTest application, Backlog backlog) {
        this.run = run;
        this.application = application;
        this.backlog = backlog;
    }

    /** Records the cause of each violation that is new, and returns all that the output has now. */
    public List<Violation> blame(Function<Violation, Cause> cause) {
        return blame(violation -> true, cause);
    }

    /** Leaves the other violations to a later call. */
    public List<Violation> blame(Predicate<Violation> which, Function<Violation, Cause> cause) {
        backlog.confirm();
        List<Violation> wrong = backlog.violations();
        List<String> logged = application.logged();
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
        return Symptoms.of(violation, application.cycles().get(0));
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
        return application.readsUncommitted() ? Cure.READ_COMMITTED.text("", false) : "";
    }
}
