package io.tidemark.chaos.internal.engine.report;

import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Exhibit;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Mistake;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.internal.support.html.Html;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders a report as one HTML file: the cause, the way of the record, the table of trials, and the limits. */
public final class ReportPage {
    private static final int MOST_LISTED = 50;
    private static final int LONGEST_TEXT = 2_000;

    private final Report report;
    private final Map<String, String> logs;
    private final StringBuilder out = new StringBuilder();

    private ReportPage(Report report, Map<String, String> logs) {
        this.logs = logs;
        this.report = report;
    }

    /** @param test the name of the test */
    public static String of(String test, Report report) {
        return of(test, report, Map.of());
    }

    /** @param logs the address of each log, by the name of its trial */
    static String of(String test, Report report, Map<String, String> logs) {
        return document(report.conclusion() + ": " + test, new ReportPage(report, logs).body(test));
    }

    static String of(String test, Report report, Map<String, String> logs, Optional<ReportHead> head) {
        return head.map(own -> document(
                        own.title() + ": " + test,
                        Html.element("h1", test) + own.html().apply(logs)))
                .orElseGet(() -> of(test, report, logs));
    }

    /** Returns a page with the style of a report. */
    public static String document(String title, String bodyHtml) {
        return Html.document(
                title,
                "<style>\n" + Html.resource(ReportPage.class, "verdict.css") + "</style>",
                "<main>" + bodyHtml + "</main>");
    }

    private String conclusion() {
        return Html.element("p", "conclusion " + (report.passes() ? "passes" : "fails"), ReportText.headline(report))
                + list("findings", ReportText.whyNotShown(report));
    }

    private String body(String test) {
        out.append(Html.element("h1", test)).append(conclusion());
        findings();
        section(
                "Open questions",
                report.questions().stream().map(ReportPage::question).collect(Collectors.joining()));
        section("Compared", list("", report.compared()));
        section("Set aside", list("", report.setAside()));
        section("Suspected", list("", ReportText.suspicions(report)));
        section("Faults and steps", new TrialTable(report, logs).html());
        if (!logs.isEmpty()) {
            out.append(Html.folded("The logs of the application", withLogs(logs.keySet())));
        }
        section("Not checked", list("", ReportText.byReason(report.gaps(Gap.Kind.NOT_CHECKED))));
        out.append(Html.element("p", "note", report.title()));
        return out.toString();
    }

    private static String question(Question question) {
        return "<div class=\"question\">" + Html.element("p", Html.shortened(question.seen(), LONGEST_TEXT))
                + Html.element("p", "what", question.text() + " If so, add:")
                + Html.element("code", question.line()) + "</div>\n";
    }

    private void findings() {
        List<Mistake> all = report.mistakes();
        if (report.namesMistakes()) {
            ReportText.earlyEnd(report).ifPresent(line -> out.append(Html.element("p", "note", line)));
        }
        if (all.size() > 1) {
            out.append(list(
                    "causes",
                    IntStream.range(0, all.size())
                            .mapToObj(i -> "Cause " + (i + 1) + ": "
                                    + ReportText.sentence(all.get(i).first()))
                            .toList()));
        }
        for (int i = 0; i < all.size(); i++) {
            if (report.namesMistakes()) {
                out.append(Html.element(
                        "h2",
                        "Cause " + (i + 1) + " of " + all.size() + ", "
                                + all.get(i).extent()));
            }
            findings(all.get(i), all.size() == 1);
        }
    }

    private String withLogs(Collection<String> trials) {
        return trials.stream()
                .map(name -> "<li>" + Html.escaped(name) + TrialTable.link(logs, name) + "</li>")
                .collect(Collectors.joining("\n", "<ul>", "</ul>\n"));
    }

