package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.report.ReportPage;
import io.tidemark.chaos.internal.engine.report.ReportSummary;
import io.tidemark.internal.support.html.Html;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the summary of a run as HTML, and as Markdown for the summary of a build. Both begin with the table. */
final class SummaryPages {
    private SummaryPages() {}

    /** @param folder that of the page. The links are relative to it, so that they work in the artifact of a build */
    static String html(RunSummary run, Path folder) {
        String headline = SummaryText.headline(run);
        GuaranteeTable table = run.guarantees();
        StringBuilder body = new StringBuilder(Html.element("h1", headline))
                .append(ResultHtml.of(table))
                .append(Html.list("", SummaryText.gaps(run)));
        for (int i = 0; i < table.entries().size(); i++) {
            ResultEntry entry = table.entries().get(i);
            body.append(ResultHtml.of(
                    i + 1,
                    entry,
                    run.testsWith(entry).stream()
                            .map(test -> nameOf(test, folder))
                            .collect(Collectors.joining(", ", "<p>The details are on the page of ", ".</p>"))));
        }
        body.append(Html.element("h2", "The tests")).append("<ul>");
        run.tests().forEach(test -> body.append("<li>")
                .append(nameOf(test, folder))
                .append(Html.escaped(
                        test.gaps().obstacle().isEmpty()
                                ? ""
                                : ": " + test.gaps().obstacle()))
                .append("</li>\n"));
        return ReportPage.document(headline, body + "</ul>\n" + Html.list("note", SummaryText.notes(run)));
    }

    private static String nameOf(TestSummary test, Path folder) {
        return test.page().isEmpty()
                ? Html.escaped(test.name())
                : ResultHtml.link(
                        folder.toUri().relativize(URI.create(test.page())).toString(), "test", test.name());
    }

    /** The result of a test that has a page is in the Markdown beside that page. */
    static String markdown(RunSummary run) {
        GuaranteeTable table = run.guarantees();
        StringBuilder mistakes = new StringBuilder();
        for (int i = 0; i < table.entries().size(); i++) {
            mistakes.append(i + 1)
                    .append(". ")
                    .append(ReportSummary.escaped(
                            SummaryText.withTest(run, table.entries().get(i))))
                    .append(i + 1 == table.entries().size() ? "\n\n" : "\n");
        }
        return "## " + SummaryText.headline(run) + "\n\n" + markdownOf(table) + mistakes
                + ReportSummary.items(Stream.concat(SummaryText.gaps(run).stream(), SummaryText.notes(run).stream())
                        .toList())
                + run.tests().stream()
                        .filter(test -> test.page().isEmpty())
                        .map(SummaryPages::markdownOf)
                        .collect(Collectors.joining());
    }

    /** Returns the console's lines as a block of code. Its fence is longer than any row of backticks in them. */
    static String markdownOf(TestSummary test) {
        String text = String.join("\n", test.lines());
        String fence = "```";
        while (text.contains(fence)) {
            fence += "`";
        }
        return fence + "\n" + text + "\n" + fence + "\n\n";
    }

    private static String markdownOf(GuaranteeTable table) {
        List<List<String>> rows = new ArrayList<>(table.texts());
        if (rows.isEmpty()) {
            return "";
        }
        rows.add(1, Collections.nCopies(GuaranteeTable.COLUMNS.size(), "---"));
        return rows.stream()
                .map(cells ->
                        cells.stream().map(ReportSummary::escaped).collect(Collectors.joining(" | ", "| ", " |\n")))
                .collect(Collectors.joining("", "", "\n"));
    }
}
