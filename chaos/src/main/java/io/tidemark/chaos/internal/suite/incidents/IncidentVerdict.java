package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.chaos.internal.suite.repeat.Repetitions;
import io.tidemark.chaos.internal.suite.report.Cell;
import io.tidemark.chaos.internal.suite.report.Observation;
import io.tidemark.chaos.internal.suite.report.Section;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.support.names.ProcessConsole;
import io.tidemark.settings.Incident;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what the attempts of one test have shown, and repeats a test that has passed with further incidents. No repetition takes a
 * failure back.
 */
final class IncidentVerdict {
    /** Ends a repetition that hangs. The limit of the run must not do that, because it could cut a real failure short. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final String REMEDIES =
            "If the application is right, correct the test, for example a wait that is too short or a demand for a single copy."
                    + " Or spare the test with @Incidents({}).";

    private static final String TIME_IS_OVER =
            "The test was not repeated with all incidents, because the time of " + IncidentRun.LIMIT + " is over.";

    private final Repetitions repetitions;
    private final IncidentRun run;
    private final String name;
    private TestFindings findings = new TestFindings();
    private Repetitions.@Nullable Result control;

    IncidentVerdict(Repetitions repetitions, IncidentRun run) {
        this.repetitions = repetitions;
        this.run = run;
        this.name = repetitions.test().name();
    }

    String name() {
        return name;
    }

    /** Returns the options of Maven that run this test with an incident. */
    String commandFor(Incident incident) {
        return repetitions.test().selection() + " -D" + Incident.PROPERTY + "=" + incident;
    }

    /** Returns what was found since the last call. */
    TestFindings takeFindings() {
        TestFindings taken = findings;
        findings = new TestFindings();
        return taken;
    }

    /** Adds what an attempt has found. */
    void add(Attempt attempt) {
        run.note(attempt.struck(), attempt.found().cells());
        findings.addAll(attempt.found());
        if (attempt.struck().isPresent()
                && !attempt.silence().cells().isEmpty()
                && isSilentOnlyWithIncident(attempt.silence())) {
            findings.addAll(attempt.silence());
        }
    }

    /** A consumer may be polled only while the test calls it, or wait in its listener for ever. */
    private boolean isSilentOnlyWithIncident(TestFindings silence) {
        if (control().problem().isPresent()) {
            gap("A consumer was silent after an incident, and a repetition without one gave no result: "
                    + control().problem().get());
            return false;
        }
        Set<String> always = Attempt.in(control().entries()).silence().cells().stream()
                .map(Cell::row)
                .collect(Collectors.toSet());
        return silence.cells().stream().anyMatch(cell -> !always.contains(cell.row()));
    }

    /** Returns what to tell about a failure of the test after the incident of an attempt. */
    Observation afterIncident(Attempt attempt) {
        Stream<String> ofFinding = attempt.found().observations().stream()
                .map(Observation::cure)
                .filter(cure -> !cure.isEmpty())
                .limit(1);
        Stream<String> ofTest =
                Stream.of(REMEDIES).filter(any -> attempt.found().harms().isEmpty());
        return Observation.of(Section.FAILED, attempt.facts())
                .withCure(Stream.concat(ofFinding, ofTest).collect(Collectors.joining(" ")))
                .withCommand(attempt.struck()
                        .map(place -> commandFor(place.incident()))
                        .orElse(""));
    }

    /** Adds that the test has failed after the incident of an attempt. */
    void addFailure(Attempt attempt, String failure) {
        attempt.struck().map(place -> place.with(Cell.Result.FAILED)).ifPresent(cell -> {
            findings.add(cell);
            run.note(Optional.empty(), List.of(cell));
        });
        afterIncident(attempt).about(failure).publish(findings);
    }

    /** Runs a test that has passed again, with one incident. */
    void repeatWith(IncidentOffer offer) {
        if (control != null && control.problem().isPresent()) {
            notRepeatable(control.problem().get());
            return;
        }
        if (!run.hasTime()) {
            gap(TIME_IS_OVER);
            return;
        }
        Repetitions.Result result = repeat(offer.text());
        Attempt attempt = Attempt.in(result.entries());
        add(attempt);
        if (result.problem().isEmpty() || !attempt.found().harms().isEmpty()) {
            if (attempt.found().cells().stream().noneMatch(Cell::isHit)) {
                gap("A repetition of the test has not sent the request that triggers "
                        + offer.place().incident() + " for [" + offer.place().row() + "].");
            }
        } else if (attempt.facts().isEmpty()) {
            control = result;
            notRepeatable(result.problem().get());
        } else if (result.isAborted() || !passesAlone()) {
            notRepeatable(result.problem().get());
        } else {
            addFailure(attempt, result.problem().get());
        }
    }

    /** Returns false if a repetition also fails without an incident, for example because the test needs an earlier one. */
    private boolean passesAlone() {
        // Not an earlier result, because each repetition may leave something in static fields.
        control = null;
        return control().problem().isEmpty();
    }

    private void notRepeatable(String problem) {
        gap("The test could not be repeated with further incidents: " + problem);
    }

    private Repetitions.Result control() {
        if (control == null) {
            control = repeat(IncidentOffer.NO_INCIDENT);
        }
        return control;
    }

    private Repetitions.Result repeat(String order) {
        // Not logged: a build without a logger would seem to hang.
        ProcessConsole.println("Tidemark repeats " + name
                + IncidentOffer.parse(order)
                        .map(offer -> " with the incident " + offer.place().incident() + " for ["
                                + offer.place().row() + "]")
                        .orElse(" without an incident"));
        long startNanos = SystemTime.nanos();
        try {
            return repetitions.run(IncidentOffer.PARAMETER, order, TIMEOUT);
        } finally {
            run.spend(Duration.ofNanos(SystemTime.nanos() - startNanos));
        }
    }

    void gap(String sentence) {
        Observation.of(Section.GAP, sentence).publish(findings);
    }
}
