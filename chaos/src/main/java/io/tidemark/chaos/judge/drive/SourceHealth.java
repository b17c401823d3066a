package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.recover.Look;
import io.tidemark.chaos.judge.run.SourceCalls;
import java.time.Duration;

/** Waits until a source accepts records again after a fault. It calls the source meanwhile, as a health check does. */
record SourceHealth(Harness harness, SourceCalls calls) implements Supervisor.Awaited {
    /** @throws IllegalStateException if not even a restart makes it accept them in time */
    void await(Supervisor supervisor) {
        supervisor.await(this::isAccepting, this, Duration.ZERO);
        calls.requireAccepting(harness.test().patience());
    }

    private boolean isAccepting() {
        if (calls.isIdle() && calls.isFailing()) {
            harness.waits().pause(Timing.REACTION);
            harness.input().sendTogether(harness.input().keys(1, 1));
        }
        return calls.isIdle() && !calls.isFailing();
    }

    @Override
    public Look look() {
        return new Look(1, calls.accepted(), false);
    }
}
