package io.tidemark.internal.explain.evidence;

import static io.tidemark.internal.support.html.Html.escaped;

import io.tidemark.internal.support.html.Html;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/** Writes the shapes of a chart as SVG. Not thread-safe. */
final class Svg {
    static final String PAPER = "var(--paper)";
    static final String INK = "var(--ink)";
    static final String PALE = "var(--pale)";
    static final String RED = "var(--red)";
    static final String GREY = "var(--rule)";
    static final String ORANGE = "var(--orange)";
    static final String PURPLE = "var(--purple)";
    static final String UNCOMMITTED = "var(--uncommitted)";
    static final String HELD = "var(--held)";

    private final StringBuilder out = new StringBuilder();
    private final Set<String> tooltips = new LinkedHashSet<>();

    void text(double x, double y, String colour, String text) {
        add("<text x=\"%.1f\" y=\"%.1f\" fill=\"%s\">%s</text>\n", x, y, colour, escaped(text));
    }

    /** @param title the tooltip; empty for none */
    void box(double x, double y, double width, double height, String colour, String title) {
        add(
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\">%s</rect>\n",
                x, y, width, height, colour, titled(title));
    }

    void line(double x1, double y1, double x2, double y2, String style, String title) {
        add(
                "<line x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\" %s>%s</line>\n",
                x1, y1, x2, y2, style, titled(title));
    }

    void path(String steps, String style, String title) {
        add("<path d=\"%s\" %s>%s</path>\n", steps, style, titled(title));
    }

    static String step(boolean isFirst, double x, double y) {
        return String.format(Locale.ROOT, isFirst ? "M%.1f %.1f" : " L%.1f %.1f", x, y);
    }

    private String titled(String title) {
        if (title.isEmpty()) {
            return "";
        }
        tooltips.add(title);
        return "<title>" + escaped(title) + "</title>";
    }

    private void add(String format, Object... arguments) {
        out.append(String.format(Locale.ROOT, format, arguments));
    }

    /** Returns the picture, and below it all its tooltips, for readers without a mouse. */
    String framed(int width, int height) {
        return Html.scrolling("<svg viewBox=\"0 0 " + width + " " + height
                        + "\" role=\"img\" aria-label=\"Leaders, ISR and offsets over time; the same follows as text\">\n"
                        + out + "</svg>")
                + Html.folded("The chart as text", Html.list("note", tooltips));
    }
}
