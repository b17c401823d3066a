package io.tidemark.junit5.internal.runners;

import io.tidemark.ClusterStartListener;
import io.tidemark.chaos.internal.suite.report.ReportOutput;
import io.tidemark.chaos.internal.suite.report.RunSettings;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The running clusters of this JVM, for tests that do not declare theirs. They have habits or incidents while any such test runs, so tests
 * that overlap share them, and the last of these gets the judgement.
 */
public final class StartedClusters {
    private static final List<Offer> OFFERS = new ArrayList<>();
    private static final List<Function<@Nullable String, Object>> BEGUN = new ArrayList<>();

    private static int runs;
    private static boolean hasHadRun;
    private static boolean warnsAtExit;
    private static int runningTests;
    private static List<String> order = List.of();
    private static boolean isOnlyOtherLoaders;

    private record Offer(BooleanSupplier isClosed, Function<List<String>, Function<@Nullable String, Object>> begin) {}

    private StartedClusters() {}

    /**
     * Adds a cluster. {@link ClusterOffers} calls this by its name.
     *
     * @param begin gets the habits, the incidents and the selection of a test, and begins its checks. The result ends them. It gets the failure of the
     *     test, an empty text for none, or null for no judgement, and returns {@link TestFindings} of the cluster's class loader
     */
    public static synchronized void offer(
            BooleanSupplier isClosed, Function<List<String>, Function<@Nullable String, Object>> begin) {
        forgetClosed();
        Offer offer = new Offer(isClosed, begin);
        OFFERS.add(offer);
        if (runningTests > 0) {
            beginChecks(offer);
        }
        if (!hasHadRun && !warnsAtExit) {
            warnsAtExit = true;
            Runtime.getRuntime().addShutdownHook(new Thread(StartedClusters::warnWithoutRun, "tidemark-report"));
        }
    }

    private static void warnWithoutRun() {
        if (!hasHadRun() && RunSettings.ofSystem().asksForChecks()) {
            ReportOutput.print(
                    "Tidemark: no habit or incident applied and no near miss was looked for, because the runner has told it of"
                            + " no test. Run the tests on the JUnit Platform or with TestNG, or call ClusterHabits.on");
        }
    }

    static synchronized void beginRun() {
        runs++;
        hasHadRun = true;
        System.setProperty(ClusterStartListener.IS_WANTED, "true");
    }

    static synchronized void endRun() {
        forgetClosed();
        if (--runs == 0) {
            System.clearProperty(ClusterStartListener.IS_WANTED);
        }
    }

    /** Returns true if a listener is in charge, for example that of the platform on which TestNG or JUnit 4 runs. */
    static synchronized boolean hasRun() {
        return runs > 0;
    }

    static synchronized boolean hasHadRun() {
        return hasHadRun;
    }

    /** @param onlyOtherLoaders leaves out the clusters that the extensions of this class loader can reach */
    static synchronized void beginTest(List<String> ofTest, boolean onlyOtherLoaders) {
        hasHadRun = true;
        if (runningTests++ == 0) {
            order = ofTest;
            isOnlyOtherLoaders = onlyOtherLoaders;
            forgetClosed();
            OFFERS.forEach(StartedClusters::beginChecks);
        }
    }

    /**
     * Returns true if a cluster has run during the test.
     *
     * @param failure empty if the test has passed; null for no judgement
     */
    static synchronized boolean endTest(@Nullable String failure, TestFindings findings) {
        var begun = List.copyOf(BEGUN);
        if (--runningTests == 0) {
            BEGUN.clear();
            for (var end : begun) {
                Object found = end.apply(failure);
                findings.addAll(found instanceof TestFindings own ? own : TestFindings.parse(found.toString()));
            }
        } else if (failure != null && !begun.isEmpty()) {
            findings.gap(
                    "The test ran beside others and shared their habits or incidents. The last of them has the entries in the report.");
        }
        return !begun.isEmpty();
    }

    private static void beginChecks(Offer offer) {
        if (!isOnlyOtherLoaders
                || offer.begin().getClass().getClassLoader() != StartedClusters.class.getClassLoader()) {
            BEGUN.add(offer.begin().apply(order));
        }
    }

    private static void forgetClosed() {
        OFFERS.removeIf(offer -> offer.isClosed().getAsBoolean());
    }
}
