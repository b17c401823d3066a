package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.report.ConsoleLines;
import io.tidemark.chaos.internal.engine.report.Redaction;
import io.tidemark.chaos.internal.engine.result.Extent;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.replay.request.ReplayRequest.Demands;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.requests.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the message of a test that does not meet its annotation. */
public final class FailureText {
    private FailureText() {}

    /** @param secrets those of the test's cluster */
    public static String of(TestResult test, ReplayJudgement judgement, Secrets secrets) {
        Set<FaultKind> untried = judgement.untried(test.runs());
        List<Violation> unmet = new ArrayList<>(judgement.unmet(test.runs()));
        // Without its faults, the test would fail with notSeen too.
        unmet.removeIf(one -> !untried.isEmpty() && one.guarantee() == Guarantee.NOT_SEEN);
        List<String> attributes = attributes(unmet, judgement.demands());
        Redaction shown = Redaction.of(secrets);
        TestSummary summary = TestSummary.of(test, shown);
        String kinds = judgement.guarded().size() == FaultKind.values().length
                ? ""
                : " after each " + namesOf(judgement.guarded());
        List<String> notes = new ArrayList<>();
        summary.gaps().reliedOn().forEach(rule -> notes.add("  " + SummaryText.reliedOn(rule)));
        notes.add(test.page().isEmpty() ? "" : "  " + test.page());
        return Stream.of(
                        "\nExpecting everything to be written exactly once" + kinds + ", or as @Replay allows, but:",
                        String.join("\n", summary.lines()),
                        ConsoleLines.fitted(String.join("\n", notes)),
                        ConsoleLines.fitted(whyUntried(test, untried)),
                        attributes.isEmpty()
                                ? ""
                                : ConsoleLines.fitted(shown.line("Where this is what you expect, say so in @Replay: "
                                        + String.join(", ", attributes))))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n\n"));
    }

    /** Returns the attributes that would allow these findings. */
    private static List<String> attributes(List<Violation> unmet, Demands demands) {
        List<String> attributes = new ArrayList<>();
        attribute("atLeastOnce", with(unmet, Guarantee.AT_LEAST_ONCE), demands.atLeastOnce())
                .ifPresent(attributes::add);
        if (with(unmet, Guarantee.DEAD_LETTER).findAny().isPresent()) {
            attributes.add("deadLetters = true");
        }
        attribute("notSeen", with(unmet, Guarantee.NOT_SEEN).filter(one -> !isDoubtfulHarm(one)), demands.notSeen())
                .ifPresent(attributes::add);
        attribute("ignoring", unmet.stream().filter(FailureText::isDoubtfulHarm), demands.ignoring())
                .ifPresent(attributes::add);
        return attributes;
    }

    private static boolean isDoubtfulHarm(Violation one) {
        return one.guarantee() == Guarantee.NOT_SEEN
                ? one.traits().contains(Violation.Trait.UNCONFIRMED)
                : one.isDoubt() && one.guarantee().compareTo(Guarantee.CHANGED) >= 0;
    }

    private static Stream<Violation> with(List<Violation> findings, Guarantee guarantee) {
        return findings.stream().filter(one -> one.guarantee() == guarantee);
    }

    private static Optional<String> attribute(String name, Stream<Violation> unmet, Set<String> allowed) {
        Set<String> names = new TreeSet<>(allowed);
        unmet.forEach(one -> names.add(one.target().name()));
        String quoted = names.stream().map(one -> '"' + one + '"').collect(Collectors.joining(", "));
        return names.equals(allowed)
                ? Optional.empty()
                : Optional.of(name + " = " + (names.size() == 1 ? quoted : "{" + quoted + "}"));
    }

    private static String namesOf(Set<FaultKind> kinds) {
        return kinds.stream().sorted().map(FaultKind::text).collect(Collectors.joining(" or "));
    }

    /** Returns the sentences about missing faults; nothing if an obstacle already says why the test fails. */
    private static String whyUntried(TestResult test, Set<FaultKind> untried) {
        if (untried.isEmpty() || !test.obstacle().isEmpty()) {
            return "";
        }
        List<Report> runs = test.runs();
        String rule = "@Replay passes only after its faults were injected, whatever notSeen allows. ";
        if (runs.stream().anyMatch(run -> run.scope().isUnfinished())) {
            return rule + "Not each " + namesOf(untried) + " was tried.";
        }
        if (ReplayJudgement.isAllSeen(runs, untried)
                && runs.stream()
                        .allMatch(run -> untried.stream()
                                .allMatch(kind -> run.scope().extentOf(kind) == Extent.NOT_APPLICABLE))) {
            return rule + "No " + namesOf(untried) + " applies to this application, so nothing was tested."
                    + " Name another kind in faults.";
        }
        return rule + "No " + namesOf(untried) + " was injected"
                + (runs.stream().allMatch(run -> run.trials().isEmpty())
                        ? ". Mend what is NOT SEEN above, so that there is a step to disturb and a result to compare."
                        : ", for the reasons above. If the application cannot meet such a fault, name the other kinds in faults.");
    }
}
