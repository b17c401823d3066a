package io.tidemark.internal.explain.causes;

import io.tidemark.internal.content.logged.RootCause;
import io.tidemark.internal.support.failures.CauseChain;
import io.tidemark.internal.support.html.Html;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a test.
 *
 * @param text its printed stack trace; empty if there was no failure
 */
public record FailureTrace(String text) {
    private static final int MESSAGE_LINES = 6;
    private static final int LONGEST_MESSAGE = 20_000;
    private static final int LONGEST_TRACE = 300_000;

    /** Prints a failure. Long messages are cut one by one, so that the frames after them stay. */
    public static FailureTrace of(@Nullable Throwable failure) {
        if (failure == null) {
            return new FailureTrace("");
        }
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
            List<Throwable> chain = CauseChain.of(failure);
            return chain.size() == 1
                    ? ""
                    : "\nCaused by: " + Html.shortened(chain.getLast().toString(), LONGEST_MESSAGE);
        } catch (RuntimeException | VirtualMachineError e) {
            return "";
        }
    }

    public boolean isEmpty() {
        return text.isEmpty();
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
}
