package io.tidemark.dropin.internal.hooks;

import org.testng.IExecutionListener;

/** Installs the drop-in before TestNG creates a test. */
public final class TestNgHook implements IExecutionListener {
    public TestNgHook() {
        Installation.ofFixtures();
    }

    @Override
    public void onExecutionStart() {
        // As an engine of the JUnit Platform, TestNG discovers tests with a dry run.
        if (!Boolean.getBoolean("testng.mode.dryrun")) {
            Installation.forTests();
        }
    }

    /** Abstract before TestNG 7. */
    @Override
    public void onExecutionFinish() {}
}
