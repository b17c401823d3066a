package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Mistake;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the texts that the methods of a verdict return. They have all evidence, because they may stand in for a page. */
public final class ReportText {
    private static final int MAX_NUMBERS = 30;

    private ReportText() {}

    /** Returns the title, and what was tried and what was not. */
    public static String summary(Report report) {
        return report.title()
                + section(
                        "open questions",
                        report.questions().stream()
                                .map(one ->
                                        String.join("\n      ", one.seen(), one.text(), "If so, add " + one.line())))
                + section("compared", report.compared().stream())
                + section("set aside", report.setAside().stream())
                + section("suspected", report.suspicions().stream())
                + section(
                        report.hasDisturbingTrial() ? "tried" : "only input was tried",
                        report.trials().stream()
                                .filter(TrialResult::wasInjected)
                                .map(TrialResult::story))
                + section("ended", ends(report).stream())
                + section("repeated", report.gaps(Gap.Kind.REPEATED).stream().map(Gap::what))
                + section("not tried", byReason(report.gaps(Gap.Kind.NOT_TRIED)).stream())
                + section("not checked", byReason(report.gaps(Gap.Kind.NOT_CHECKED)).stream())
                + (report.page().isEmpty() ? "" : "\n  page: " + report.page());
    }

    private static String section(String title, Stream<String> lines) {
        String text = lines.map(line -> "\n    " + line).collect(Collectors.joining());
        return text.isEmpty() ? "" : "\n  " + title + ":" + text;
    }

    /** Returns the conclusion, each mistake with its evidence and its trials, and the summary. */
    public static String details(Report report) {
        List<String> lines = new ArrayList<>(List.of(
                report.conclusion() + ": " + report.title(),
                "  killed " + report.kills() + " times, " + report.killsAtWork()
                        + " of them in the middle of its work"));
        List<Mistake> mistakes = report.mistakes();
        for (int i = 0; i < mistakes.size(); i++) {
            lines.add("\n  Cause " + (i + 1) + " of " + mistakes.size() + ", "
                    + mistakes.get(i).extent());
            lines.addAll(linesOf(mistakes.get(i)));
        }
        List<String> unknown = unknown(report);
        if (!unknown.isEmpty()) {
            lines.add("  unknown (" + unknown.size() + ")");
            unknown.stream().limit(MAX_NUMBERS).forEach(line -> lines.add("    " + line));
        }
        summary(report).lines().skip(1).forEach(lines::add);
        return Redaction.inMessage(String.join("\n", lines) + "\n");
    }

    /** Shows each kind of damage as the first trial with it has left it. */
    private static List<String> linesOf(Mistake mistake) {
        List<String> lines = new ArrayList<>();
        Set<String> said = new HashSet<>();
        for (Violation example : mistake.examples()) {
            List<Violation> alike = mistake.violations().stream()
                    .filter(one -> one.damage() == example.damage()
                            && one.cause().trial().equals(example.cause().trial()))
                    .toList();
            lines.add("  " + example.damage() + " (" + countOf(alike) + "): "
                    + alike.stream()
                            .limit(MAX_NUMBERS)
                            .map(one -> one.number() == Violation.OF_A_TOTAL ? one.key() : Long.toString(one.number()))
                            .distinct()
                            .collect(Collectors.joining(", "))
                    + (alike.size() > MAX_NUMBERS ? " and more" : ""));
            lines.add("    "
                    + finding(
                            example.number(),
                            example.key(),
                            example.evidence().stream()
                                    .filter(line -> !said.contains(line))
                                    .toList()));
            said.addAll(example.cause().lines());
        }
        if (mistake.trials().size() > 1) {
            lines.add("  also after: " + mistake.trials().stream().skip(1).collect(Collectors.joining("; ")));
        }
        return lines;
    }

    /** Counts the records, however many tables or totals each has harmed. Without a record, it counts the findings. */
    private static long countOf(List<Violation> some) {
        long records = some.stream()
                .filter(one -> one.number() >= 0 && one.isOfOneInput())
                .mapToLong(Violation::number)
                .distinct()
                .count();
        return records == 0 ? some.size() : records;
    }

    /** Returns the record or the total of a finding, and a line for each piece of evidence. */
    public static String finding(long number, String key, List<String> evidence) {
        return (number == Violation.OF_A_TOTAL
                        ? "[" + key + "]"
                        : "[" + number + "]" + (key.isEmpty() ? " without a key" : " of key " + key))
                + "\n      " + String.join("\n      ", evidence);
    }

    /** Returns for example {@code LOST: record 17 of key c2 has no output}. */
    public static String sentence(Violation violation) {
        return violation.damage() + ": " + violation.statement();
    }

    /** Returns a line for each reason, with all that it applies to. */
    static List<String> byReason(List<Gap> gaps) {
        Map<String, Set<String>> byReason = new LinkedHashMap<>();
        gaps.forEach(gap -> byReason.computeIfAbsent(gap.why(), none -> new LinkedHashSet<>())
                .add(gap.what()));
        return byReason.entrySet().stream()
                .map(same -> String.join(", ", same.getValue()) + ": " + same.getKey())
                .toList();
    }

    /** Returns a line for each error of which instances have ended, with the first of these ends. */
    static List<String> ends(Report report) {
        Map<String, List<Gap>> byError = report.gaps(Gap.Kind.ENDED).stream()
                .collect(Collectors.groupingBy(Gap::why, LinkedHashMap::new, Collectors.toList()));
        return byError.values().stream()
                .map(same -> same.getFirst().what()
                        + (same.size() == 1 ? "" : " (the first of several such ends)")
                        + ". " + same.getFirst().why())
                .toList();
    }

    /** Returns what may explain a finding, or a run that has shown nothing. Beside questions alone, there is nothing to explain. */
    static List<String> suspicions(Report report) {
        return report.violations().isEmpty() && reasons(report).isEmpty() ? List.of() : report.suspicions();
    }

    /** Returns why a verdict without findings does not hold, apart from its open questions; nothing if it does. */
    static List<String> reasons(Report report) {
        List<Gap> gaps = report.gaps(Gap.Kind.NOT_SHOWN);
        if (report.conclusion() == Conclusion.SHOWN_NOTHING
                && gaps.isEmpty()
                && report.questions().isEmpty()) {
            return List.of("no fault was injected while the application was processing records."
                    + " Connect its clients to instance.bootstrapServers(), and leave"
                    + " kills(n) and the choice of faults at their defaults");
        }
        return gaps.stream().map(Gap::why).toList();
    }

    /** Returns a line for each gap that keeps a verdict from holding. */
    public static List<String> unknown(Report report) {
        List<String> lines = new ArrayList<>();
        report.gaps(Gap.Kind.NOT_SHOWN).forEach(gap -> lines.add("not shown: " + gap.why()));
        if (report.violations().isEmpty() && !report.questions().isEmpty()) {
            lines.add("not shown: " + Question.countOf(report.questions().size())
                    + ". Mend the application or the test, or paste the line of each question whose answer is yes");
        }
        report.gaps(Gap.Kind.UNKNOWN_OUTCOME).forEach(gap -> lines.add(gap.why()));
        return lines;
    }
}
