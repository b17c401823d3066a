package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.waiting.ApplicationWait;
import io.tidemark.chaos.internal.engine.waiting.RecoveryDecision;
import io.tidemark.chaos.internal.engine.waiting.StallDiagnosis;
import io.tidemark.chaos.internal.engine.waiting.StallDiagnosis.Fact;
import io.tidemark.chaos.internal.numbered.recording.ApplicationUnderTest;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** A wait in which the application gets further input and restarts, as its {@link Supervisor} allows. */
public abstract class SupervisedCourse extends ApplicationWait {
    private final Supervisor supervisor;
    private final ApplicationUnderTest application;
    private final long requestsAtStart;

    /** @param latency how long the application takes for the records of a trial */
    protected SupervisedCourse(Supervisor supervisor, Duration latency) {
        super(
                supervisor.application.time(),
                supervisor.timeouts(latency),
                supervisor.fault.words(),
                supervisor.earlierStalls);
        this.supervisor = supervisor;
        this.application = supervisor.application;
        this.requestsAtStart = application.serviceRequests();
    }

    /** Returns true if only the memory or a file of the instances can still have the missing records. */
    boolean isKeptNowhere() {
        return false;
    }

    void onRestart() {}

    @Override
    protected final StallDiagnosis diagnose(Duration silence) {
        Set<Fact> facts = new HashSet<>(application.diagnose(silence));
        if (isKeptNowhere()) {
            facts.add(Fact.KEPT_NOWHERE);
        }
        if (supervisor.fault.breaksConnections() && application.serviceRequests() == requestsAtStart) {
            facts.add(Fact.CUT_OFF);
        }
        return new StallDiagnosis(facts);
    }

    @Override
    protected final void carryOut(RecoveryDecision decision) {
        supervisor.note(decision);
        if (decision == RecoveryDecision.SEND_MORE) {
            supervisor.fault.sendMore().run();
        } else if (decision != RecoveryDecision.GIVE_UP && decision != RecoveryDecision.GIVE_UP_UNPROVEN) {
            application.restart(decision);
            onRestart();
        }
    }
}
