package io.tidemark.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.report.ReportLines;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.requests.ClientFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The trials that released commits run on the correct form of a pair. Programs pass such names to {@code onlyTrial}. */
record ReleasedTrials(List<String> names) {
    /** These are tried at the first write that a run sees. If several threads write, their timing decides which that is. */
    private static final Set<String> AT_FIRST_WRITE = Set.of(
            "a kill during a slow", "a leader change before", "a new member during", "a zombie before", "an outage at");

    private static final Step NO_STEP = new Step(0, Step.Role.OTHER, "", "", false);

    static ReleasedTrials of(Pair pair) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String release : List.of("975964a3", "f3a7d3ce")) {
            lines.addAll(Files.readAllLines(Path.of("src", "test", "resources", "trials-" + release + ".txt")));
        }
        return new ReleasedTrials(lines.stream()
                .map(line -> line.split("\t", 2))
                .filter(trial ->
                        trial.length == 2 && List.of(trial[1].split(" ", -1)).contains(pair.name()))
                .map(trial -> trial[0])
                .toList());
    }

    ReleasedTrials only(ClientFault kind) {
        return new ReleasedTrials(
                names.stream().filter(name -> kindOf(name) == kind).toList());
    }

    private static ClientFault kindOf(String name) {
        if (name.startsWith("a lost answer to ")) {
            return name.startsWith("a lost answer to request to ")
                    ? ClientFault.LOSE_SERVICE_ANSWER
                    : ClientFault.LOSE_ANSWER;
        }
        return StepFaults.all().stream()
                .filter(fault -> name.startsWith(fault.nameAt(NO_STEP)))
                .max(Comparator.comparingInt(fault -> fault.nameAt(NO_STEP).length()))
                .orElseThrow(() -> new AssertionError("No fault has the released trial [" + name + "]"))
                .kind();
    }

    /** Fails if a run has dropped one of them from its plan, unless the fault has moved to another first write. */
    void assertPlannedIn(ExactlyOnceVerdict verdict) {
        List<String> dropped = new ArrayList<>(names);
        for (TrialResult.Label planned :
                trials(verdict).stream().map(TrialResult::label).toList()) {
            dropped.remove(planned.name());
        }
        trials(verdict).stream()
                .map(TrialResult::label)
                .distinct()
                .filter(moved -> AT_FIRST_WRITE.contains(moved.fault()) && !names.contains(moved.name()))
                .forEach(moved -> dropped.stream()
                        .filter(name -> name.startsWith(moved.fault()))
                        .findFirst()
                        .ifPresent(dropped::remove));
        assertThat(dropped)
                .as("released trials that were dropped from %s", verdict)
                .isEmpty();
    }

    static List<String> injectedIn(ExactlyOnceVerdict verdict) {
        return trials(verdict).stream()
                .filter(TrialResult::wasInjected)
                .map(TrialResult::name)
                .toList();
    }

    private static List<TrialResult> trials(ExactlyOnceVerdict verdict) {
        return ReportLines.reportOf(verdict.unknown()).trials();
    }
}
