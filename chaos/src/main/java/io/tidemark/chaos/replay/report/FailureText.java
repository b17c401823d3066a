package io.tidemark.chaos.replay.report;

import io.tidemark.chaos.judge.exact.Guarantee;
import io.tidemark.chaos.judge.exact.Guarantees.Finding;
import io.tidemark.chaos.judge.replay.TestResult;
import io.tidemark.requests.FaultKind;
import io.tidemark.secrets.Secrets;
import io.tidemark.spi.TestReplayer.Demands;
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
        TestResult result = test.seenUnder(guarded);
        List<Finding> unmet = ReplayJudgement.unmet(result, demands, isStrict);
        List<Finding> onlyIfStrict = new ArrayList<>(unmet);
        onlyIfStrict.removeAll(ReplayJudgement.unmet(result, demands, false));
        List<String> attributes = attributes(unmet, onlyIfStrict, demands);
        TestSummary summary = TestSummary.of(test, secrets);
        String kinds = guarded.size() == FaultKind.values().length
                ? ""
                : guarded.stream()
                        .sorted()
                        .map(FaultKind::text)
                        .collect(Collectors.joining(" or ", " after each ", ""));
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
                        whyStrictFails(onlyIfStrict),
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
    private static List<String> attributes(List<Finding> unmet, List<Finding> onlyIfStrict, Demands demands) {
        List<String> attributes = new ArrayList<>();
        attribute("atLeastOnce", with(unmet, Guarantee.AT_LEAST_ONCE), demands.atLeastOnce())
                .ifPresent(attributes::add);
        if (with(unmet, Guarantee.DEAD_LETTER).findAny().isPresent()) {
            attributes.add("deadLetters = true");
        }
        attribute("notSeen", with(unmet, Guarantee.NOT_SEEN), demands.notSeen()).ifPresent(attributes::add);
        Stream<Finding> doubtfulHarm = onlyIfStrict.stream()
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

    private static String whyStrictFails(List<Finding> onlyIfStrict) {
        Set<String> reasons = new TreeSet<>();
        onlyIfStrict.forEach(one -> reasons.add((one.onlyReports() ? "the doubt about " : "the harm that is seen in ")
                + one.difference().target()
                + (one.onlyReports() ? "" : " despite notSeen")));
        return reasons.isEmpty()
                ? ""
                : "With strict = true, the test fails for " + String.join(", and for ", reasons) + ".";
    }
}
