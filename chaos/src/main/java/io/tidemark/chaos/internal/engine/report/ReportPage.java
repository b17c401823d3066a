package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Exhibit;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Mistake;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.internal.support.html.Html;
import io.tidemark.requests.FaultKind;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a report as one HTML file: the table, the entries with their evidence, the result of each fault at each step, and the limits. */
public final class ReportPage {
    private static final int MAX_LISTED = 50;
    private static final int LONGEST_TEXT = 2_000;
    private static final int LONGEST_STEP = 300;

    private final Redaction shown;
    private final Map<String, String> logs = new LinkedHashMap<>();

    /** @param logs the address of each log, by the name of its trial */
    ReportPage(Redaction shown, Map<String, String> logs) {
        this.shown = shown;
        logs.forEach((trial, address) -> this.logs.put(shown.line(trial), address));
    }

    /** Returns the page of a test. */
    String of(String test, ReportView view, List<Report> runs) {
        return document(
                test,
                view,
                entry -> entry.mistake()
                        .map(one -> evidence(one, entry == view.entries().getFirst()))
                        .orElse(""),
                runs.stream().map(this::trials).collect(Collectors.joining())
                        + (logs.isEmpty() ? "" : Html.folded("The logs of the application", withLogs(logs.keySet()))));
    }

    /**
     * Returns a page with a view.
     *
     * @param inEntryHtml returns what stands at the end of an entry
     * @param afterEntriesHtml stands before the lists
     */
    public static String document(
            String title, ReportView view, Function<Entry, String> inEntryHtml, String afterEntriesHtml) {
        StringBuilder out = new StringBuilder(Html.element("h1", title));
        view.head().forEach(line -> out.append(Html.element("p", "conclusion", line)));
        out.append(table(view));
        for (int i = 0; i < view.entries().size(); i++) {
            out.append(entry(i + 1, view.entries().get(i), inEntryHtml));
        }
        out.append(Html.list("", view.notes())).append(afterEntriesHtml);
        view.lists().forEach((heading, lines) -> out.append(Html.folded(heading, list(lines))));
        return Html.document(
                title,
                "<style>\n" + Html.resource(ReportPage.class, "verdict.css") + "</style>",
                "<main>" + out + "</main>");
    }

    private static String table(ReportView view) {
        StringBuilder out = new StringBuilder("<table class=\"guarantees\"><tr>");
        ReportView.COLUMNS.forEach(column -> out.append(Html.element("th", column)));
        for (Row row : view.rows()) {
            Iterator<String> texts = row.texts(view.entries()).iterator();
            out.append("</tr>\n<tr>")
                    .append(Html.element("td", "text", texts.next()))
                    .append(Html.element("td", "overall " + colourOf(row.guarantee()), texts.next()));
            row.cells()
                    .forEach(cell -> out.append(Html.element(
                            "td", cell.result().map(ReportPage::colourOf).orElse("untried"), texts.next())));
        }
        return view.rows().isEmpty() ? "" : Html.scrolling(out + "</tr></table>");
    }

    private static String colourOf(Guarantee guarantee) {
        return switch (guarantee) {
            case EXACTLY_ONCE -> "passes";
            case AT_LEAST_ONCE, DEAD_LETTER, NOT_SEEN -> "open";
            case DUPLICATED, CHANGED, LOST -> "fails";
        };
    }

    private static String entry(int number, Entry entry, Function<Entry, String> moreHtml) {
        Guarantee worst = entry.mistake().map(one -> one.first().guarantee()).orElse(entry.guarantee());
        StringBuilder out = new StringBuilder(
                        "<section class=\"entry " + colourOf(worst) + "\" id=\"entry-" + number + "\">")
                .append(Html.element("h2", number + ". " + entry.sentence()));
        entry.harms()
                .forEach(harm -> out.append("<p>")
                        .append(Html.element(
                                "b", harm.place() + ", " + harm.guarantee().text() + ":"))
                        .append(" " + Html.escaped(harm.text()) + "</p>\n"));
        entry.advice().forEach(sentence -> out.append(Html.element("p", sentence)));
        if (!entry.paste().isEmpty()) {
            out.append("<p>" + entry.beforePaste() + Html.element("code", entry.paste()) + "</p>");
        }
        return out + moreHtml.apply(entry) + "</section>\n";
    }

    /** Shows the first violation of each kind in full, and lists the others. */
    private String evidence(Mistake mistake, boolean showsWay) {
        List<Violation> examples = mistake.examples();
        StringBuilder out = new StringBuilder();
        examples.forEach(one -> out.append(exhibit(one.exhibit())));
        List<Moment> way = mistake.first().way();
        if (!way.isEmpty()) {
            out.append("<details" + (showsWay ? " open>" : ">") + Html.element("summary", "The timeline") + way(way)
                    + "</details>\n");
        }
        examples.stream()
                .filter(one -> one.number() != Violation.OF_A_PLACE)
                .forEach(one -> out.append(folded("The evidence of " + one.damage(), one.evidence().stream())));
        if (!mistake.trials().isEmpty()) {
            out.append(Html.folded("The faults that show it", withLogs(shown.lines(mistake.trials().stream()))));
        }
        return out
                + folded(
                        "Further findings",
                        mistake.violations().stream()
                                .filter(one -> !examples.contains(one))
                                .map(one -> one.target() + ": " + one.statement()));
    }

