package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.report.ConsoleLines;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.modules.TestReplayer.Demands;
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

    /**
     * @param guarded the kinds of faults whose results count
     * @param secrets those of the test's cluster
     */
    public static String of(
            TestReport test, Demands demands, Set<FaultKind> guarded, boolean isStrict, Secrets secrets) {
        Set<FaultKind> untried = ReplayJudgement.untried(test, demands, guarded);
        List<Finding> unmet = new ArrayList<>(ReplayJudgement.unmet(test.seenUnder(guarded), demands, isStrict));
        // Without its faults, the test would fail with notSeen too.
        unmet.removeIf(one -> !untried.isEmpty() && one.guarantee() == Guarantee.NOT_SEEN);
        List<String> attributes = attributes(unmet, demands);
        TestSummary summary = TestSummary.of(test, secrets);
        String kinds = guarded.size() == FaultKind.values().length ? "" : " after each " + namesOf(guarded);
        List<String> lines = new ArrayList<>(List.of(
                "", "Expecting everything to be written exactly once" + kinds + ", or as @Replay allows, but:", ""));
        lines.addAll(summary.lines());
        List<String> notes = new ArrayList<>();
        summary.gaps().reliedOn().forEach(rule -> notes.addAll(ConsoleLines.wrapped("  ", SummaryText.reliedOn(rule))));
        if (!test.page().isEmpty()) {
            notes.add("  " + test.page());
        }
        if (!notes.isEmpty()) {
            lines.add("");
            lines.addAll(notes);
        }
        Stream.of(
                        whyUntried(test, untried),
                        attributes.isEmpty()
                                ? ""
                                : "Where this is what you expect, say so in @Replay: " + String.join(", ", attributes))
                .filter(sentence -> !sentence.isEmpty())
                .forEach(sentence -> {
                    lines.add("");
                    lines.addAll(ConsoleLines.wrapped("", ResultText.shown(secrets.hide(sentence))));
                });
        return String.join("\n", lines);
    }

    /** Returns the attributes that would allow these findings. */
    private static List<String> attributes(List<Finding> unmet, Demands demands) {
        List<String> attributes = new ArrayList<>();
        attribute("atLeastOnce", with(unmet, Guarantee.AT_LEAST_ONCE), demands.atLeastOnce())
                .ifPresent(attributes::add);
        if (with(unmet, Guarantee.DEAD_LETTER).findAny().isPresent()) {
            attributes.add("deadLetters = true");
        }
        attribute("notSeen", with(unmet, Guarantee.NOT_SEEN), demands.notSeen()).ifPresent(attributes::add);
        Stream<Finding> doubtfulHarm = unmet.stream()
                .filter(one -> one.onlyReports() && one.guarantee().compareTo(Guarantee.CHANGED) >= 0);
        attribute("ignoring", doubtfulHarm, demands.ignoring()).ifPresent(attributes::add);
        return attributes;
    }

    private static Stream<Finding> with(List<Finding> findings, Guarantee guarantee) {
        return findings.stream().filter(one -> one.guarantee() == guarantee);
    }

    private static Optional<String> attribute(String name, Stream<Finding> unmet, Set<String> allowed) {
        Set<String> names = new TreeSet<>(allowed);
        unmet.forEach(one -> names.add(one.difference().target().name()));
        String quoted = names.stream().map(one -> '"' + one + '"').collect(Collectors.joining(", "));
        return names.equals(allowed)
                ? Optional.empty()
                : Optional.of(name + " = " + (names.size() == 1 ? quoted : "{" + quoted + "}"));
    }

    private static String namesOf(Set<FaultKind> kinds) {
        return kinds.stream().sorted().map(FaultKind::text).collect(Collectors.joining(" or "));
    }

    /** Returns the sentences about missing faults; nothing if an obstacle already says why the test fails. */
    private static String whyUntried(TestReport test, Set<FaultKind> untried) {
        if (untried.isEmpty() || !test.obstacle().isEmpty()) {
            return "";
        }
        String rule = "@Replay passes only after its faults were injected, whatever notSeen allows. ";
        if (!ResultText.whyUnfinished(test).isEmpty()) {
            return rule + "Not each " + namesOf(untried) + " was tried.";
        }
        if (ReplayJudgement.isAllSeen(test.seenUnder(untried))
                && test.bursts().stream().allMatch(burst -> untried.stream()
                        .allMatch(kind -> burst.extentOf(kind) == Extent.NOT_APPLICABLE))) {
            return rule + "No " + namesOf(untried) + " applies to this application, so nothing was tested."
                    + " Name another kind in faults.";
        }
        return rule + "No " + namesOf(untried) + " was injected"
                + (test.bursts().stream().allMatch(burst -> burst.faults().isEmpty())
                        ? ". Mend what is NOT SEEN above, so that there is a step to disturb and a result to compare."
                        : ", for the reasons above. If the application cannot meet such a fault, name the other kinds in faults.");
    }
}
