package io.tidemark.chaos.judge.report;

import io.tidemark.html.Html;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Renders the trials as a table, with a row for each fault and a column for each step. */
final class TrialTable {
    private static final int LONGEST_STEP = 90;

    private TrialTable() {}

    static String of(Report report) {
        List<String> steps = report.trials().stream()
                .map(trial -> trial.label().step())
                .distinct()
                .toList();
        Map<String, List<TrialResult>> byFault = report.trials().stream()
                .collect(
                        Collectors.groupingBy(trial -> trial.label().fault(), LinkedHashMap::new, Collectors.toList()));
        StringBuilder rows = new StringBuilder("<table class=\"trials\"><tr><th>fault</th>");
        steps.forEach(step -> rows.append(Html.element("th", Html.shortened(step, LONGEST_STEP))));
        byFault.forEach((fault, trials) -> {
            rows.append("</tr>\n<tr>").append(heading(fault));
            for (String step : steps) {
                rows.append("<td>");
                trials.stream()
                        .filter(trial -> trial.label().step().equals(step))
                        .forEach(trial -> rows.append(cell(trial)));
                rows.append("</td>");
            }
        });
        Set<String> inCells = report.trials().stream().map(TrialResult::name).collect(Collectors.toSet());
        for (Gap gap : report.gaps(Gap.Kind.NOT_TRIED)) {
            if (!inCells.contains(gap.what())) {
                rows.append("</tr>\n<tr>")
                        .append(heading(gap.what()))
                        .append("<td colspan=\"")
                        .append(Math.max(1, steps.size()))
                        .append("\">")
                        .append(Html.element("div", "untried", "not tried: " + gap.why()))
                        .append("</td>");
            }
        }
        List<String> stories = report.trials().stream()
                .filter(TrialResult::wasInjected)
                .map(TrialResult::story)
                .toList();
        return Html.scrolling(rows + "</tr></table>")
                + Html.element(
                        "p",
                        "note",
                        "A cell is empty if the fault does not apply to the step, or would show nothing new there.")
                + (stories.isEmpty() ? "" : Html.folded("What happened in each trial", Html.list("", stories)));
    }

    private static String heading(String text) {
        return "<th scope=\"row\">" + Html.escaped(text) + "</th>";
    }

    private static String cell(TrialResult trial) {
        String time = ", " + ReportText.seconds(trial.time());
        return switch (trial.outcome()) {
            case SURVIVED -> Html.element("div", "survived", "survived" + time);
            case HARMED -> Html.element("div", "harmed", "harmed" + time);
            case OVERLAPPED -> Html.element("div", "untried", "repeated because records were delivered again" + time);
            case RESTARTED -> Html.element("div", "untried", "open: the output came only after a restart" + time);
            case UNDECIDED -> Html.element("div", "untried", "open: the application did not answer" + time);
            case NOT_REACHED, COULD_NOT_RUN, NOT_NEEDED ->
                Html.element("div", "untried", "not tried: " + trial.story());
        };
    }
}
