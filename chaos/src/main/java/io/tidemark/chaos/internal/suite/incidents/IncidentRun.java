package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.chaos.internal.suite.repeat.CheckedTest;
import io.tidemark.chaos.internal.suite.repeat.Repetitions;
import io.tidemark.chaos.internal.suite.report.Cell;
import io.tidemark.chaos.internal.suite.report.RunProgress;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.chaos.internal.suite.report.TestResult;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.internal.support.names.RunProperties;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * The incidents of all tests of a run: which places were tried, which test can trigger each of the others, and the time that is left.
 * Later tests may carry what an earlier one has left untried, so tests are repeated for that only at the end. Thread-safe.
 */
final class IncidentRun implements AutoCloseable {
    static final String LIMIT = "tidemark.chaos.limit.seconds";

    /** From this number of tests on, a suite is large. */
    private static final int LARGE_SUITE = 20;

    private final CheckedTest.Run root;
    private final IncidentLedger ledger;
    private final Map<Cell, Offered> offers = new LinkedHashMap<>();
    private final Duration leftAtStart;
    private Duration left;
    private int tests;

    private record Offered(IncidentOffer offer, IncidentVerdict test, Duration took) {}

    IncidentRun(CheckedTest.Run root) {
        this.root = root;
        RunProgress earlier = RunProgress.ofEarlierPlans();
        this.leftAtStart = Repetitions.limitOf(root.settings(), LIMIT).minus(earlier.spent());
        this.left = leftAtStart;
        this.ledger = new IncidentLedger(earlier.done());
    }

    /** Returns true if the first run of a test is to carry an incident. */
    synchronized boolean wants(IncidentOffer offer) {
        return hasTime() && ledger.wants(offer) && !(ledger.isFurther(offer) && hasDoubled());
    }

    /** Returns true if a large suite has taken twice its own time, and the user has not chosen a limit. */
    private boolean hasDoubled() {
        Duration spent = leftAtStart.minus(left);
        return tests + Integer.getInteger(RunProperties.LATER_TESTS, 0) >= LARGE_SUITE
                && root.settings().values().apply(LIMIT).isEmpty()
                && 2 * spent.toMillis() > ManagementFactory.getRuntimeMXBean().getUptime();
    }

    synchronized boolean hasTime() {
        return left.toMillis() > 0;
    }

    synchronized void spend(Duration time) {
        left = left.minus(time);
    }

    /** Notes a test, and what its requests can trigger. */
    synchronized void know(List<IncidentOffer> ofTest) {
        tests++;
        ledger.know(ofTest);
    }

    synchronized void note(Optional<Cell> struck, List<Cell> cells) {
        ledger.note(struck, cells);
    }

    /** Keeps a test for the end of the run. The quickest test is the one that is repeated. */
    synchronized void offer(List<IncidentOffer> ofTest, IncidentVerdict test, Duration took) {
        ofTest.forEach(offer -> offers.merge(
                offer.place(),
                new Offered(offer, test, took),
                BinaryOperator.minBy(Comparator.comparing(Offered::took))));
    }

    /** Repeats a test for each place that it can trigger and that is untried. Further topics wait for the end of the run. */
    void repeat(IncidentVerdict test, List<IncidentOffer> ofTest) {
        ofTest.forEach(offer -> repeat(test, offer, false));
    }

    private void repeat(IncidentVerdict test, IncidentOffer offer, boolean alsoFurther) {
        synchronized (this) {
            if (!ledger.isOpen(offer) || (ledger.isFurther(offer) && !alsoFurther)) {
                return;
            }
            if (hasDoubled()) {
                test.gap(
                        "The test was not repeated with all incidents, because the suite had taken twice its own time. Set "
                                + LIMIT + " to give it more.");
                return;
            }
            ledger.take(offer);
        }
        test.repeatWith(offer);
    }

    /** Repeats tests for all that is untried. Their results are reported already, so harm or a failure fails the run. */
    @Override
    public void close() {
        List<Offered> all;
        synchronized (this) {
            all = offers.values().stream()
                    .sorted(Comparator.comparing(
                            offered -> offered.offer.place().incident()))
                    .toList();
            offers.clear();
        }
        Closing closing = new Closing();
        closing.run(() -> {
            all.forEach(offered -> repeat(offered.test, offered.offer, false));
            all.forEach(offered -> repeat(offered.test, offered.offer, true));
        });
        all.stream()
                .map(Offered::test)
                .distinct()
                .forEachOrdered(test ->
                        root.publish(TestFindings.LATE, new TestResult(test.name(), test.takeFindings()).line()));
        synchronized (this) {
            root.publish(
                    RunProgress.KEY, RunProgress.ofTime(leftAtStart.minus(left)).line());
        }
        closing.rethrow("repeat tests with incidents");
    }
}
