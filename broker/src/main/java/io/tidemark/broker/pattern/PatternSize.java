package io.tidemark.broker.pattern;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Measures a regular expression before it is compiled. RE2/J has no bounds of its own: it writes counted repetitions out,
 * and recurses over groups and over each chain of choices. Wrong syntax is left to the compiler.
 */
final class PatternSize {
    static final int MAX_CHARS = 32_767;
    static final int MAX_DEPTH = 100;
    static final int MAX_STEPS = 50_000;
    static final int MAX_CHOICES = 2_000;

    /** Each class such as {@code \pL} is a table of some kilobytes. */
    private static final int MAX_UNICODE_CLASSES = 500;

    private static final Pattern COUNT = Pattern.compile("\\{(\\d{1,9})(,(\\d{0,9}))?}");

    /**
     * The cost of a part of the pattern, with its repetitions written out.
     *
     * @param choices the steps that read no character, each of which may take a frame of the stack
     */
    private record Cost(long steps, long choices) {
        static final Cost NOTHING = new Cost(0, 0);
        static final Cost CHARACTER = new Cost(1, 0);
        static final Cost CHOICE = new Cost(1, 1);

        Cost plus(Cost other) {
            return new Cost(steps + other.steps, choices + other.choices);
        }

        Cost times(long count) {
            return new Cost(steps * count, choices * count);
        }
    }

    private final String text;
    private final Deque<Cost> beforeOpenGroups = new ArrayDeque<>();

    /** The cost of the current group without its last item, to which a repetition would apply. */
    private Cost before = Cost.NOTHING;

    private Cost last = Cost.NOTHING;
    private int unicodeClasses;
    private boolean hasClassInClass;
    private int at;

    private PatternSize(String text) {
        this.text = text;
    }

    /** @throws PatternSyntaxException if the pattern is too large */
    static PatternSize check(String text) {
        PatternSize size = new PatternSize(text);
        size.require(text.length(), MAX_CHARS, "characters");
        while (size.at < text.length()) {
            size.item();
        }
        return size;
    }

    /** Returns whether a class has {@code [} or {@code &&}, which are operators for Java and characters for RE2. */
    boolean hasClassInClass() {
        return hasClassInClass;
    }

    private void item() {
        switch (text.charAt(at++)) {
            case '\\' -> add(escape());
            case '[' -> add(characterClass());
            case '(' -> open();
            case ')' -> close();
            case '{' -> count();
            case '*', '+', '?' -> last = last.plus(Cost.CHOICE);
            case '|', '^', '$' -> add(Cost.CHOICE);
            default -> add(Cost.CHARACTER);
        }
        Cost total = before.plus(last);
        require(total.steps(), MAX_STEPS, "operations with its repetitions written out");
        require(total.choices(), MAX_CHOICES, "choices and groups with its repetitions written out");
    }

    /** What has no cost is no item: a repetition after it applies to the item before. */
    private void add(Cost item) {
        if (item.steps() > 0) {
            before = before.plus(last);
            last = item;
        }
    }

    private void open() {
        int end = at + 1;
        while (end < text.length() && (Character.isLetter(text.charAt(end)) || text.charAt(end) == '-')) {
            end++;
        }
        if (text.startsWith("?", at) && text.startsWith(")", end)) {
            // Flags such as (?i) are no item either.
            at = end + 1;
            return;
        }
        at += text.startsWith("?:", at) ? 2 : 0;
        beforeOpenGroups.push(before.plus(last));
        require(beforeOpenGroups.size(), MAX_DEPTH, "groups inside each other");
        before = Cost.NOTHING;
        last = Cost.NOTHING;
    }

    private void close() {
        if (!beforeOpenGroups.isEmpty()) {
            last = before.plus(last).plus(Cost.CHOICE.times(2));
            before = beforeOpenGroups.pop();
        }
    }

    private void count() {
        Matcher count = COUNT.matcher(text).region(at - 1, text.length());
        if (!count.lookingAt()) {
            add(Cost.CHARACTER);
            return;
        }
        at = count.end();
        long min = Long.parseLong(count.group(1));
        String upper = count.group(3);
        long max = upper == null ? min : upper.isEmpty() ? min + 1 : Math.max(min, Long.parseLong(upper));
        last = last.times(Math.max(1, max)).plus(Cost.CHOICE.times(max == 0 ? 1 : max - min));
    }

    private Cost escape() {
        char escaped = at < text.length() ? text.charAt(at++) : '\\';
        if (escaped == 'Q') {
            int end = text.indexOf("\\E", at);
            int length = (end < 0 ? text.length() : end) - at;
            at += length + 2;
            return Cost.CHARACTER.times(length);
        }
        if (escaped == 'p' || escaped == 'P') {
            require(++unicodeClasses, MAX_UNICODE_CLASSES, "Unicode classes");
        }
        if ("pPx".indexOf(escaped) >= 0 && text.startsWith("{", at)) {
            at = Math.max(at, text.indexOf('}', at)) + 1;
        }
        return "AbBz".indexOf(escaped) >= 0 ? Cost.CHOICE : Cost.CHARACTER;
    }

    private Cost characterClass() {
        at += text.startsWith("^", at) ? 1 : 0;
        at += text.startsWith("]", at) ? 1 : 0;
        while (at < text.length() && text.charAt(at) != ']') {
            hasClassInClass |= text.charAt(at) == '[' || text.startsWith("&&", at);
            int endOfName = text.startsWith("[:", at) ? text.indexOf(":]", at) : -1;
            if (endOfName >= 0) {
                at = endOfName + 2;
            } else if (text.charAt(at++) == '\\') {
                escape();
            }
        }
        at++;
        return Cost.CHARACTER;
    }

    private void require(long actual, int max, String what) {
        if (actual > max) {
            throw BoundedPattern.invalid(text, "it has more than " + max + " " + what + ", which is the limit");
        }
    }
}
