package io.tidemark.junit5.internal.repeat;

import io.tidemark.chaos.internal.engine.run.TestBody;
import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.internal.support.names.RunProperties;
import io.tidemark.junit5.internal.manners.TestFindings;
import io.tidemark.junit5.internal.report.FailureEvidence;
import io.tidemark.settings.Incident;
import io.tidemark.chaos.internal.killtests.TestRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/** Lets one test carry an incident while its method runs. It fails the test for harm, and adds the facts to a failure of the test itself. */
final class IncidentCheck {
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

    IncidentCheck(Repetitions ofTest, Set<Incident> incidents) {
        ExtensionContext test = ofTest.test();
        IncidentRun ofRun = IncidentRun.of(test);
        Optional<String> obstacle = ofTest.obstacle().get();
        this.repetitions = new Repetitions(
                test, () -> ofRun.copyOf(test.getRequiredTestClass().getClassLoader()), () -> obstacle);
        this.incidents = incidents;
        this.order = test.getConfigurationParameter(IncidentOffer.PARAMETER);
        this.run = ofRun;
        this.verdict = new IncidentVerdict(repetitions, ofRun);
    }

    /** Says why the test carries no incident. */
    void skip(String reason) {
        verdict.gap("No incident was injected, because " + reason + ".");
    }

    /** Runs the test method. */
    void around(Set<Cluster> clusters, TestBody method) throws Throwable {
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
        long startNanos = System.nanoTime();
        try {
            method.run();
        } catch (Throwable e) {
            hasFailed = true;
            ownFailure = FailureMark.beginningOf(e);
            throw e;
        } finally {
            took = Duration.ofNanos(System.nanoTime() - startNanos);
        }
    }

    private synchronized void put(Cluster cluster, IncidentTrial trial) {
        trials.put(cluster, trial);
    }

    private synchronized boolean hasBegun() {
        return trials.values().stream().anyMatch(IncidentTrial::hasBegun);
    }

    /** Audits, and returns a failure of the test method with the facts of the incident. */
    Throwable withFacts(Throwable failure) {
        if (order.isPresent() || failure instanceof TestAbortedException) {
            return failure;
        }
        try {
            afterMethod();
        } catch (RuntimeException | AssertionError e) {
            failure.addSuppressed(e);
        }
        return takeFacts()
                .map(facts -> FailureEvidence.of(repetitions.test()).withNote(failure, facts))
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
    void afterMethod() {
        if (isAudited) {
            return;
        }
        isAudited = true;
        long auditNanos = System.nanoTime();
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
            run.spend(Duration.ofNanos(System.nanoTime() - auditNanos)
                    .plusMillis(attempts.stream()
                            .flatMap(attempt -> attempt.found().stallsMs().stream())
                            .mapToLong(ms -> ms)
                            .sum()));
        }
        closing.rethrow("end the incident of the test");
    }

    /** Fails the test for harm. The last test of a run is also repeated with the incidents that are left. */
    void afterTest() {
        ExtensionContext test = repetitions.test();
        if (order.isPresent()) {
            test.publishReportEntry(struck().entries());
            return;
        }
        run.know(offers);
        attempts.forEach(verdict::add);
        Throwable thrown = test.getExecutionException().orElse(null);
        if (thrown == null) {
            // Only the last test knows that no other will carry what is untried.
            if ("0".equals(System.getProperty(RunProperties.LATER_TESTS))) {
                run.repeat(verdict, offers);
            }
            run.offer(offers, verdict, took);
        } else if (!(thrown instanceof TestAbortedException)) {
            // Soft assertions and @AfterEach methods fail after the test method, when JUnit has no handler for the
            // facts.
            takeFacts().ifPresent(facts -> FailureEvidence.suppressNote(thrown, facts));
            if (!struck().facts().isEmpty()) {
                verdict.addFailure(struck(), ownFailure.isEmpty() ? FailureMark.beginningOf(thrown) : ownFailure);
            }
        }
        TestFindings findings = verdict.takeFindings();
        findings.publishTo(test::publishReportEntry);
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