    /** Shows the first violation of each kind in full, and lists the others. */
    private void findings(Mistake mistake, boolean isAlone) {
        List<Violation> examples = mistake.examples();
        Set<String> said = new HashSet<>();
        examples.forEach(one -> finding(one, said, isAlone && one.equals(mistake.first())));
        if (mistake.trials().size() > 1) {
            out.append(Html.folded("The " + mistake.trials().size() + " trials", withLogs(mistake.trials())));
        }
        List<String> others = mistake.violations().stream()
                .filter(one -> !examples.contains(one))
                .map(ReportText::sentence)
                .toList();
        if (!others.isEmpty()) {
            out.append(Html.folded(
                    others.size() + (others.size() == 1 ? " more finding" : " more findings"), list("", others)));
        }
    }

    /** @param said the lines about its cause that the page has already */
    private void finding(Violation violation, Set<String> said, boolean showsWay) {
        Cause cause = violation.cause();
        out.append("<div class=\"failure\">")
                .append(Html.element("p", "what", Html.shortened(ReportText.sentence(violation), LONGEST_TEXT)))
                .append(list(
                        "",
                        Stream.concat(cause.lines().stream().filter(said::add), violation.places().stream())
                                .toList()))
                .append(
                        logs.containsKey(cause.trial()) && said.add(cause.trial())
                                ? "<ul><li>The application has printed something in this trial:"
                                        + TrialTable.link(logs, cause.trial()) + "</li></ul>\n"
                                : "")
                .append("</div>\n")
                .append(exhibit(violation.exhibit()));
        String heading = violation.damage() == Damage.WRONG_VALUE || violation.number() < 0
                ? "The steps around the fault"
                : "The way of record " + violation.number();
        if (showsWay) {
            section(heading, way(violation.way()));
        } else if (!violation.way().isEmpty()) {
            out.append(Html.folded(heading, way(violation.way())));
        }
        if (!violation.details().isEmpty()) {
            out.append(Html.folded("Statements, offsets, commits and events", list("", violation.details())));
        }
    }

    private static String exhibit(Exhibit exhibit) {
        List<String> equal = exhibit.equalFields();
        String columns = (exhibit.input().isEmpty() ? "" : column("Input", exhibit.input()))
                + (exhibit.basis().isEmpty()
                        ? ""
                        : column("Expected " + exhibit.basis(), Exhibit.without(equal, exhibit.expected()))
                                + column("Actual", Exhibit.without(equal, exhibit.actual())));
        return columns.isEmpty()
                ? ""
                : "<div class=\"exhibit\">" + columns + "</div>\n"
                        + (equal.isEmpty() ? "" : Html.folded(equal.size() + " equal fields", list("", equal)));
    }

    private static String column(String heading, List<String> items) {
        return "<div>" + Html.element("p", heading) + list("", items.isEmpty() ? List.of("nothing") : items) + "</div>";
    }

    /** Draws a lane for each instance. Time runs downwards. */
    public static String way(List<Moment> way) {
        if (way.isEmpty()) {
            return "";
        }
        List<Integer> lanes =
                way.stream().map(Moment::instance).distinct().sorted().toList();
        StringBuilder rows = new StringBuilder("<table class=\"way\"><tr><th class=\"time\">time</th>");
        lanes.forEach(lane -> rows.append(Html.element("th", "instance " + lane)));
        for (Moment moment : way) {
            rows.append("</tr>\n<tr>").append(Html.element("td", "time", "+" + moment.afterMs() + " ms"));
            String box = Html.element("div", "box " + moment.kind().name().toLowerCase(Locale.ROOT), moment.text());
            lanes.forEach(lane -> rows.append("<td>")
                    .append(lane == moment.instance() ? box : "")
                    .append("</td>"));
        }
        return Html.scrolling(rows + "</tr></table>");
    }

    private static String list(String cssClass, List<String> items) {
        return Html.list(
                cssClass,
                Stream.concat(
                                items.stream().limit(MOST_LISTED).map(item -> Html.shortened(item, LONGEST_TEXT)),
                                items.size() > MOST_LISTED
                                        ? Stream.of("and " + (items.size() - MOST_LISTED) + " more")
                                        : Stream.empty())
                        .toList());
    }

    private void section(String heading, String contentHtml) {
        if (!contentHtml.isEmpty()) {
            out.append(Html.element("h2", heading)).append('\n').append(contentHtml);
        }
    }
}
