package io.tidemark.chaos.judge.report;

import io.tidemark.chaos.Conclusion;
import io.tidemark.html.Html;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a report as one HTML file: the cause, the way of the record, the table of trials, and the limits. */
public final class ReportPage {
    private static final int MOST_LISTED = 50;
    private static final int LONGEST_TEXT = 2_000;

    private final Report report;
    private final StringBuilder out = new StringBuilder();

    private ReportPage(Report report) {
        this.report = report;
    }

    /** @param test the name of the test */
    public static String of(String test, Report report) {
        return Html.document(
                report.conclusion() + ": " + test,
                "<style>\n" + Html.resource(ReportPage.class, "verdict.css") + "</style>",
                "<main>" + new ReportPage(report).body(test) + "</main>");
    }

    private String body(String test) {
        out.append(Html.element("h1", test));

        out.append(Html.element(
                "p",
                "conclusion " + (!report.passes() ? "fails" : report.questions().isEmpty() ? "passes" : "open"),
                ReportText.headline(report)));
        out.append(list("findings", ReportText.whyNotShown(report)));
        findings();
        section(
                "Open questions",
                report.questions().stream().map(ReportPage::question).collect(Collectors.joining()));
        section("Compared", list("", report.compared()));
        section("Set aside", list("", report.setAside()));
        section("Suspected", report.conclusion() == Conclusion.BROKEN ? list("", report.suspicions()) : "");
        section("Faults and steps", TrialTable.of(report));
        section("Not checked", list("", ReportText.byReason(report.gaps(Gap.Kind.NOT_CHECKED))));
        out.append(Html.element("p", "note", report.title()));
        return out.toString();
    }

    private static String question(Question question) {
        return "<div class=\"question\">" + Html.element("p", Html.shortened(question.seen(), LONGEST_TEXT))
                + Html.element("p", "what", question.text() + " If so, add:")
                + Html.element("code", question.line()) + "</div>\n";
    }

    /** Shows the first violation of each kind in full, and lists the others. */
    private void findings() {
        Set<Damage> shown = new HashSet<>();
        List<String> others = new ArrayList<>();
        for (Violation violation : report.violations()) {
            if (shown.add(violation.damage())) {
                finding(violation);
            } else {
                others.add(ReportText.sentence(violation));
            }
        }
        if (!others.isEmpty()) {
            out.append(Html.folded(
                    others.size() + (others.size() == 1 ? " more finding" : " more findings"), list("", others)));
        }
    }

    private void finding(Violation violation) {
        Cause cause = violation.cause();
        out.append("<div class=\"failure\">")
                .append(Html.element("p", "what", Html.shortened(ReportText.sentence(violation), LONGEST_TEXT)))
                .append(list(
                        "",
                        Stream.concat(cause.lines().stream(), violation.places().stream())
                                .toList()))
                .append("</div>\n");
        section(
                violation.damage() == Damage.WRONG_VALUE || violation.number() < 0
                        ? "The steps around the fault"
                        : "The way of record " + violation.number(),
                way(violation.way()));
        if (!violation.details().isEmpty()) {
            out.append(Html.folded("Offsets, commits and events", list("", violation.details())));
        }
    }

    /** Draws a lane for each instance. Time runs downwards. */
    private static String way(List<Moment> way) {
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
