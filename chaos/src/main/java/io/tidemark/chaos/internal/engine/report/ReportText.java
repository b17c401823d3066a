package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.Violation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes parts of a report as text. */
public final class ReportText {
    private ReportText() {}

    /** Returns the title, and what was tried and what was not. */
    public static String summary(Report report) {
        return report.title()
                + questions(report)
                + section("compared", report.compared().stream())
                + section("set aside", report.setAside().stream())
                + section("suspected", report.suspicions().stream())
                + section(
                        "tried",
                        report.trials().stream()
                                .filter(TrialResult::wasInjected)
                                .map(TrialResult::story))
                + section("not tried", byReason(report.gaps(Gap.Kind.NOT_TRIED)).stream())
                + section("not checked", byReason(report.gaps(Gap.Kind.NOT_CHECKED)).stream())
                + (report.page().isEmpty() ? "" : "\n  page: " + report.page());
    }

    private static String questions(Report report) {
        return section("open questions", report.questions().stream().map(one -> String.join("\n      ", lines(one))));
    }

    /** Says how many trials a run with findings has left out, and why. */
    static Optional<String> earlyEnd(Report report) {
        List<TrialResult> left = report.trials().stream()
                .filter(trial -> trial.outcome() == TrialResult.Outcome.NOT_NEEDED)
                .toList();
        return left.stream()
                .findFirst()
                .map(first -> "There may be further causes. " + left.size()
                        + (left.size() == 1 ? " trial was" : " trials were") + " left out: " + first.story());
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

    /** Returns the conclusion with the number of trials and their time. */
    static String headline(Report report) {
        List<TrialResult> tried =
                report.trials().stream().filter(TrialResult::wasInjected).toList();
        return report.conclusion()
                + (report.questions().isEmpty()
                        ? ""
                        : " with " + Question.countOf(report.questions().size()))
                + " after " + tried.size()
                + (tried.size() == 1 ? " trial, which took " : " trials, which took ")
                + seconds(tried.stream().map(TrialResult::time).reduce(Duration.ZERO, Duration::plus));
    }

    /** Returns what was seen, the question, and the line to paste. */
    static List<String> lines(Question question) {
        return List.of(question.seen(), question.text(), "If so, add " + question.line());
    }

    /** Returns for example {@code LOST: record 17 of key c2 has no output}. */
    public static String sentence(Violation violation) {
        String subject =
                switch (violation.damage()) {
                    case FAILED_TEST -> "";
                    case WRONG_VALUE -> violation.key() + " ";
                    default ->
                        violation.number() == Violation.OF_A_TOTAL
                                ? violation.key() + " "
                                : "record " + violation.number()
                                        + (violation.key().isEmpty() ? " " : " of key " + violation.key() + " ");
                };
        return violation.damage() + ": " + subject + violation.what().replaceFirst("(; it is only here)?:$", "");
    }

    /** Returns what may explain a finding, or a run that has shown nothing. Beside questions alone, there is nothing to explain. */
    static List<String> suspicions(Report report) {
        return report.violations().isEmpty() && reasons(report).isEmpty() ? List.of() : report.suspicions();
    }

    /** Returns why a verdict without findings does not hold, apart from its open questions; nothing if it does. */
    static List<String> reasons(Report report) {
        List<Gap> gaps = report.gaps(Gap.Kind.NOT_SHOWN);
        if (report.conclusion() == Conclusion.SHOWN_NOTHING && gaps.isEmpty()) {
            return List.of("no fault was injected while the application was processing records."
                    + " Connect its clients to instance.bootstrapServers(), and leave"
                    + " kills(n) and the choice of faults at their defaults");
        }
        String ofQuestions = Question.countOf(report.questions().size());
        return gaps.stream()
                .filter(gap -> !gap.what().equals(ofQuestions))
                .map(Gap::why)
                .toList();
    }

    /** Returns why a verdict without findings does not hold, and the outcomes that are unknown. */
    static List<String> whyNotShown(Report report) {
        return Stream.concat(
                        report.gaps(Gap.Kind.NOT_SHOWN).isEmpty() ? reasons(report).stream() : Stream.empty(),
                        unknown(report).stream())
                .toList();
    }

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1e3);
    }

    /** Returns a line for each gap that keeps a verdict from holding. */
    public static List<String> unknown(Report report) {
        return Stream.concat(
                        report.gaps(Gap.Kind.NOT_SHOWN).stream().map(gap -> "not shown: " + gap.why()),
                        report.gaps(Gap.Kind.UNKNOWN_OUTCOME).stream().map(Gap::why))
                .toList();
    }

    private static String section(String title, Stream<String> lines) {
        String text = lines.map(line -> "\n    " + line).collect(Collectors.joining());
        return text.isEmpty() ? "" : "\n  " + title + ":" + text;
    }
}
