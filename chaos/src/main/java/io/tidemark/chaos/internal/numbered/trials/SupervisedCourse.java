package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.waiting.ApplicationWait;
import io.tidemark.chaos.internal.engine.waiting.Fact;
import io.tidemark.chaos.internal.engine.waiting.RecoveryDecision;
import io.tidemark.chaos.internal.engine.waiting.Timeouts;
import java.time.Duration;
import java.util.Set;

/** A wait in which the application gets further input and restarts, as its {@link Supervisor} allows. */
public abstract class SupervisedCourse extends ApplicationWait {
    private final RunState run;

    /** @param latency how long the application takes for the records of a trial */
    protected SupervisedCourse(RunState run, Duration latency) {
        super(
                run.application.time(),
                new Timeouts(run.terms.patience(), latency, run.terms.hasSource()),
                run.supervisor.fault.words(),
                run.supervisor.earlierStalls);
        this.run = run;
    }

    void onRestart() {}

    @Override
    protected final Set<Fact> diagnose() {
        return run.application.diagnose();
    }

    @Override
    protected final void carryOut(RecoveryDecision decision) {
        run.supervisor.note(decision);
        if (decision == RecoveryDecision.SEND_MORE) {
            run.supervisor.fault.sendMore().run();
        } else if (decision != RecoveryDecision.GIVE_UP && decision != RecoveryDecision.GIVE_UP_UNPROVEN) {
            run.application.restart(decision);
            onRestart();
        }
    }
}
