package io.tidemark.broker.pattern;

import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A regular expression from outside. Its size is bounded, and RE2/J matches it in linear time, so that no pattern halts
 * a node.
 */
public sealed interface BoundedPattern permits Re2Pattern, BacktrackingPattern {
    /**
     * Compiles a pattern in RE2's syntax, which Kafka has for subscriptions and transactional ids, and Prometheus for labels.
     *
     * @throws PatternSyntaxException if it is invalid or too large; the description says which
     */
    static BoundedPattern ofRe2(String text) {
        PatternSize.check(text);
        return Re2Pattern.compile(text);
    }

    /**
     * Compiles a pattern in Java's syntax, which Kafka has for configs. What RE2 lacks, such as lookaround and back
     * references, is matched by the JDK in a bounded number of steps; a text that needs more does not match.
     *
     * @throws PatternSyntaxException if it is invalid or too large; the description says which
     */
    static BoundedPattern ofJava(String text) {
        boolean meansAnotherThingInRe2 = PatternSize.check(text).hasClassInClass() || text.contains("(?U");
        Pattern java;
        try {
            java = Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw invalid(text, e.getDescription());
        }
        try {
            return meansAnotherThingInRe2 ? new BacktrackingPattern(java) : Re2Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            return new BacktrackingPattern(java);
        }
    }

    /** Returns the error for a pattern. Its {@code getPattern()} is short enough for a message or a response. */
    static PatternSyntaxException invalid(String text, String why) {
        int maxChars = 200;
        return new PatternSyntaxException(
                why, text.length() > maxChars ? text.substring(0, maxChars) + "..." : text, -1);
    }

    /** Returns whether the whole text matches. */
    boolean matches(String text);

    /** Returns whether a part of the text matches. */
    boolean isFoundIn(String text);

    /** Like {@link #isFoundIn}, but throws a {@link PatternSyntaxException} if the text needs too many steps. */
    default boolean isFoundInOrFail(String text) {
        return isFoundIn(text);
    }

    /** Replaces the first match. In the replacement, {@code $1} is the first group, and a backslash escapes. */
    String replaceFirst(String text, String replacement);

    int groupCount();
}
