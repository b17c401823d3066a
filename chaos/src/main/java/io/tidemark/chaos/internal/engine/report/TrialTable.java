package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.internal.support.html.Html;
import io.tidemark.requests.ClientFault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the trials as a table, with a row for each fault and a column for each step. */
record TrialTable(Report report, Map<String, String> logs) {
    private static final int LONGEST_STEP = 90;

    String html() {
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
            rows.append("</tr>\n<tr>").append(heading(inWholeWords(fault)));
            for (String step : steps) {
                rows.append("<td>");
                trials.stream()
                        .filter(trial -> trial.label().step().equals(step))
                        .forEach(trial ->
                                rows.append(cell(trial)).append(trial.wasInjected() ? link(logs, trial.name()) : ""));
                rows.append("</td>");
            }
        });
        Set<String> inCells = report.trials().stream().map(TrialResult::name).collect(Collectors.toSet());
        List<Gap> untried = report.gaps(Gap.Kind.NOT_TRIED).stream()
                .filter(gap -> !inCells.contains(gap.what()))
                .map(gap -> new Gap(gap.kind(), nameOfKind(gap.what()), gap.why()))
                .toList();
        List<String> stories = report.trials().stream()
                .filter(TrialResult::wasInjected)
                .map(TrialResult::story)
                .toList();
        return Html.scrolling(rows + "</tr></table>")
                + Html.element(
                        "p",
                        "note",
                        "A cell is empty if the fault does not apply to the step, or would show nothing new there.")
                + stepsInFull()
                + (untried.isEmpty()
                        ? ""
                        : Html.folded(
                                "Faults that were not tried (" + untried.size() + ")",
                                Html.list("", ReportText.byReason(untried))))
                + (stories.isEmpty() ? "" : Html.folded("What happened in each trial", Html.list("", stories)));
    }

    /** Lists each column that has a short name with the step as the name of a trial has it. */
    private String stepsInFull() {
        List<String> steps = report.trials().stream()
                .map(TrialResult::label)
                .filter(label -> label.name().startsWith(label.fault() + " ")
                        && !label.name().equals(label.fault() + " " + label.step()))
                .map(label -> label.step() + ": "
                        + label.name().substring(label.fault().length() + 1))
                .distinct()
                .toList();
        return steps.isEmpty()
                ? ""
                : Html.folded("The steps in full, as onlyTrial(...) names them", Html.list("", steps));
    }

    /** Completes the words of a fault, which a step follows in the name of a trial, to the heading of a row. */
    private static String inWholeWords(String fault) {
        if (fault.matches(".* (slow|failed)")) {
            return fault + " request";
        }
        return fault.matches(".* (after|before|during|at|of|to)") ? fault + " the request" : fault;
    }

    /** Returns a kind of fault in words, followed by its constant, which a test passes to {@code with(...)}. */
    private static String nameOfKind(String what) {
        return Stream.of(ClientFault.values())
                .filter(kind -> kind.name().equals(what))
                .map(kind -> kind + " (" + what + ")")
                .findFirst()
                .orElse(what);
    }

    /** Returns a link to the log of a trial; nothing if the application has printed nothing in it. */
    static String link(Map<String, String> logs, String trial) {
        String address = logs.get(trial);
        return address == null ? "" : " <a class=\"log\" href=\"" + Html.escaped(address) + "\">log</a>";
    }

    private static String heading(String text) {
        return "<th scope=\"row\">" + Html.escaped(text) + "</th>";
    }

    private static String cell(TrialResult trial) {
        String time = ", " + ReportText.seconds(trial.time());
        return switch (trial.outcome()) {
            case SURVIVED -> Html.element("div", "survived", "survived" + time);
            case HARMED -> Html.element("div", "harmed", "harmed" + time);
            case QUESTIONED -> Html.element("div", "untried", "open: see the questions" + time);
            case LATE -> Html.element("div", "untried", "open: the output came after the trial" + time);
            case OVERLAPPED -> Html.element("div", "untried", "repeated because records were delivered again" + time);
            case RESTARTED -> Html.element("div", "untried", "open: the output came only after a restart" + time);
            case UNDECIDED -> Html.element("div", "untried", "open: the application did not answer" + time);
            case NOT_NEEDED -> Html.element("div", "untried", "not tried: the run had already ended");
            case NOT_REACHED, COULD_NOT_RUN -> Html.element("div", "untried", "not tried: " + trial.story());
        };
    }
}
