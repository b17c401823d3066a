package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.internal.support.html.Html;
import io.tidemark.requests.FaultKind;
import java.util.stream.Collectors;

/** Renders the parts that the page of a test and the page of the run share: the table of guarantees, and an entry. */
final class ResultHtml {
    private ResultHtml() {}

    static String of(GuaranteeTable table) {
        StringBuilder rows = new StringBuilder("<table class=\"guarantees\"><tr>");
        GuaranteeTable.COLUMNS.forEach(column -> rows.append(Html.element("th", column)));
        table.places().keySet().forEach(place -> {
            rows.append("</tr>\n<tr>")
                    .append(Html.element("td", "text", place.toString()))
                    .append(Html.element(
                            "td",
                            "overall " + colourOf(table.overall(place)),
                            table.overall(place).text()));
            for (FaultKind kind : FaultKind.values()) {
                String colour = table.cell(place, kind)
                        .result()
                        .map(ResultHtml::colourOf)
                        .orElse("untried");
                rows.append(Html.element("td", colour, table.text(place, kind)));
            }
        });
        return table.places().isEmpty() ? "" : Html.scrolling(rows + "</tr></table>");
    }

    static String colourOf(Guarantee guarantee) {
        return switch (guarantee) {
            case EXACTLY_ONCE -> "passes";
            case AT_LEAST_ONCE, DEAD_LETTER, NOT_SEEN -> "open";
            case CHANGED, LOST -> "fails";
        };
    }

    /** @param moreHtml stands at the end of the entry */
    static String of(int number, ResultEntry entry, String moreHtml) {
        return "<section class=\"entry " + colourOf(entry.guarantee()) + "\" id=\"entry-" + number + "\">"
                + Html.element("h2", number + ". " + entry.sentence())
                + entry.places().stream()
                        .map(harm -> "<li>"
                                + Html.element(
                                        "b",
                                        harm.place() + ", " + harm.guarantee().text() + ":")
                                + " " + Html.escaped(harm.text()) + "</li>")
                        .collect(Collectors.joining("\n", "<ul>", "</ul>\n"))
                + ResultText.adviceOf(entry).stream()
                        .map(sentence -> Html.element("p", sentence))
                        .collect(Collectors.joining())
                + entry.faults().stream()
                        .limit(1)
                        .map(fault -> "<p>" + ResultText.howOften(entry) + " "
                                + Html.element("code", ResultText.setting(fault)) + "</p>")
                        .collect(Collectors.joining())
                + moreHtml + "</section>\n";
    }

    static String link(String address, String cssClass, String text) {
        return "<a class=\"" + cssClass + "\" href=\"" + Html.escaped(address) + "\">" + Html.escaped(text) + "</a>";
    }
}
