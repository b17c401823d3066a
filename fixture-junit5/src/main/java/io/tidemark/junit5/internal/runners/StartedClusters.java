package io.tidemark.junit5.internal.runners;

import io.tidemark.ClusterStartListener;
import io.tidemark.chaos.internal.suite.report.ReportOutput;
import io.tidemark.chaos.internal.suite.report.RunSettings;
import io.tidemark.chaos.internal.suite.report.Section;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The running clusters of this JVM, for tests that do not declare theirs. They have habits while any such test runs, so tests
 * that overlap share them, and the last of these gets the judgement.
 */
public final class StartedClusters {
    private static final List<Offer> OFFERS = new ArrayList<>();
    private static final List<Consumer<@Nullable BiConsumer<String, String>>> BEGUN = new ArrayList<>();

    private static int runs;
    private static boolean hasHadRun;
    private static boolean hasHadCluster;
    private static boolean warnsAtExit;
    private static int runningTests;
    private static String manners = "";
    private static boolean isOnlyOtherLoaders;

    private record Offer(
            BooleanSupplier isClosed, Function<String, Consumer<@Nullable BiConsumer<String, String>>> begin) {}

    private StartedClusters() {}

    /**
     * Adds a cluster. {@link ClusterOffers} calls this by its name.
     *
     * @param begin gives it manners. The result ends them, and passes the findings to its argument unless that is null
     */
    public static synchronized void offer(
            BooleanSupplier isClosed, Function<String, Consumer<@Nullable BiConsumer<String, String>>> begin) {
        forgetClosed();
        Offer offer = new Offer(isClosed, begin);
        OFFERS.add(offer);
        hasHadCluster = true;
        if (runningTests > 0) {
            giveHabits(offer);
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

    /** Returns true if a cluster has started for the run. */
    static synchronized boolean endRun() {
        boolean had = hasHadCluster;
        forgetClosed();
        if (--runs == 0) {
            hasHadCluster = false;
            System.clearProperty(ClusterStartListener.IS_WANTED);
        }
        return had;
    }

    /** Returns true if a listener is in charge, for example that of the platform on which TestNG or JUnit 4 runs. */
    static synchronized boolean hasRun() {
        return runs > 0;
    }

    static synchronized boolean hasHadRun() {
        return hasHadRun;
    }

    /** @param onlyOtherLoaders leaves out the clusters that the extensions of this class loader can reach */
    static synchronized void beginTest(String ofTest, boolean onlyOtherLoaders) {
        hasHadRun = true;
        if (runningTests++ == 0) {
            manners = ofTest;
            isOnlyOtherLoaders = onlyOtherLoaders;
            forgetClosed();
            OFFERS.forEach(StartedClusters::giveHabits);
        }
    }

    /**
     * Returns true if a cluster has run during the test.
     *
     * @param findings null for no judgement
     */
    static synchronized boolean endTest(@Nullable TestFindings findings) {
        var begun = List.copyOf(BEGUN);
        if (--runningTests == 0) {
            BEGUN.clear();
            begun.forEach(habits -> habits.accept(findings));
        } else if (findings != null && !begun.isEmpty()) {
            findings.accept(
                    Section.GAP.key(),
                    "The test ran beside others and shared their habits. The last of them has the findings.");
        }
        return !begun.isEmpty();
    }

    private static void giveHabits(Offer offer) {
        if (!isOnlyOtherLoaders
                || offer.begin().getClass().getClassLoader() != StartedClusters.class.getClassLoader()) {
            BEGUN.add(offer.begin().apply(manners));
        }
    }

    private static void forgetClosed() {
        OFFERS.removeIf(offer -> offer.isClosed().getAsBoolean());
    }
}
