package io.tidemark.internal.explain.causes;

import io.tidemark.internal.content.logged.RootCause;
import io.tidemark.internal.support.html.Html;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The failure of a test.
 *
 * @param text its printed stack trace; empty if there was no failure
 */
public record FailureTrace(String text) {
    private static final int MESSAGE_LINES = 6;
    private static final int LONGEST_MESSAGE = 20_000;
    private static final int LONGEST_TRACE = 300_000;
    private static final Pattern RUNNER_FRAME =
            Pattern.compile("\\s+at (?:\\S*/)?(?:org\\.junit|org\\.apache\\.maven|(?:worker\\.)?org\\.gradle"
                    + "|com\\.intellij|org\\.eclipse\\.jdt|io\\.tidemark\\.junit5)\\.");
    private static final Pattern JDK_FRAME = Pattern.compile("\\s+at (?:java|jdk)\\.");

    /** Prints a failure. Long messages are cut one by one, so that the frames after them stay. */
    public static FailureTrace of(Throwable failure) {
        StringWriter trace = new StringWriter() {
            @Override
            public void write(String part, int from, int length) {
                if (getBuffer().length() <= LONGEST_TRACE) {
                    super.write(part, from, Math.min(length, LONGEST_MESSAGE));
                    write(length > LONGEST_MESSAGE ? " and " + (length - LONGEST_MESSAGE) + " more characters" : "");
                }
            }
        };
        try {
            failure.printStackTrace(new PrintWriter(trace, true));
        } catch (RuntimeException | VirtualMachineError e) {
            trace.write(failure.getClass().getName() + " cannot be printed: "
                    + e.getClass().getName());
        }
        String text = Html.shortened(trace.toString(), LONGEST_TRACE);
        return new FailureTrace(trace.getBuffer().length() > LONGEST_TRACE ? text + lineOfRoot(failure) : text);
    }

    private static String lineOfRoot(Throwable failure) {
        try {
            List<Throwable> chain = RootCause.chainOf(failure);
            return chain.size() == 1
                    ? ""
                    : "\nCaused by: "
                            + Html.shortened(chain.get(chain.size() - 1).toString(), LONGEST_MESSAGE);
        } catch (RuntimeException | VirtualMachineError e) {
            return "";
        }
    }

    /** Returns the first lines of the message, and the root cause unless they have it. */
    public String messageWithRoot() {
        String message = message();
        return message
                + RootCause.inTrace(text)
                        .filter(root -> !message.contains(root))
                        .map(root -> "\nCaused by: " + root)
                        .orElse("");
    }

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
        return Symptom.timesIn(message(), name) > 0;
    }

    /** Returns the trace with the frames of JUnit and the build tool folded, and those of the JDK next to them. */
    public String toHtml() {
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
