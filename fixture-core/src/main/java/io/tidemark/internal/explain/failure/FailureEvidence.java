package io.tidemark.internal.explain.failure;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.RunningTests;
import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.explain.causes.CollectedEvidence;
import io.tidemark.internal.explain.causes.FailedAssertions;
import io.tidemark.internal.explain.causes.Findings;
import io.tidemark.internal.explain.causes.LastKill;
import io.tidemark.internal.explain.causes.LastVerdict;
import io.tidemark.internal.explain.evidence.EvidenceCollector;
import io.tidemark.internal.explain.evidence.EvidencePage;
import io.tidemark.internal.explain.evidence.EvidenceSecrets;
import io.tidemark.internal.explain.evidence.EvidenceText;
import io.tidemark.internal.support.forks.EvidenceFolder;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.names.ProcessConsole;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the evidence of one test or class to a folder beside the test reports, and adds it to its first failure. */
public final class FailureEvidence implements Consumer<Cluster> {
    private static final Logger LOG = LoggerFactory.getLogger(FailureEvidence.class);
    private static final String MESSAGE = "tidemark.evidence.message";
    private static final int LONGEST_DESCRIPTION = 20_000;
    private static final int MOST_CLOSED = 3;

    private final Supplier<EvidenceName> name;
    private final Function<String, Optional<String>> settings;
    private final Consumer<Path> attachments;
    private final boolean addsCause;
    private final boolean isRepetition;
    private final List<BooleanSupplier> lateFailures = new CopyOnWriteArrayList<>();
    private final Map<Cluster, CollectedEvidence> beforeEnd = new ConcurrentHashMap<>();
    private final List<Cluster> closed = new CopyOnWriteArrayList<>();
    private volatile @Nullable Thread watched;
    private volatile @Nullable Consumer<Cluster> outerWatch;
    private volatile boolean isKept;
    private volatile Optional<String> cause = Optional.empty();
    private volatile ParallelTests.@Nullable Run run;
    private volatile @Nullable Long startNanos;

    /**
     * @param attachments gets each page, for the report of the runner
     * @param isRepetition true if the result of this run is not that of the test
     */
    public FailureEvidence(
            Supplier<EvidenceName> name,
            Function<String, Optional<String>> settings,
            Consumer<Path> attachments,
            boolean isRepetition) {
        this.isRepetition = isRepetition;
        this.name = name;
        this.settings = settings;
        this.addsCause = BooleanSetting.parse(MESSAGE, settings.apply(MESSAGE).orElse("true"));
        this.attachments = attachments;
    }

    /**
     * Returns the evidence of a test whose settings are system properties.
     *
     * @param testName null for the class itself
     */
    public static FailureEvidence of(Class<?> testClass, @Nullable String testName) {
        return new FailureEvidence(
                () -> EvidenceName.of(testClass, testName),
                setting -> Optional.ofNullable(System.getProperty(setting)),
                page -> {},
                false);
    }

    /** Adds a condition under which the test may still fail after its clusters have ended. */
    public void expectIf(BooleanSupplier mayFail) {
        lateFailures.add(mayFail);
    }

    /**
     * Sets when the test began, so that the findings leave out what earlier tests did on its clusters.
     *
     * @param nanoTime {@link System#nanoTime()} before its {@code @BeforeEach} methods
     */
    public FailureEvidence startedAt(long nanoTime) {
        startNanos = nanoTime;
        return this;
    }

    /** Notes that the test begins now, and sets what knows the tests that run beside it. */
    public void beside(ParallelTests.Run ofThisTest) {
        run = ofThisTest;
        startNanos = System.nanoTime();
    }

    /** Passes each cluster that the calling thread closes to {@link #accept}, until {@link #endWatch}. */
    public void watchCloses() {
        if (watched == null) {
            watched = Thread.currentThread();
            outerWatch = RunningTests.onCloseInThisThread(this);
        }
    }

    public void endWatch() {
        if (Thread.currentThread().equals(watched)) {
            RunningTests.onCloseInThisThread(outerWatch);
        }
        watched = null;
    }

