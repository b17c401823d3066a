package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Gives the report of a verdict or of a kill test its head and its notes. */
public final class VerdictView {
    private static final int MAX_REASONS = 3;
    private static final int MAX_SUSPICIONS = 2;
    private static final int MAX_ENDS = 5;

    private VerdictView() {}

    /** Returns the view for the console and the files. */
    static ReportView of(Report report, Redaction shown) {
        List<TrialResult> tried =
                report.trials().stream().filter(TrialResult::wasInjected).toList();
        Duration time = tried.stream().map(TrialResult::time).reduce(Duration.ZERO, Duration::plus);
        String headline = report.conclusion()
                + (report.questions().isEmpty()
                        ? ""
                        : " with " + Question.countOf(report.questions().size()))
                + " after " + tried.size() + (tried.size() == 1 ? " trial" : " trials")
                + String.format(Locale.ROOT, ", which took %.1f s", time.toMillis() / 1e3);
        return of(report, headline, shown);
    }

    private static ReportView of(Report report, String headline, Redaction shown) {
        Stream<String> reasons = Stream.concat(
                        ReportText.reasons(report).stream().map(why -> "Reason: " + why),
                        report.gaps(Gap.Kind.UNKNOWN_OUTCOME).stream().map(gap -> "Unknown: " + gap.why()))
                .limit(MAX_REASONS);
        return new ReportView(
                Stream.concat(Stream.of(headline), reasons.map(shown::sentence)).toList(),
                Row.byPlace(Row.allOf(report, shown)),
                new EntryWriter(report, shown).entries().toList(),
                notesOf(report).stream().map(shown::sentence).toList(),
                ReportView.listsOf(List.of(report), shown));
    }

    /** Says which instances have ended, and what may explain a failure. A run without mistakes and questions says what it has left out. */
    private static List<String> notesOf(Report report) {
        List<String> notes = new ArrayList<>();
        ReportText.ends(report).stream().limit(MAX_ENDS).forEach(end -> notes.add("Ended: " + end));
        List<TrialResult> left = report.trials().stream()
                .filter(trial -> trial.outcome() == TrialResult.Outcome.NOT_NEEDED)
                .toList();
        if (!left.isEmpty() && !report.violations().isEmpty()) {
            notes.add("There may be further causes. " + left.size() + (left.size() == 1 ? " trial was" : " trials were")
                    + " left out: " + left.getFirst().story());
        }
        ReportText.suspicions(report).stream().limit(MAX_SUSPICIONS).forEach(one -> notes.add("Suspected: " + one));
        if (report.violations().isEmpty() && report.questions().isEmpty()) {
            report.setAside().forEach(records -> notes.add("Set aside " + records));
            report.gaps(Gap.Kind.REPEATED).stream().limit(1).forEach(gap -> notes.add("Repeated: " + gap.what()));
            List<String> unchecked =
                    report.gaps(Gap.Kind.NOT_CHECKED).stream().map(Gap::what).toList();
            notes.add("Not checked: " + (unchecked.isEmpty() ? "nothing" : String.join("; ", unchecked)));
            ReportText.byReason(report.gaps(Gap.Kind.NOT_TRIED)).forEach(line -> notes.add("Not tried: " + line));
        }
        return notes;
    }

    /** Returns the message with which {@code verify()} fails. The whole report as text takes the place of a page that was not written. */
    public static String failure(Report report) {
        return String.join(
                        "\n",
                        of(report, report.conclusion() + ": " + whatFailed(report), Redaction.MESSAGE)
                                .lines())
                + (report.page().isEmpty()
                        ? "\n\nNo page was written, so the details follow.\n\n" + ReportText.details(report)
                        : "\n\nThe page has the details: " + report.page());
    }

    private static String whatFailed(Report report) {
        if (!report.violations().isEmpty()) {
            List<String> harms = report.violations().stream()
                    .map(one -> words(one.damage()))
                    .distinct()
                    .toList();
            int last = harms.size() - 1;
            int causes = report.mistakes().size();
            return "The output of the application has "
                    + (last == 0 ? "" : String.join(", ", harms.subList(0, last)) + " and ") + harms.get(last) + "."
                    + (causes == 1 ? "" : " The run has found " + causes + " causes.");
        }
        if (!report.questions().isEmpty()) {
            return "The verdict has " + Question.countOf(report.questions().size())
                    + ". Answer with the line to paste, or mend the application or the test.";
        }
        return report.wasDisturbed()
                ? "The application was not fully put to the test."
                : "The application was not put to the test.";
    }

    private static String words(Damage damage) {
        return switch (damage) {
            case LOST -> "losses";
            case DUPLICATED -> "duplicates";
            case REORDERED -> "a wrong order";
            case ABORTED_VISIBLE -> "effects of aborted records";
            case UNPROCESSED -> "gaps";
            case UNEXPECTED -> "unexpected effects";
            case WRONG_VALUE, FAILED_TEST -> "wrong values";
        };
    }
}
