package io.tidemark.broker.pattern;

import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A pattern that only the JDK can match. Its matcher may take exponential time, so it is stopped by counting its reads. */
record BacktrackingPattern(Pattern pattern) implements BoundedPattern {
    static final int MAX_READS = 1_000_000;

    @Override
    public boolean matches(String text) {
        return run(text, Matcher::matches, () -> false);
    }

    @Override
    public boolean isFoundIn(String text) {
        return run(text, Matcher::find, () -> false);
    }

    @Override
    public boolean isFoundInOrFail(String text) {
        return run(text, Matcher::find, () -> {
            throw BoundedPattern.invalid(
                    pattern.pattern(), "it needs more than " + MAX_READS + " reads of a text, or too much stack");
        });
    }

    @Override
    public String replaceFirst(String text, String replacement) {
        return run(text, matcher -> matcher.replaceFirst(replacement), () -> text);
    }

    @Override
    public int groupCount() {
        return pattern.matcher("").groupCount();
    }

    private <T> T run(String text, Function<Matcher, T> match, Supplier<T> atTheLimit) {
        try {
            // With these bounds, anchors and lookaround ask for the length, and so they count too.
            return match.apply(pattern.matcher(new CountedText(text))
                    .useTransparentBounds(true)
                    .useAnchoringBounds(false));
        } catch (TooManyReads | StackOverflowError e) {
            return atTheLimit.get();
        }
    }

    private static final class CountedText implements CharSequence {
        private final String text;
        private int reads;

        CountedText(String text) {
            this.text = text;
        }

        private String counted() {
            if (++reads > MAX_READS) {
                throw new TooManyReads();
            }
            return text;
        }

        @Override
        public char charAt(int index) {
            return counted().charAt(index);
        }

        @Override
        public int length() {
            return counted().length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private static final class TooManyReads extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