    /** Reads a cluster that the test is about to close, for example at the end of a try block through which its failure passes. */
    @Override
    public void accept(Cluster closing) {
        if (watched == null || isKept) {
            return;
        }
        // The interrupt of a timeout would end every wait for a node.
        boolean wasInterrupted = Thread.interrupted();
        EvidenceCollector.keep(closing);
        closed.add(0, closing);
        if (closed.size() > MOST_CLOSED) {
            closed.remove(MOST_CLOSED);
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Leaves out the shared clusters that got no request in this test, if the test has a cluster of its own.
     *
     * @param own those of the running clusters that the test has started
     */
    public List<Cluster> usedOf(List<Cluster> running, List<Cluster> own, long testStartNanos) {
        if (own.isEmpty() && closed.isEmpty()) {
            return running;
        }
        Stream<Cluster> used = running.stream()
                .filter(cluster -> ClusterAccount.of(cluster).clients().values().stream()
                        .anyMatch(client -> client.lastSeen().nanos() - testStartNanos > 0));
        return Stream.concat(own.stream(), used).distinct().toList();
    }

    /** Returns the {@link System#nanoTime()} at which the test began, or the present if that is unknown. */
    public long startNanos() {
        Long start = startNanos;
        return start == null ? System.nanoTime() : start;
    }

    /** Collects the evidence of clusters that are about to end, if it may be needed afterwards. */
    public void beforeEndOf(List<Cluster> clusters) {
        if (!isKept && lateFailures.stream().anyMatch(BooleanSupplier::getAsBoolean)) {
            clusters.forEach(cluster -> beforeEnd.put(cluster, collect(cluster, null)));
        }
    }

    /**
     * Adds the state of each cluster to the failure, first that of those which the test has closed. Never throws, so that the failure
     * itself is reported.
     */
    public void keep(List<Cluster> open, Throwable failure) {
        List<Cluster> clusters = closed.isEmpty() || isOfOtherCluster(open, failure)
                ? open
                : Stream.concat(closed.stream(), open.stream()).distinct().toList();
        if (isKept || clusters.isEmpty()) {
            return;
        }
        isKept = true;
        // The interrupt of a timeout would end every wait for a node.
        boolean wasInterrupted = Thread.interrupted();
        for (int i = 0; i < clusters.size(); i++) {
            String state;
            try {
                state = tell(clusters.get(i), i, failure);
            } catch (RuntimeException | Error e) {
                state = "\nNo page was written. Its evidence cannot be collected: "
                        + Secrets.UNKNOWN.hide(e.toString());
                LOG.warn("Cannot collect the evidence of a failed test", e);
            }
            if (!state.isEmpty()) {
                failure.addSuppressed(ClusterEvidence.of("The cluster when the test failed:" + state));
                showInGradle(state);
            }
        }
        beforeEnd.clear();
        closed.clear();
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns true if the failure is an assertion on a cluster that the test has not closed. */
    private boolean isOfOtherCluster(List<Cluster> open, Throwable failure) {
        try {
            return open.stream()
                    .anyMatch(cluster -> !closed.contains(cluster)
                            && FailedAssertions.behind(cluster, failure).isPresent());
        } catch (RuntimeException e) {
            // The failure's own getCause() has thrown.
            return false;
        }
    }

    /** Gradle's console leaves out suppressed exceptions, whatever its settings. Nobody sees the failure of a repetition. */
    private void showInGradle(String state) {
        if (ProcessConsole.isOfGradle() && !isRepetition) {
            String text = "\nTidemark: the cluster when "
                    + Secrets.KNOWN.hide(name.get().title()) + " failed:" + state + "\n";
            ProcessConsole.stream().print(text.replace("\n", System.lineSeparator()));
        }
    }

    /** Returns the likely cause for the message of the failure, once. The report on a repetition quotes only what the test itself has said. */
    public Optional<String> takeCause() {
        Optional<String> known = cause;
        cause = Optional.empty();
        return addsCause && !isRepetition ? known : Optional.empty();
    }

    public boolean mayChangeMessage() {
        return addsCause;
    }

    /** Adds a note to a failure as a suppressed exception. */
    public static void suppressNote(Throwable failure, String note) {
        failure.addSuppressed(ClusterEvidence.of(note));
    }

    private CollectedEvidence collect(Cluster cluster, @Nullable Throwable failure) {
        String title = name.get().title();
        Long start = LastVerdict.since(cluster, startNanos)
                .map(LastVerdict.End::nanoTime)
                .orElse(startNanos);
        return EvidenceCollector.collect(
                cluster, title, failure, start == null ? null : Duration.ofNanos(System.nanoTime() - start));
    }

    /** Returns an empty text for an unused cluster beside one that the test has closed. */
    private String tell(Cluster cluster, int number, Throwable failure) {
        CollectedEvidence early = beforeEnd.get(cluster);
        CollectedEvidence evidence = early == null
                ? collect(cluster, failure)
                : EvidenceSecrets.hide(EvidenceSecrets.withFailure(early, failure), cluster);
        String fileName = number == 0 ? "cluster" : "cluster-" + (number + 1);
        LastVerdict.End verdict = LastVerdict.since(cluster, startNanos).orElse(null);
        if (verdict != null && !verdict.hasPassed()) {
            return "\nA verdict has not passed, and its own message says why. Its faults, if any, were injected on purpose.\n"
                    + (verdict.page().isEmpty() ? "" : "The page of the verdict is " + verdict.page() + "\n")
                    + write(evidence, cluster, fileName).text();
        }
        // The failure of a kill test begins with the kill, which is its cause. An assertion may have told one too.
        if (LastKill.since(cluster, startNanos()).isEmpty() && !isToldByAssertion(cluster, failure)) {
            cause = cause.or(() -> Findings.causeOf(evidence));
        }
        EvidenceText text = new EvidenceText(evidence);
        String findings = text.findings();
        if (number > 0
                && !closed.isEmpty()
                && !closed.contains(cluster)
                && findings.isEmpty()
                && evidence.clients().isEmpty()) {
            return "";
        }
        ParallelTests.Run known = run;
        Written files = write(evidence, cluster, fileName);
        String warning = known == null
                ? ""
                : known.warning(cluster, evidence.timeline().events()).orElse("");
        String state;
        if (evidence.timeline().hasFaults() || !warning.isEmpty() || !files.hasPage()) {
            state = shortened(text.state()) + "What happened last:\n" + text.lastEventsWithoutFaults();
        } else if (findings.isEmpty()) {
            return " nothing in it explains the failure. The brokers show no cause (seed " + cluster.seed() + ").\n"
                    + files.text();
        } else {
            state = evidence.description().lines().findFirst().orElse("") + "\n";
        }
        String heading = Findings.hasCause(evidence)
                ? "\nWhat stands out:\n"
                : "\nThe brokers show no cause. What else has happened:\n";
        return (findings.isEmpty() ? "\n" : heading + findings) + warning + state + files.text();
    }

    /** A wrapper of the assertion's error may leave out its message, so only the error itself counts. */
    private static boolean isToldByAssertion(Cluster cluster, Throwable failure) {
        return FailedAssertions.behind(cluster, failure)
                .filter(failed -> failed.hasToldCause() && failed.error().refersTo(failure))
                .isPresent();
    }

    /** Cuts the middle, because the services and the schedule of faults come after the partitions. */
    private static String shortened(String description) {
        int tail = description.length() - LONGEST_DESCRIPTION / 2;
        return description.length() <= LONGEST_DESCRIPTION
                ? description
                : Html.shortened(description.substring(0, tail), LONGEST_DESCRIPTION / 2) + "\n"
                        + description.substring(tail);
    }

    /** @param text lines that say where the files are, or why there are none */
    private record Written(boolean hasPage, String text) {}

    private Written write(CollectedEvidence evidence, Cluster cluster, String fileName) {
        Optional<String> setting = settings.apply(EvidenceFolder.SETTING);
        try {
            Path directory = EvidenceFolder.of(setting).orElse(null);
            if (directory == null) {
                return new Written(
                        false,
                        setting.isPresent()
                                ? ""
                                : "No page was written: [" + Path.of("").toAbsolutePath()
                                        + "] has no folder target or build. Set " + EvidenceFolder.SETTING);
            }
            Path folder = directory.resolve(name.get().folder());
            String earlier = EarlierEvidence.keep(folder, fileName);
            Path page = EvidencePage.write(evidence, folder, fileName);
            LOG.info("{} failed; the state of its cluster is in {}", evidence.title(), page.toUri());
            attach(page);
            String recording = new EvidenceRecording(
                            directory, Path.of(name.get().folder(), fileName + ".zip"))
                    .save(cluster, settings.apply(EvidenceRecording.MAX_BYTES));
            return new Written(true, "More in " + page.toUri() + recording + earlier);
        } catch (UncheckedIOException | InvalidPathException e) {
            LOG.warn("Cannot write the evidence of the failed test {}", evidence.title(), e);
            return new Written(false, "No page was written, see " + EvidenceFolder.SETTING + ": " + e.getMessage());
        }
    }

    private void attach(Path page) {
        try {
            attachments.accept(page);
        } catch (RuntimeException | LinkageError e) {
            // JUnit is too old, or its launcher has no folder for reports. The failure names the page anyway.
            LOG.debug("Cannot attach {} to the report of the test", page, e);
        }
    }

    /**
     * The state of a cluster when a test failed, added to the test's failure as a suppressed exception without a stack
     * trace.
     */
    private static final class ClusterEvidence extends Exception {
        private static final long serialVersionUID = 1L;

        /** With a narrower return type, the JVM would load this class to verify its callers, also if the test passes. */
        static Throwable of(String text) {
            return new ClusterEvidence(text);
        }

        private ClusterEvidence(String text) {
            super(text, null, false, false);
        }
    }
}
