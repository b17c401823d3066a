package io.tidemark.chaos.replay.report;

import io.tidemark.chaos.engine.report.ReportHead;
import io.tidemark.chaos.engine.report.ReportPage;
import io.tidemark.chaos.engine.report.ReportSummary;
import io.tidemark.chaos.judge.exact.Guarantee;
import io.tidemark.chaos.judge.replay.TestResult;
import io.tidemark.html.Html;
import io.tidemark.secrets.Secrets;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a summary as HTML, and as Markdown for the summary of a build. Both begin with the table. */
public final class SummaryPages {
    private SummaryPages() {}

    /** Returns the beginning of the page of one test. */
    public static ReportHead headOf(TestResult result, Secrets secrets) {
        TestSummary test = TestSummary.of(result, secrets);
        RunSummary alone = RunSummary.of(test);
        List<RunSummary.Worst> table = alone.table().stream()
                .filter(worst -> !worst.row().isLeftToOthers())
                .toList();
        return new ReportHead(
                "Replay",
                logs -> htmlOf(table) + htmlOf(test) + Html.list("note", SummaryText.notes(alone)),
                "### " + ReportSummary.escaped(test.name()) + "\n\n" + markdownOf(table) + markdownOf(test));
    }

    /** @param folder that of the page. The links are relative to it, so that they work in the artifact of a build */
    static String html(RunSummary run, Path folder) {
        String headline = SummaryText.headline(run);
        StringBuilder body = new StringBuilder(Html.element("h1", headline))
                .append(htmlOf(run.table()))
                .append(Html.list("", SummaryText.gaps(run)))
                .append(Html.list("note", SummaryText.notes(run)));
        for (TestSummary test : run.tests()) {
            body.append(htmlOf(test));
            if (!test.page().isEmpty()) {
                URI page = folder.toUri().relativize(URI.create(test.page()));
                body.append("<a class=\"log\" href=\"" + Html.escaped(page.toString()) + "\">The faults and logs of "
                        + Html.escaped(test.name()) + "</a>\n");
            }
        }
        return ReportPage.document(headline, body.toString());
    }

    private static String htmlOf(TestSummary test) {
        return Html.element("pre", "result", String.join("\n", test.lines()));
    }

    private static String htmlOf(List<RunSummary.Worst> table) {
        StringBuilder rows = new StringBuilder("<table class=\"guarantees\"><tr>");
        SummaryText.COLUMNS.forEach(column -> rows.append(Html.element("th", column)));
        for (RunSummary.Worst worst : table) {
            Guarantee guarantee = worst.row().guarantee();
            String colour =
                    switch (guarantee) {
                        case EXACTLY_ONCE -> "passes";
                        case AT_LEAST_ONCE, DEAD_LETTER, NOT_SEEN -> "open";
                        case CHANGED, LOST -> "fails";
                    };
            rows.append("</tr>\n<tr>")
                    .append(Html.element("td", "text", worst.row().place().toString()))
                    .append(Html.element("td", colour, guarantee.text()))
                    .append(Html.element("td", "text", worst.test().name()));
        }
        return table.isEmpty() ? "" : Html.scrolling(rows + "</tr></table>");
    }

    /** The result of a test that has a page is in the Markdown beside that page. */
    static String markdown(RunSummary run) {
        return "## " + SummaryText.headline(run) + "\n\n" + markdownOf(run.table())
                + ReportSummary.items(Stream.concat(SummaryText.gaps(run).stream(), SummaryText.notes(run).stream())
                        .toList())
                + run.tests().stream()
                        .filter(test -> test.page().isEmpty())
                        .map(SummaryPages::markdownOf)
                        .collect(Collectors.joining());
    }

    /** No line can end the fence, because none consists of backticks alone. */
    private static String markdownOf(TestSummary test) {
        return "```\n" + String.join("\n", test.lines()) + "\n```\n\n";
    }

    private static String markdownOf(List<RunSummary.Worst> table) {
        return table.isEmpty()
                ? ""
                : Stream.concat(
                                Stream.of(SummaryText.COLUMNS, List.of("---", "---", "---")),
                                table.stream().map(RunSummary.Worst::cells))
                        .map(cells -> cells.stream()
                                .map(ReportSummary::escaped)
                                .collect(Collectors.joining(" | ", "| ", " |\n")))
                        .collect(Collectors.joining("", "", "\n"));
    }
}
