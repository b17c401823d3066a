package io.tidemark.broker.pattern;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/** A pattern that RE2/J matches. */
record Re2Pattern(Pattern pattern) implements BoundedPattern {
    /** The first of the letters whose other case RE2/J 1.8 looks for without end. */
    private static final char FIRST_UNFOLDABLE = '\u1C80';

    private static final java.util.regex.Pattern IGNORES_CASE = java.util.regex.Pattern.compile("\\(\\?[msU]*i");
    private static final java.util.regex.Pattern WIDE_ESCAPE =
            java.util.regex.Pattern.compile("\\\\x\\{\\p{XDigit}{4}");

    static Re2Pattern compile(String text) {
        if (IGNORES_CASE.matcher(text).find()
                && (text.chars().anyMatch(c -> c >= FIRST_UNFOLDABLE)
                        || WIDE_ESCAPE.matcher(text).find())) {
            throw BoundedPattern.invalid(
                    text,
                    "with the flag i, it must not have characters from U+1C80 on, or \\x{...} with four digits or more");
        }
        try {
            return new Re2Pattern(Pattern.compile(text));
        } catch (PatternSyntaxException e) {
            throw BoundedPattern.invalid(text, e.getDescription());
        } catch (StackOverflowError e) {
            // The compiler takes two frames for each optional repetition, whose size depends on the JVM.
            throw BoundedPattern.invalid(text, "its repetitions are too long for the stack of this thread");
        }
    }

    @Override
    public boolean matches(String text) {
        return pattern.matches(text);
    }

    @Override
    public boolean isFoundIn(String text) {
        return pattern.matcher(text).find();
    }

    @Override
    public String replaceFirst(String text, String replacement) {
        return pattern.matcher(text).replaceFirst(replacement);
    }

    @Override
    public int groupCount() {
        return pattern.groupCount();
    }
}
