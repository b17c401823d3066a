package io.tidemark.chaos.internal.replay;

import io.tidemark.Cluster;
import io.tidemark.ClusterSecrets;
import io.tidemark.chaos.internal.engine.report.RunOutput;
import io.tidemark.chaos.internal.replay.loop.CannotReplay;
import io.tidemark.chaos.internal.replay.report.FailureText;
import io.tidemark.chaos.internal.replay.report.ReplayJudgement;
import io.tidemark.chaos.internal.replay.report.ReplayProgress;
import io.tidemark.chaos.internal.replay.report.TestPage;
import io.tidemark.chaos.internal.replay.report.TestReport;
import io.tidemark.chaos.internal.replay.report.TestResult;
import io.tidemark.chaos.internal.stores.CannotRestore;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.modules.TestReplayer;
import io.tidemark.internal.modules.TestReplayer.Demands;
import io.tidemark.internal.support.failures.CauseChain;
import io.tidemark.internal.support.names.RunProperties;
import io.tidemark.requests.FaultKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** One test from its start: records it, checks that it can be replayed, and judges the result by its annotation. */
final class RecordedTest implements TestReplayer.Recording {
    private static final Demands NONE = new Demands(Set.of(), false, Set.of(), Set.of(), false);

    /** Guarded by the suite. */
    boolean isReplaying;

    private final TestReplayer.Test test;
    private final SuiteReplays suite;
    private final Cluster cluster;
    private final OriginalRun own;
    private Optional<ReplayedApplication> ofFramework = Optional.empty();

    RecordedTest(TestReplayer.Test test, Supplier<Optional<ReplayedApplication>> framework, SuiteReplays suite) {
        this.test = test;
        this.suite = suite;
        this.cluster = test.clusters().get(0);
        this.own = new OriginalRun(cluster);
        if (test.clusters().size() > 1) {
            own.refuse("it has " + test.clusters().size() + " clusters");
        } else if (!cluster.clientConfig()
                .getOrDefault("security.protocol", "PLAINTEXT")
                .equals("PLAINTEXT")) {
            own.refuse("its cluster has security, which a copy lacks");
        }
        own.attempt(stores -> {
            test.databases().forEach((name, login) -> stores.addDatabase(name, login::getConnection));
            test.stores().forEach(store -> stores.addOwn(store.name(), store.rows(), store.reset()));
            ofFramework = framework.get();
            applications().forEach(application -> application.addStoresTo(stores));
        });
    }

    /** What a test starts itself takes the place of the application of its framework. */
    private List<ReplayedApplication> applications() {
        List<ReplayedApplication> started = StartedApplications.of(cluster).running();
        return started.isEmpty() ? ofFramework.stream().toList() : started;
    }

    boolean shares(TestReplayer.Test other) {
        return other.clusters().contains(cluster);
    }

    void onCompany() {
        own.refuse("another test has used its cluster at the same time. Run it alone, with @Isolated");
    }

    /** Returns the message of a failure, with that of its deepest cause. */
    static String reasonOf(Throwable failure) {
        if (failure instanceof CannotReplay || failure instanceof CannotRestore) {
            return String.valueOf(failure.getMessage());
        }
        if (failure instanceof IncompatibleClassChangeError) {
            return "a library has a version that a replay cannot use: " + failure
                    + ". Use a version that the manual lists for replays";
        }
        Throwable root = CauseChain.rootOf(failure);
        String text = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return Secrets.UNKNOWN.hide(text.contains(String.valueOf(root.getMessage())) ? text : text + ": " + root);
    }

    @Override
    public boolean hasWrites() {
        return own.hasWrites();
    }

    @Override
    public void replay(Set<FaultKind> kinds, boolean isStrict) {
        TestReport report = report(kinds, isStrict);
        Secrets secrets = report.bursts().isEmpty() ? Secrets.KNOWN : ClusterSecrets.of(cluster);
        suite.report().add(report, secrets);
        // Somebody has to look at these rows, so this also fails a test without @Replay.
        own.stores.conflict().ifPresent(conflict -> {
            throw new AssertionError(secrets.hide(report.obstacle().isEmpty() ? conflict : report.obstacle()));
        });
        test.demands().filter(demands -> hasWrites() || demands.needsInput()).ifPresent(demands -> {
            if (!ReplayJudgement.passes(report, demands, kinds, isStrict)) {
                throw new AssertionError(FailureText.of(report, demands, kinds, isStrict, secrets));
            }
        });
    }

    /** Replays the test, and returns what that has shown. Call it once, when the test has passed. */
    TestResult result() {
        return report(EnumSet.allOf(FaultKind.class), false).result();
    }

    private TestReport report(Set<FaultKind> kinds, boolean isStrict) {
        SuiteLimits limits = suite.limits();
        suite.beginReplay(this);
        String name = test.name().replaceFirst("^([a-z_][^.]*\\.)+(?=.*\\.)", "");
        String obstacle = obstacle();
        if (!obstacle.isEmpty()) {
            return new TestReport(name, List.of(), obstacle, false, "");
        }
        try (RunOutput output = new RunOutput(() -> ClusterSecrets.of(cluster), test::name);
                ReplayProgress progress = new ReplayProgress(name, output::print)) {
            TestTerms terms = new TestTerms(
                    limits,
                    test.demands().isPresent() ? kinds : Set.of(),
                    Integer.getInteger(RunProperties.LATER_TESTS, 0),
                    progress);
            TestReport report = limits.counting(
                    () -> new TestReplay(test, own, applications(), suite.firstTests(), terms, output).play(name));
            String page = output.publish(
                            test.name(),
                            ReplayJudgement.report(
                                    report.result(), test.demands().orElse(NONE), isStrict),
                            secrets -> TestPage.of(report, secrets))
                    .page();
            return new TestReport(name, report.bursts(), report.obstacle(), report.hasSentInput(), page);
        }
    }

    private String obstacle() {
        if (!own.hasWrites() && test.clusters().size() == 1) {
            return "it sends no record";
        }
        if (cluster.isClosed()) {
            return "it has closed its cluster";
        }
        return own.obstacle().isEmpty() && applications().isEmpty()
                ? "no application of it can be started again. In a @SpringBootTest, add io.tidemark:tidemark-fixture-spring."
                        + " Otherwise start it with a parameter TestedApplication, and leave it running"
                : own.obstacle();
    }

    @Override
    public void close() {
        try (own) {
            suite.end(this);
        }
    }
}
