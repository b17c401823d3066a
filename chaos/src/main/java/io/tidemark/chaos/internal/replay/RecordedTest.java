package io.tidemark.chaos.internal.replay;

import io.tidemark.Cluster;
import io.tidemark.ClusterSecrets;
import io.tidemark.chaos.internal.engine.report.Progress;
import io.tidemark.chaos.internal.engine.report.ReportFiles;
import io.tidemark.chaos.internal.engine.report.RunOutput;
import io.tidemark.chaos.internal.replay.loop.CannotReplay;
import io.tidemark.chaos.internal.replay.report.FailureText;
import io.tidemark.chaos.internal.replay.report.ReplayJudgement;
import io.tidemark.chaos.internal.replay.report.TestResult;
import io.tidemark.chaos.internal.replay.report.TestSummary;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import io.tidemark.chaos.internal.replay.request.ReplayRequest.Demands;
import io.tidemark.chaos.internal.stores.CannotRestore;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.failures.CauseChain;
import io.tidemark.internal.support.names.RunProperties;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.requests.FaultKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** One test from its start: records it, checks that it can be replayed, and judges the result by its annotation. */
final class RecordedTest implements TestRecording {
    private static final Demands NONE = new Demands(Set.of(), false, Set.of(), Set.of(), false);

    /** Guarded by the suite. */
    boolean isReplaying;

    private final ReplayRequest test;
    private final SuiteReplays suite;
    private final Cluster cluster;
    private final OriginalRun own;
    private Optional<ReplayedApplication> ofFramework = Optional.empty();

    RecordedTest(ReplayRequest test, Supplier<Optional<ReplayedApplication>> framework, SuiteReplays suite) {
        this.test = test;
        this.suite = suite;
        this.cluster = test.clusters().getFirst();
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

    boolean shares(ReplayRequest other) {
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
        String whole = text.contains(String.valueOf(root.getMessage())) ? text : text + ": " + root;
        // The message of a remote failure, such as one of H2's server, may include its stack trace.
        return Secrets.UNKNOWN.hide(whole.replaceAll("\\R\\tat .*", ""));
    }

    @Override
    public boolean hasWrites() {
        return own.hasWrites();
    }

    @Override
    public void replay(Set<FaultKind> kinds, boolean isStrict) {
        TestResult report = report(kinds, isStrict);
        Secrets secrets = report.bursts().isEmpty() ? Secrets.KNOWN : ClusterSecrets.of(cluster);
        Optional<String> conflict = own.stores.conflict();
        Optional<ReplayJudgement> failed = test.demands()
                .filter(demands -> conflict.isEmpty() && (hasWrites() || demands.needsInput()))
                .map(demands -> new ReplayJudgement(demands, kinds, isStrict))
                .filter(judgement -> !judgement.passes(report));
        suite.report().add(report, secrets, failed.isPresent());
        // Somebody has to look at these rows, so this also fails a test without @Replay.
        if (conflict.isPresent()) {
            throw new AssertionError(
                    RecordText.legible(secrets.hide(report.obstacle().isEmpty() ? conflict.get() : report.obstacle())));
        }
        if (failed.isPresent()) {
            throw new AssertionError(FailureText.of(report, failed.get(), secrets));
        }
    }

    @Override
    public TestResult result() {
        return report(EnumSet.allOf(FaultKind.class), false);
    }

    private TestResult report(Set<FaultKind> kinds, boolean isStrict) {
        SuiteLimits limits = suite.limits();
        limits.onTest();
        suite.beginReplay(this);
        String name = ReportFiles.withoutPackage(test.name());
        String obstacle = obstacle();
        if (!obstacle.isEmpty()) {
            return new TestResult(name, List.of(), obstacle, false, "");
        }
        try (RunOutput output = new RunOutput(() -> ClusterSecrets.of(cluster), test::name);
                Progress progress = new Progress(name, List::of, output::print)) {
            progress.say("Tidemark replays " + name);
            progress.onLastFault();
            TestTerms terms = new TestTerms(
                    limits,
                    test.demands().isPresent() ? kinds : Set.of(),
                    Integer.getInteger(RunProperties.LATER_TESTS, 0),
                    progress);
            TestResult report = limits.counting(
                    () -> new TestReplay(test, own, applications(), suite.firstTests(), terms, output).play());
            ReplayJudgement judgement = new ReplayJudgement(test.demands().orElse(NONE), kinds, isStrict);
            String page = output.publish(
                    test.name(), report.runs(), judgement::isHarm, shown -> TestSummary.inFiles(report, shown));
            return new TestResult(name, report.bursts(), report.obstacle(), report.hasSentInput(), page);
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
