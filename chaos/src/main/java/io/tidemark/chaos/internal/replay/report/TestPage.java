package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.report.ReportHead;
import io.tidemark.chaos.internal.engine.report.ReportPage;
import io.tidemark.chaos.internal.engine.report.ReportSummary;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.html.Html;
import io.tidemark.requests.FaultKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Renders the page of one test: its guarantees, an entry with a timeline for each mistake, and the result of each fault at each step. */
public final class TestPage {
    private static final int LONGEST_STEP = 300;

    private final TestReport test;
    private final Secrets secrets;
    private final TestSummary summary;
    private final Map<String, String> logs;

    private TestPage(TestReport test, Secrets secrets, TestSummary summary, Map<String, String> logs) {
        this.test = test;
        this.secrets = secrets;
        this.summary = summary;
        this.logs = logs;
    }

    public static ReportHead of(TestReport test, Secrets secrets) {
        TestSummary summary = TestSummary.of(test, secrets);
        return new ReportHead(
                "Replay",
                logs -> new TestPage(test, secrets, summary, logs).html(),
                "### " + ReportSummary.escaped(summary.name()) + "\n\n" + SummaryPages.markdownOf(summary));
    }

    private String shown(String text) {
        return ResultText.shown(secrets.hide(text));
    }

    private String html() {
        StringBuilder out =
                new StringBuilder(ResultHtml.of(GuaranteeTable.ofOneTest(summary.rows(), summary.entries())));
        ResultText.whyUnfinished(test).forEach(gap -> out.append(Html.element("p", "open", shown(gap))));
        if (!test.obstacle().isEmpty()) {
            out.append(Html.element("p", "open", shown("The test is " + ResultText.obstacleOf(test) + ".")));
        }
        for (int i = 0; i < summary.entries().size(); i++) {
            ResultEntry entry = summary.entries().get(i);
            String timeline = entry.timeline().isEmpty()
                    ? ""
                    : "<details" + (i == 0 ? " open" : "") + ">" + Html.element("summary", "The timeline")
                            + ReportPage.way(entry.timeline()) + "</details>\n";
            out.append(ResultHtml.of(i + 1, entry, timeline));
        }
        for (BurstReport burst : test.bursts()) {
            out.append(Html.element("h2", shown(ResultText.inputOf(test, burst.seen()))))
                    .append(matrixOf(burst))
                    .append(folded(
                            "What happened in each fault",
                            burst.seen().trials().trials().stream()
                                    .filter(TrialResult::wasInjected)
                                    .map(trial -> trial.name() + ": " + trial.story())
                                    .toList()))
                    .append(folded(
                            "Faults that were not tried",
                            burst.seen().trials().gaps(Gap.Kind.NOT_TRIED).stream()
                                    .map(gap -> gap.what() + ": " + gap.why())
                                    .toList()));
        }
        if (!logs.isEmpty()) {
            out.append(Html.folded(
                    "The logs of the application",
                    logs.entrySet().stream()
                            .map(log -> "<li>" + Html.escaped(shown(log.getKey())) + " "
                                    + ResultHtml.link(log.getValue(), "log", "log") + "</li>")
                            .collect(Collectors.joining("\n", "<ul>", "</ul>\n"))));
        }
        List<String> notes = new ArrayList<>(SummaryText.notes(RunSummary.of(summary)));
        notes.add(
                "Static fields and files are not checked: they survive a crash of an instance in the JVM of the test.");
        return out + Html.list("note", notes);
    }

    private String folded(String heading, List<String> items) {
        return items.isEmpty()
                ? ""
                : Html.folded(
                        heading, Html.list("", items.stream().map(this::shown).toList()));
    }

    /** Draws a row for each step, in the order of execution, and a column for each kind. A cell lists its faults. */
    private String matrixOf(BurstReport burst) {
        StringBuilder rows = new StringBuilder("<table class=\"matrix\"><tr><th>step</th>");
        for (FaultKind kind : FaultKind.values()) {
            rows.append(Html.element("th", kind.text()));
        }
        burst.steps().forEach((step, fullName) -> {
            rows.append("</tr>\n<tr><th scope=\"row\">")
                    .append(Html.escaped(shown(step)))
                    .append(Html.element("div", "note", Html.shortened(shown(fullName), LONGEST_STEP)))
                    .append("</th>");
            for (FaultKind kind : FaultKind.values()) {
                rows.append(burst.faults().stream()
                        .filter(fault ->
                                fault.kind() == kind && fault.names().step().equals(step))
                        .map(fault -> itemOf(burst, fault))
                        .collect(Collectors.joining("", "<td>", "</td>")));
            }
        });
        return burst.faults().isEmpty()
                ? ""
                : Html.scrolling(rows + "</tr></table>")
                        + Html.element(
                                "p",
                                "note",
                                "A cell lacks the faults that do not apply to its step, or would show nothing new there. A result links to its log.");
    }

    private String itemOf(BurstReport burst, TriedFault fault) {
        String name = fault.names().full();
        boolean wasInjected = burst.seen().trials().trials().stream()
                .anyMatch(trial -> trial.name().equals(name) && trial.wasInjected());
        Optional<Guarantee> harm = burst.seen().guarantees().findings().values().stream()
                .flatMap(List::stream)
                .filter(finding -> finding.trial().equals(name))
                .map(Finding::guarantee)
                .max(Comparator.naturalOrder());
        String log = logs.getOrDefault(name, logs.getOrDefault(secrets.hide(name), ""));
        String colour = wasInjected ? harm.map(ResultHtml::colourOf).orElse("survived") : "untried";
        String result = wasInjected ? harm.map(Guarantee::text).orElse("no harm") : "not tried";
        return "<div>" + Html.escaped(fault.names().words()) + ": "
                + (log.isEmpty() ? Html.element("b", colour, result) : ResultHtml.link(log, colour, result)) + "</div>";
    }
}
