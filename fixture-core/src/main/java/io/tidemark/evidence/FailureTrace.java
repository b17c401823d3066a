package io.tidemark.evidence;

import io.tidemark.html.Html;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The failure of a test.
 *
 * @param text its printed stack trace; empty if there was no failure
 */
record FailureTrace(String text) {
    private static final int MESSAGE_LINES = 6;
    private static final Pattern RUNNER_FRAME =
            Pattern.compile("\\s+at (?:\\S*/)?(?:org\\.junit|org\\.apache\\.maven|(?:worker\\.)?org\\.gradle"
                    + "|com\\.intellij|org\\.eclipse\\.jdt|io\\.tidemark\\.junit5)\\.");
    private static final Pattern JDK_FRAME = Pattern.compile("\\s+at (?:java|jdk)\\.");

    /** Returns the first lines of the message. */
    String message() {
        return text.lines()
                .takeWhile(line -> !line.startsWith("\tat "))
                .filter(line -> !line.isBlank())
                .limit(MESSAGE_LINES)
                .collect(Collectors.joining("\n"));
    }

    /** Returns true if the first lines of the message contain a name, and not just as a part of a longer one. */
    boolean names(String name) {
        return Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + "(?!\\.?[\\w-])")
                .matcher(message())
                .find();
    }

    /** Returns the trace with the frames of JUnit and the build tool folded, and those of the JDK next to them. */
    String toHtml() {
        StringBuilder html = new StringBuilder("<div class=\"trace\">");
        List<String> lines = text.lines().toList();
        int from = 0;
        for (int to = 1; to <= lines.size(); to++) {
            if (to == lines.size() || mayFold(lines.get(to)) != mayFold(lines.get(from))) {
                List<String> run = lines.subList(from, to);
                String block = Html.element("pre", String.join("\n", run));
                boolean isFolded = run.size() > 1
                        && run.stream()
                                .anyMatch(line -> RUNNER_FRAME.matcher(line).lookingAt());
                html.append(isFolded ? Html.folded(run.size() + " frames of JUnit", block) : block);
                from = to;
            }
        }
        return html.append("</div>\n").toString();
    }

    private static boolean mayFold(String line) {
        return RUNNER_FRAME.matcher(line).lookingAt() || JDK_FRAME.matcher(line).lookingAt();
    }
}
