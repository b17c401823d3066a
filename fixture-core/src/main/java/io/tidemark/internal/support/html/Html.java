package io.tidemark.internal.support.html;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Objects;
import java.util.stream.Collectors;

/** Writes HTML elements. */
public final class Html {
    private static final int BROKER_COLOURS = 6;

    private Html() {}

    /** Returns a page with the shared style sheet. */
    public static String document(String title, String headHtml, String bodyHtml) {
        return "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
                + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">" + element("title", title)
                + "<style>\n" + resource(Html.class, "style.css") + "</style>" + headHtml + "</head><body>\n" + bodyHtml
                + "</body></html>\n";
    }

    /** Returns the text of a file beside a class. */
    public static String resource(Class<?> beside, String name) {
        try (InputStream in = Objects.requireNonNull(beside.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read [" + name + "] beside " + beside, e);
        }
    }

    public static String element(String tag, String text) {
        return element(tag, "", text);
    }

    public static String element(String tag, String cssClass, String text) {
        return "<" + tag + classAttribute(cssClass) + ">" + escaped(text) + "</" + tag + ">";
    }

    static String classAttribute(String cssClass) {
        return cssClass.isEmpty() ? "" : " class=\"" + cssClass + "\"";
    }

    /** Returns a list; nothing if there are no items. */
    public static String list(String cssClass, Collection<String> items) {
        return items.isEmpty()
                ? ""
                : items.stream()
                        .map(item -> element("li", item))
                        .collect(Collectors.joining("\n", "<ul" + classAttribute(cssClass) + ">", "</ul>\n"));
    }

    /** Returns content that is hidden until the reader opens it. */
    public static String folded(String summary, String contentHtml) {
        return "<details>" + element("summary", summary) + "\n" + contentHtml + "</details>\n";
    }

    /** Returns content that scrolls, also by keyboard, if the window is too small for it. */
    public static String scrolling(String contentHtml) {
        return "<div class=\"scroll\" tabindex=\"0\">" + contentHtml + "</div>\n";
    }

    /** Returns the colour of a broker, which is the same everywhere on a page. */
    public static String colourOf(int brokerId) {
        return "var(--broker" + (Math.floorMod(brokerId - 1, BROKER_COLOURS) + 1) + ")";
    }

    /** Returns the name of a broker after a square in its colour. */
    public static String broker(int brokerId) {
        return "<i class=\"key\" style=\"background:" + colourOf(brokerId) + "\"></i>broker " + brokerId;
    }

    /** Returns at most {@code length} characters of a text, the last of them an ellipsis if some are missing. */
    public static String shortened(String text, int length) {
        return text.codePointCount(0, text.length()) <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(0, length - 1)) + "\u2026";
    }

    /** Returns a text that is safe in an element, and in an attribute with double quotes. */
    public static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
