package io.tidemark.internal.nodes.backends.process;

import io.tidemark.internal.content.secrets.Secrets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The last lines that a program has printed, for the message about its unexpected end. Thread-safe.
 *
 * <pre>{@code
 * ProcessOutput output = new ProcessOutput();
 * output.add("java.lang.OutOfMemoryError");
 * throw new IllegalStateException(output.appendTo("The process of broker 1 exited"));
 * }</pre>
 */
public final class ProcessOutput {
    private static final int MOST_LINES = 50;

    private final Deque<String> lines = new ArrayDeque<>();

    public synchronized void add(String line) {
        lines.add(line);
        if (lines.size() > MOST_LINES) {
            lines.remove();
        }
    }

    /** Returns the last lines, at most 50. */
    public synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    /** Appends the last lines to a message. */
    public String appendTo(String message) {
        List<String> last = lines();
        return message
                + (last.isEmpty()
                        ? ", without any output"
                        : ". Its last output:\n  " + Secrets.UNKNOWN.hide(String.join("\n  ", last)));
    }
}
