package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.chaos.internal.engine.run.TestBody;
import io.tidemark.chaos.internal.suite.repeat.CheckedTest;
import io.tidemark.chaos.internal.suite.repeat.FailureMark;
import io.tidemark.chaos.internal.suite.repeat.Repetitions;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.internal.support.names.RunProperties;
import io.tidemark.settings.Incident;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lets one test carry an incident while its method runs. It fails the test for harm, and adds the facts to a failure of the test itself. */
public final class IncidentCheck {
    private static final String OF_OTHER_TEST =
            "Another test has had an incident on this cluster, and may have left repeated records or moved leaders."
                    + " If this test needs a calm cluster, spare the tests of that cluster with @Incidents({}).";

    private final Repetitions repetitions;
    private final Set<Incident> incidents;
    private final Optional<String> order;
    private final IncidentRun run;
    private final IncidentVerdict verdict;
    private final Map<Cluster, IncidentTrial> trials = new LinkedHashMap<>();
    private final List<IncidentOffer> offers = new ArrayList<>();
    private final List<Attempt> attempts = new ArrayList<>();
    private Duration took = Duration.ZERO;
    private volatile boolean hasFailed;

    /** The first words of what the test method has thrown, without what Tidemark adds. */
    private String ownFailure = "";

    private boolean isAudited;
    private boolean followsIncident;
    private boolean hasToldFacts;

    public IncidentCheck(CheckedTest test, Set<Incident> incidents) {
        IncidentRun ofRun = test.run().shared(IncidentRun.class, () -> new IncidentRun(test.run()));
        this.repetitions = new Repetitions(test.untilEndOfRun());
        this.incidents = incidents;
        this.order = test.settings().values().apply(IncidentOffer.PARAMETER);
        this.run = ofRun;
        this.verdict = new IncidentVerdict(repetitions, ofRun);
    }

    /** Returns true if a repetition is one for an incident. */
    public static boolean isOrderedFor(CheckedTest repetition) {
        return repetition.settings().values().apply(IncidentOffer.PARAMETER).isPresent();
    }

    /** Says why the test carries no incident. */
    public void skip(String reason) {
        verdict.gap("No incident was injected, because " + reason + ".");
    }

    /** Runs the test method. */
    public void around(Set<Cluster> clusters, TestBody method) throws Throwable {
        Optional<IncidentOffer> ordered = order.flatMap(IncidentOffer::parse);
        if (order.isEmpty() && !clusters.isEmpty() && !run.hasTime()) {
            skip("the time of " + IncidentRun.LIMIT + " was over");
        }
        for (Cluster cluster : clusters) {
            if (ClusterAccount.isKept(cluster)) {
                put(
                        cluster,
                        new IncidentTrial(
                                cluster,
                                incidents,
                                ordered,
                                wanted -> !hasFailed
                                        && !hasBegun()
                                        && (order.isEmpty()
                                                ? run.wants(wanted)
                                                : ordered.filter(offer ->
                                                                offer.place().equals(wanted.place()))
                                                        .isPresent())));
            } else {
                skip("the backend of the cluster cannot hold requests");
            }
        }
        long startNanos = SystemTime.nanos();
        try {
            method.run();
        } catch (Throwable e) {
            hasFailed = true;
            ownFailure = FailureMark.beginningOf(e);
            throw e;
        } finally {
            took = Duration.ofNanos(SystemTime.nanos() - startNanos);
        }
    }

    private synchronized void put(Cluster cluster, IncidentTrial trial) {
        trials.put(cluster, trial);
    }

    private synchronized boolean hasBegun() {
        return trials.values().stream().anyMatch(IncidentTrial::hasBegun);
    }

    /** Audits, and returns a failure of the test method with the facts of the incident. */
    public Throwable withFacts(Throwable failure) {
        if (order.isPresent() || repetitions.test().isAbort(failure)) {
            return failure;
        }
        try {
            afterMethod();
        } catch (RuntimeException | AssertionError e) {
            failure.addSuppressed(e);
        }
        return takeFacts()
                .map(facts -> repetitions.test().withNote(failure, facts))
                .orElse(failure);
    }

    /** Returns the facts for the first failure of the test; empty if its clusters have had no incident. */
    private Optional<String> takeFacts() {
        if (hasToldFacts) {
            return Optional.empty();
        }
        hasToldFacts = true;
        if (!struck().facts().isEmpty()) {
            return Optional.of("The test has failed after an incident. "
                    + verdict.afterIncident(struck()).inOneLine());
        }
        return Optional.of(OF_OTHER_TEST).filter(any -> followsIncident);
    }

    /** Returns the attempt of the cluster that has had the incident. */
    private Attempt struck() {
        return attempts.stream()
                .max(Comparator.comparing((Attempt attempt) -> !attempt.facts().isEmpty())
                        .thenComparing(attempt -> attempt.struck().isPresent()))
                .orElseGet(Attempt::none);
    }

    /** Ends the incident and audits. A second call has no effect. */
    public void afterMethod() {
        if (isAudited) {
            return;
        }
        isAudited = true;
        long auditNanos = SystemTime.nanos();
        Closing closing = new Closing();
        trials.forEach((cluster, trial) -> closing.run(() -> {
            try (trial) {
                followsIncident |= trial.hasHadIncident();
                attempts.add(trial.end(
                        hasFailed,
                        order.equals(Optional.of(IncidentOffer.NO_INCIDENT)),
                        repetitions.evidenceOf(cluster)::ofSubject,
                        verdict::commandFor));
                offers.addAll(trial.offers());
            }
        }));
        if (attempts.stream().anyMatch(attempt -> attempt.struck().isPresent())) {
            run.spend(Duration.ofNanos(SystemTime.nanos() - auditNanos)
                    .plusMillis(attempts.stream()
                            .flatMap(attempt -> attempt.found().stallsMs().stream())
                            .mapToLong(ms -> ms)
                            .sum()));
        }
        closing.rethrow("end the incident of the test");
    }

    /** Fails the test for harm. The last test of a run is also repeated with the incidents that are left. */
    public void afterTest() {
        CheckedTest test = repetitions.test();
        if (order.isPresent()) {
            struck().entries().forEach(test::publish);
            return;
        }
        run.know(offers);
        attempts.forEach(verdict::add);
        Throwable thrown = test.thrown().orElse(null);
        if (thrown == null) {
            // Only the last test knows that no other will carry what is untried.
            if ("0".equals(System.getProperty(RunProperties.LATER_TESTS))) {
                run.repeat(verdict, offers);
            }
            run.offer(offers, verdict, took);
        } else if (!test.isAbort(thrown)) {
            // Soft assertions and @AfterEach methods fail after the test method, when the runner has no handler for the
            // facts.
            takeFacts().ifPresent(facts -> test.addNote(thrown, facts));
            if (!struck().facts().isEmpty()) {
                verdict.addFailure(struck(), ownFailure.isEmpty() ? FailureMark.beginningOf(thrown) : ownFailure);
            }
        }
        TestFindings findings = verdict.takeFindings();
        findings.publishTo(test::publish);
        if (!findings.harms().isEmpty()) {
            throw failureOf("Tidemark has seen harm after an incident", findings.harms());
        }
        if (thrown == null && !findings.failuresAfterIncidents().isEmpty()) {
            throw failureOf("The test has failed in a repetition with an incident", findings.failuresAfterIncidents());
        }
    }

    private static AssertionError failureOf(String heading, List<String> lines) {
        return new AssertionError(heading + ":\n  " + String.join("\n  ", lines));
    }
}
