package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Mistake;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.internal.support.html.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The few sentences about one cause, one question or one gap, as the console, the failure and the summary of a build have them.
 *
 * @param head says what was seen
 * @param lines say why, and what to do
 */
record ReportEntry(String head, List<String> lines) {
    private static final int LONGEST_LINE = 600;
    private static final int LONGEST_EXCEPTION = 200;
    private static final int MOST_GAPS = 3;

    /** Returns the causes, then the reasons why the run shows nothing, then the questions. */
    static List<ReportEntry> allOf(Report report) {
        List<ReportEntry> all = new ArrayList<>();
        report.mistakes().forEach(mistake -> all.add(of(all.size() + 1, mistake)));
        if (report.namesMistakes()) {
            ReportText.earlyEnd(report).map(ReportEntry::of).ifPresent(all::add);
        }
        Stream.concat(
                        ReportText.reasons(report).stream().map(why -> "Reason: " + why),
                        report.gaps(Gap.Kind.UNKNOWN_OUTCOME).stream().map(gap -> "Unknown: " + gap.why()))
                .limit(MOST_GAPS)
                .forEach(line -> all.add(of(line)));
        int number = report.mistakes().size();
        for (Question question : report.questions()) {
            all.add(of(++number, question));
        }
        return all;
    }

    static ReportEntry of(String text) {
        return of(text, List.of());
    }

    static ReportEntry of(String head, List<String> lines) {
        return new ReportEntry(
                sentence(head), lines.stream().map(ReportEntry::sentence).toList());
    }

    private static ReportEntry of(int number, Question question) {
        return new ReportEntry(
                sentence(number + ". Open question: " + question.seen()),
                List.of(sentence(question.text()), sentence("If so, add " + question.line())));
    }

    private static ReportEntry of(int number, Mistake mistake) {
        Cause cause = mistake.first().cause();
        List<Violation> examples = mistake.examples();
        int trials = mistake.trials().size();
        List<String> lines = new ArrayList<>();
        if (!cause.when().isEmpty()) {
            lines.add("It " + cause.when() + (trials > 1 ? ". In all, " + trials + " trials show this cause" : ""));
        }
        examples.stream().skip(1).forEach(other -> lines.add("Also " + ReportText.sentence(other)));
        if (!cause.code().isEmpty()) {
            lines.add("The application waited in " + String.join(", called by ", cause.code()));
        }
        cause.logged().stream()
                .limit(1)
                .forEach(error -> lines.add(
                        "The application logged: " + Html.shortened(Redaction.inMessage(error), LONGEST_EXCEPTION)));
        examples.stream()
                .map(one -> one.cause().cure())
                .filter(cure -> !cure.isEmpty())
                .findFirst()
                .ifPresent(cure -> lines.add("Usual cure: " + cure));
        examples.stream()
                .flatMap(one -> one.places().stream())
                .filter(Redaction::hasCall)
                .distinct()
                .forEach(offer -> lines.add("Or, " + offer));
        if (!cause.repeat().isEmpty()) {
            lines.add("Repeat it: " + cause.repeat());
        }
        return new ReportEntry(
                sentence(number + ". " + ReportText.sentence(mistake.first())),
                lines.stream().map(ReportEntry::sentence).toList());
    }

    /** Returns a text on one line and without secrets. Unless it ends with a call to paste, it is cut and gets a full stop. */
    private static String sentence(String text) {
        // A value of a record must not move the cursor of a terminal, or look like a line of the build.
        String line = Redaction.inMessage(text).replaceAll("\\p{Cc}+", " ").strip();
        return Redaction.hasCall(line)
                ? line
                : Html.shortened(line.endsWith(".") || line.endsWith("?") ? line : line + ".", LONGEST_LINE);
    }

    /** Returns it as lines of the console, each of which begins with a margin. */
    String text(String margin) {
        StringBuilder text = new StringBuilder(margin + head);
        lines.forEach(line -> text.append('\n').append(margin).append("   ").append(line));
        return ConsoleLines.fitted(text.toString());
    }
}
