package io.tidemark.beside.bench;

import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs one whole test with JUnit in a separate JVM, and reports the age of that JVM. Argument: the name of the cluster. */
final class JUnitMeasurement {
    private static final String CONTENDER = "bench.contender";

    public static void main(String[] args) {
        System.setProperty(CONTENDER, args[0]);
        SummaryGeneratingListener outcome = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(JUnitMeasurement.class))
                                .build(),
                        outcome);
        boolean hasPassed = outcome.getSummary().getTestsSucceededCount() == 1;
        if (hasPassed) {
            Figure.JUNIT_PROCESS.report(ManagementFactory.getRuntimeMXBean().getUptime());
        }
        outcome.getSummary().getFailures().forEach(failure -> failure.getException()
                .printStackTrace());
        // Exit even if a cluster has left a thread behind.
        System.exit(hasPassed ? 0 : 1);
    }

    @Test
    void aRecordIsWrittenAndRead() throws Exception {
        StartMeasurement.wholeTest(Contender.named(System.getProperty(CONTENDER)), start -> {});
    }
}
