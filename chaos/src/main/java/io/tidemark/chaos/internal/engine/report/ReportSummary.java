package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The few lines about a report that the console gets, and the same as Markdown for the summary of a build. */
public final class ReportSummary {
    private ReportSummary() {}

    /** @param test the name of the test */
    public static String console(String test, Report report) {
        String headline = "Tidemark: " + ReportText.headline(report) + ", in " + test;
        return ConsoleLines.fitted(headline.replaceAll("\\p{Cc}+", " "))
                + Stream.concat(entries(report).stream(), untried(report))
                        .map(entry -> "\n" + entry.text("  "))
                        .collect(Collectors.joining())
                + (report.page().isEmpty() ? "" : "\n  " + report.page());
    }

    public static String markdown(String test, Report report) {
        return "### " + escaped(test + ": " + ReportText.headline(report)) + "\n\n"
                + entries(report).stream().map(ReportSummary::item).collect(Collectors.joining()) + "\n"
                + folded("Not tried", report.gaps(Gap.Kind.NOT_TRIED))
                + folded("Not checked", report.gaps(Gap.Kind.NOT_CHECKED));
    }

    private static String item(ReportEntry entry) {
        // Without the backslash, the number of a cause would begin a list of its own.
        return "- " + escaped(entry.head()).replaceFirst("^(\\d+)\\.", "$1\\\\.") + "\n"
                + entry.lines().stream()
                        .map(line -> "  - " + escaped(line) + "\n")
                        .collect(Collectors.joining());
    }

    private static List<ReportEntry> entries(Report report) {
        List<ReportEntry> entries = new ArrayList<>(ReportEntry.allOf(report));
        if (report.violations().isEmpty()) {
            report.setAside().forEach(records -> entries.add(ReportEntry.of("Set aside " + records)));

            List<String> unchecked =
                    report.gaps(Gap.Kind.NOT_CHECKED).stream().map(Gap::what).toList();
            entries.add(
                    ReportEntry.of("Not checked: " + (unchecked.isEmpty() ? "nothing" : String.join("; ", unchecked))));
        }
        return entries;
    }

    /** Names the trials that a run without findings has left out, with a line for each reason. */
    private static Stream<ReportEntry> untried(Report report) {
        List<Gap> gaps = report.gaps(Gap.Kind.NOT_TRIED);
        return gaps.isEmpty() || !report.violations().isEmpty()
                ? Stream.empty()
                : Stream.of(ReportEntry.of(
                        "Not tried: " + gaps.size() + (gaps.size() == 1 ? " fault" : " faults"),
                        ReportText.byReason(gaps)));
    }

    private static String folded(String title, List<Gap> gaps) {
        return gaps.isEmpty()
                ? ""
                : "<details><summary>" + title + "</summary>\n\n" + items(ReportText.byReason(gaps)) + "</details>\n\n";
    }

    /** Returns a list in Markdown. */
    public static String items(List<String> lines) {
        return lines.stream().map(line -> "- " + escaped(line) + "\n").collect(Collectors.joining()) + "\n";
    }

    /** Returns a text that Markdown shows as it is, with a backslash before each character that could be markup. */
    public static String escaped(String text) {
        return text.replaceAll("\\p{Cc}+", " ").replaceAll("[\\\\`*_\\[\\]<>&#|~$@!]|:(?=//)|(?<=www)\\.", "\\\\$0");
    }
}
