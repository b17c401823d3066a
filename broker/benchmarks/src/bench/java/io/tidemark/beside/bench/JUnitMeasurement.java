package io.tidemark.beside.bench;

import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Runs one whole test with JUnit in a separate JVM, and reports the age of that JVM.
 * Arguments: the name of the cluster, and its address if it already runs.
 */
final class JUnitMeasurement {
    private static final String CONTENDER = "bench.contender";
    private static final String ADDRESS = "bench.address";

    public static void main(String[] args) {
        System.setProperty(CONTENDER, args[0]);
        boolean isRunning = args.length > 1;
        if (isRunning) {
            System.setProperty(ADDRESS, args[1]);
        }
        SummaryGeneratingListener outcome = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(JUnitMeasurement.class))
                                .build(),
                        outcome);
        boolean hasPassed = outcome.getSummary().getTestsSucceededCount() == 1;
        if (hasPassed) {
            Figure figure = isRunning ? Figure.JUNIT_ON_RUNNING : Figure.JUNIT_PROCESS;
            figure.report(ManagementFactory.getRuntimeMXBean().getUptime());
            Figure cpu = isRunning ? Figure.JUNIT_ON_RUNNING_CPU : Figure.JUNIT_CPU;
            cpu.report(Figure.cpuMs());
        }
        outcome.getSummary()
                .getFailures()
                .forEach(failure -> failure.getException().printStackTrace());
        // Exit even if a cluster has left a thread behind.
        System.exit(hasPassed ? 0 : 1);
    }

    @Test
    void aRecordIsWrittenAndRead() throws Exception {
        String address = System.getProperty(ADDRESS);
        StartMeasurement.wholeTest(
                address == null ? Contender.named(System.getProperty(CONTENDER)) : new RunningContender(address),
                start -> {});
    }
}
