package io.tidemark.dropin.internal.hooks;

import io.tidemark.dropin.internal.fixtures.Summary;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/** Tells when the JUnit Platform runs tests. It also installs the drop-in for a launcher before 1.8, which has no sessions. */
public final class PlanHook implements TestExecutionListener {
    public PlanHook() {
        Installation.ofPlatform();
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        Summary.beginRun();
        Installation.forTests();
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        Summary.endRun();
    }
}
