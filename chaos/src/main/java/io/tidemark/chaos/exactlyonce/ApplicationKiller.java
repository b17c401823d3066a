package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.engine.report.ReportFiles;
import io.tidemark.chaos.internal.killtests.KillSequence;
import io.tidemark.spi.TestRepeater;
import io.tidemark.spi.TestRepeater.Settings;
import io.tidemark.spi.TestRun;
import java.util.Iterator;

/**
 * Repeats a test and kills its {@link TestedApplication} at another request each time. {@code @KillEverywhere} finds it
 * with {@link java.util.ServiceLoader}; {@link KillTest} does the same without JUnit.
 *
 * <pre>{@code
 * Iterator<TestRun> runs = new ApplicationKiller()
 *         .runs(new TestRepeater.Settings(
 *                 "billing", Set.of(ClientFault.KILL), Set.of("bills"), Duration.ofMinutes(1)));
 * }</pre>
 */
@ApiStatus.Experimental
public final class ApplicationKiller implements TestRepeater {
    @Override
    public Iterator<TestRun> runs(Settings settings) {
        return runs(settings, ReportFiles.currentTest());
    }

    @Override
    public Iterator<TestRun> runs(Settings settings, String testName) {
        return new KillSequence(settings, testName, TestedApplication::in).publishingAtEnd();
    }
}
