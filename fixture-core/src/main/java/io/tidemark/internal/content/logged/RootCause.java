package io.tidemark.internal.content.logged;

import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.internal.content.secrets.Secrets;
import java.util.Optional;

/** Keeps the root cause in the quote of an error. It is at the end of a chain of exceptions, and of a message that wraps another. */
public final class RootCause {
    private static final String CAUSED_BY = "Caused by: ";

    private RootCause() {}

    /** Returns the line of the root cause in a printed stack trace; nothing if the error has no cause. */
    public static Optional<String> inTrace(String trace) {
        return trace.lines()
                .filter(line -> line.startsWith(CAUSED_BY))
                .reduce((outer, inner) -> inner)
                .map(line -> line.substring(CAUSED_BY.length()));
    }

    /** Returns at most {@code length} characters of a message: its beginning and its end. */
    public static String shortened(String message, int length) {
        if (message.length() <= length) {
            return message;
        }
        // The end of a secret cannot be recognized without its beginning.
        KnownSecrets.noteText(message);
        String text = Secrets.KNOWN.hide(message);
        if (text.codePointCount(0, text.length()) <= length) {
            return text;
        }
        int head = (length - 1) / 2;
        return text.substring(0, text.offsetByCodePoints(0, head)) + "\u2026"
                + text.substring(text.offsetByCodePoints(text.length(), head + 1 - length));
    }
}