    private String exhibit(Exhibit exhibit) {
        // Hides each effect as a whole, because one field can show that another is a secret.
        Exhibit safe = new Exhibit(
                hidden(exhibit.input()),
                shown.line(exhibit.basis()),
                hidden(exhibit.expected()),
                hidden(exhibit.actual()));
        List<String> equal = safe.equalFields();
        String columns = (safe.input().isEmpty() ? "" : column("Input", safe.input()))
                + (safe.basis().isEmpty()
                        ? ""
                        : column("Expected " + safe.basis(), Exhibit.without(equal, safe.expected()))
                                + column("Actual", Exhibit.without(equal, safe.actual())));
        return columns.isEmpty()
                ? ""
                : "<div class=\"exhibit\">" + columns + "</div>\n"
                        + folded(equal.size() + " equal fields", equal.stream());
    }

    private static String column(String heading, List<String> items) {
        return "<div>" + Html.element("p", heading) + list(items.isEmpty() ? List.of("nothing") : items) + "</div>";
    }

    /** Draws a lane for each instance. Time runs downwards. */
    private String way(List<Moment> way) {
        List<Integer> lanes =
                way.stream().map(Moment::instance).distinct().sorted().toList();
        StringBuilder rows = new StringBuilder("<table class=\"way\"><tr><th class=\"time\">time</th>");
        lanes.forEach(lane -> rows.append(Html.element("th", "instance " + lane)));
        for (Moment moment : way) {
            rows.append("</tr>\n<tr>").append(Html.element("td", "time", "+" + moment.afterMs() + " ms"));
            String box = Html.element(
                    "div", "box " + moment.kind().name().toLowerCase(Locale.ROOT), shown.line(moment.text()));
            lanes.forEach(lane -> rows.append("<td>")
                    .append(lane == moment.instance() ? box : "")
                    .append("</td>"));
        }
        return Html.scrolling(rows + "</tr></table>");
    }

    /** Draws a row for each step and a column for each kind. A cell lists its faults. */
    private String trials(Report run) {
        List<TrialResult> trials = run.trials().stream()
                .filter(trial -> trial.label().column() != null)
                .toList();
        Map<String, String> steps = new LinkedHashMap<>(run.scope().steps());
        trials.forEach(
                trial -> steps.putIfAbsent(trial.label().step(), trial.label().stepInFull()));
        StringBuilder rows = new StringBuilder("<table class=\"matrix\"><tr><th>step</th>");
        Stream.of(FaultKind.values()).forEach(kind -> rows.append(Html.element("th", kind.text())));
        steps.forEach((step, fullName) -> {
            rows.append("</tr>\n<tr><th scope=\"row\">")
                    .append(Html.escaped(shown.line(step)))
                    .append(Html.element("div", "note", Html.shortened(shown.line(fullName), LONGEST_STEP)))
                    .append("</th>");
            for (FaultKind kind : FaultKind.values()) {
                rows.append(trials.stream()
                        .filter(trial -> trial.label().column() == kind
                                && trial.label().step().equals(step))
                        .map(trial ->
                                "<div>" + Html.escaped(shown.line(trial.label().fault())) + ": " + resultOf(trial, run)
                                        + "</div>")
                        .collect(Collectors.joining("", "<td>", "</td>")));
            }
        });
        String note =
                "A cell lacks the faults that do not apply to its step, or would show nothing new there. A result links to its log.";
        return Html.element("h2", "Faults and steps")
                + Html.element("p", shown.line(run.title()))
                + (trials.isEmpty() ? "" : Html.scrolling(rows + "</tr></table>") + Html.element("p", "note", note))
                + folded(
                        "What happened in each fault",
                        run.trials().stream()
                                .filter(TrialResult::wasInjected)
                                .map(trial -> trial.name() + ": " + trial.story()));
    }

    private String resultOf(TrialResult trial, Report run) {
        Optional<Guarantee> harm = run.violations().stream()
                .filter(one -> trial.outcome() == TrialResult.Outcome.HARMED
                        && one.cause().trial().equals(trial.name()))
                .map(Violation::guarantee)
                .reduce(Guarantee::or);
        String result = switch (trial.outcome()) {
            case SURVIVED -> "no harm";
            case HARMED -> harm.map(Guarantee::text).orElse("harm");
            case QUESTIONED -> "see the questions";
            case LATE -> "late output";
            case OVERLAPPED -> "tried again";
            case RESTARTED -> "output after a restart";
            case UNDECIDED -> "no answer";
            case NOT_NEEDED, NOT_REACHED, COULD_NOT_RUN -> "not tried";
        };
        String colour = harm.map(ReportPage::colourOf)
                .orElse(trial.outcome() == TrialResult.Outcome.SURVIVED ? "survived" : "untried");
        String log = logs.get(shown.line(trial.name()));
        return log == null ? Html.element("b", colour, result) : link(log, colour, result);
    }

    private String withLogs(Collection<String> trials) {
        return trials.stream()
                .map(name -> "<li>" + Html.escaped(name)
                        + (logs.containsKey(name) ? " " + link(logs.get(name), "log", "log") : "") + "</li>")
                .collect(Collectors.joining("\n", "<ul>", "</ul>\n"));
    }

    public static String link(String address, String cssClass, String text) {
        return "<a class=\"" + cssClass + "\" href=\"" + Html.escaped(address) + "\">" + Html.escaped(text) + "</a>";
    }

    private List<String> hidden(List<String> texts) {
        return texts.stream().map(shown.text()).toList();
    }

    private String folded(String heading, Stream<String> texts) {
        List<String> items = texts.toList();
        return items.isEmpty() ? "" : Html.folded(heading, list(hidden(items)));
    }

    private static String list(List<String> items) {
        Stream<String> rest =
                items.size() > MAX_LISTED ? Stream.of("and " + (items.size() - MAX_LISTED) + " more") : Stream.empty();
        return Html.list(
                "",
                Stream.concat(items.stream().limit(MAX_LISTED).map(item -> Html.shortened(item, LONGEST_TEXT)), rest)
                        .toList());
    }
}
