package io.tidemark.chaos.internal.killtests;

import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.report.RunOutput;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.run.TestBody;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The runs of one test: first without a fault, and if that passes, with a fault at each request that makes a difference.
 * Used by one thread at a time.
 */
public final class KillSequence implements Iterator<TestRun> {
    private final Settings settings;
    final Function<List<?>, Deployment> application;
    private final String testName;
    private final Deque<TestRun> runs = new ArrayDeque<>();
    private final List<FaultRun> begun = new ArrayList<>();
    private final List<Remark> leftOut = new ArrayList<>();
    private @Nullable RunWithoutKill expected;
    private Secrets secrets = Secrets.UNKNOWN;
    private boolean publishesAtEnd;
    private long startNanos;
    private int runsAfterTheLimit;
    private boolean isConcluded;

    /**
     * The part of the test that all runs have in common.
     *
     * @param clientId the {@code client.id} of the clients whose requests have faults, or the beginning that their ids
     *     share; empty for all clients of the application
     * @param faults the faults to try at each request
     * @param sameRecords the topics that must have the same records at the end of each run
     * @param timeLimit the time after which no further run starts
     */
    public record Settings(String clientId, Set<ClientFault> faults, Set<String> sameRecords, Duration timeLimit) {
        public Settings {
            faults = Set.copyOf(faults);
            sameRecords = Set.copyOf(sameRecords);
        }
    }

    /**
     * @param testName the class and the method of the test
     * @param application finds the application among the arguments of the test
     * @throws IllegalArgumentException if the faults need a client id and there is none
     */
    public KillSequence(Settings settings, String testName, Function<List<?>, Deployment> application) {
        if (settings.clientId().isEmpty() && !settings.faults().equals(Set.of(ClientFault.KILL))) {
            throw new IllegalArgumentException("Faults " + settings.faults()
                    + " need the client.id of the application's clients, or its beginning: set client = \"billing\"");
        }
        this.settings = settings;
        this.testName = testName;
        this.application = application;
        runs.add(new RunWithoutKill(settings, this));
    }

    /** Says that the runs are played one after the other, so that the page can be written after the last one. */
    public KillSequence publishingAtEnd() {
        publishesAtEnd = true;
        return this;
    }

    /** Plans the other runs when the first one has passed. */
    void begin(RunWithoutKill first, Secrets ofCluster) {
        secrets = ofCluster;
        expected = first;
        startNanos = SystemTime.nanos();
        List<TestRun> lacking = new ArrayList<>();
        for (ClientFault kind : new TreeSet<>(settings.faults())) {
            List<Trial> trials = first.plan.trials(kind, first.isProcess);
            trials.forEach(trial -> runs.add(new FaultRun(trial, first, this)));
            if (trials.isEmpty()) {
                lacking.add(new Remark(
                        kind.name() + " left out", kind.name() + " applies to no request of the application", false));
            }
        }
        runs.addAll(lacking);
    }

    /** Returns the result of the runs so far. */
    public Report report() {
        Coverage coverage = new Coverage();
        begun.forEach(run -> coverage.add(run.result()));
        leftOut.forEach(run -> coverage.notTried(run.name(), run.reasonToSkip()));
        if (begun.stream().noneMatch(run -> run.result().wasInjected())) {
            coverage.notShown("No fault was injected; the runs that were left out say why");
        } else {
            reasonsNotToPass().forEach(coverage::notShown);
        }
        if (expected != null
                && !begun.isEmpty()
                && settings.sameRecords().isEmpty()
                && expected.claims.untilTheEnd().isEmpty()) {
            coverage.notChecked(
                    "what is written twice after the test has passed",
                    "no exact assertion on a topic, such as hasValues, holds at the end of the run without a kill."
                            + " Add one, or name the output topics in sameRecords");
        }
        return coverage.report(
                "",
                0,
                0,
                begun.stream().flatMap(run -> run.violation().stream()).toList());
    }

    private List<String> reasonsNotToPass() {
        List<String> reasons = new ArrayList<>();
        if (expected != null && !expected.notShown.isEmpty()) {
            reasons.add(expected.notShown);
        }
        if (runsAfterTheLimit > 0) {
            reasons.add("The time limit of " + settings.timeLimit().toSeconds() + " s has left " + runsAfterTheLimit
                    + " of " + (begun.size() + runsAfterTheLimit)
                    + " faults untried. Raise or remove it, or send fewer records");
        }
        for (ClientFault kind : new TreeSet<>(settings.faults())) {
            List<TrialResult> results = begun.stream()
                    .map(FaultRun::result)
                    .filter(result -> result.label().kind() == kind)
                    .toList();
            if (!results.isEmpty() && results.stream().noneMatch(TrialResult::wasInjected)) {
                reasons.add(kind.name() + " was never injected. "
                        + results.getFirst().story());
            }
        }
        return reasons;
    }

    /** Writes the page of the runs so far, and returns their result. */
    public Report publish() {
        return RunOutput.withoutLogs(() -> secrets).publish(testName, report());
    }

    @Override
    public boolean hasNext() {
        if (runs.isEmpty() && expected != null && !isConcluded) {
            isConcluded = true;
            (publishesAtEnd ? publish() : report())
                    .gaps(Gap.Kind.NOT_SHOWN)
                    .forEach(gap -> runs.add(new Remark("nothing shown", gap.why(), true)));
        }
        return !runs.isEmpty();
    }

    /** Returns true if a run only fails for what {@link #report} says too. */
    public static boolean isConclusion(TestRun run) {
        return run instanceof Remark remark && remark.fails();
    }

    @Override
    public TestRun next() {
        if (!hasNext()) {
            throw new NoSuchElementException("All runs were returned");
        }
        if (runs.peek() instanceof FaultRun && SystemTime.since(startNanos).compareTo(settings.timeLimit()) >= 0) {
            runsAfterTheLimit =
                    (int) runs.stream().filter(FaultRun.class::isInstance).count();
            List<String> names = runs.stream().map(TestRun::name).toList();
            runs.clear();
            runs.add(new Remark(
                    names.size() + " runs left out",
                    "The time limit of " + settings.timeLimit().toSeconds() + " s was reached. Not tried: "
                            + String.join(", ", names),
                    false));
        }
        if (runs.peek() instanceof FaultRun run) {
            begun.add(run);
        } else if (runs.peek() instanceof Remark run && !run.fails()) {
            leftOut.add(run);
        }
        return runs.remove();
    }

    /** Reports runs that are not tried, or fails a test that has not put its application to the test. */
    private record Remark(String name, String reason, boolean fails) implements TestRun {
        @Override
        public String reasonToSkip() {
            return fails ? "" : reason;
        }

        @Override
        public String play(List<?> arguments, TestBody test) {
            if (fails) {
                throw new AssertionError(name + ": " + reason);
            }
            return reason;
        }
    }
}
