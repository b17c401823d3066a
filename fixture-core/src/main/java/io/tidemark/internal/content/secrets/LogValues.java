package io.tidemark.internal.content.secrets;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides by layout what a log has after the name of a password, whatever its format is: the line up to the next name, or the indented
 * lines below if the line has no value.
 */
final class LogValues {
    /** A name that a value follows, or that of an element. */
    private static final Pattern NAME =
            Pattern.compile("<(?<element>[\\w.:-]++)[^<>]*+>|(?<![\\w.-])(?<name>[\\w.-]++)[\"']?+ *+[=:](?!:)");

    private static final Pattern NEXT_NAME = Pattern.compile("[,;&]? ?(?<=[,;& ])[\"']?[\\w.-]{1,60}+[\"']? ?[=:]|</");
    private static final Pattern WITHOUT_VALUE = Pattern.compile("[\\s|>+\\[{(-]*+");
    private static final int LONGEST_NAME = 60;

    private LogValues() {}

    static void mark(String text, BitSet secret) {
        // The indent of the last line whose value is in the lines below it.
        int open = -1;
        int start = 0;
        for (String line : List.of(text.split("\n", -1))) {
            int indent = line.length() - line.stripLeading().length();
            if (open >= 0 && (indent > open || line.startsWith("- ", open)) && !line.startsWith("at ", indent)) {
                secret.set(
                        start + indent,
                        start + Math.max(indent, line.stripTrailing().length()));
            } else {
                open = markLine(line.stripTrailing(), start, secret) ? indent : -1;
            }
            start += line.length() + 1;
        }
    }

    /** Returns true if the line ends before the value. */
    private static boolean markLine(String line, int offset, BitSet secret) {
        Matcher name = NAME.matcher(line);
        int from = 0;
        while (name.find(from)) {
            from = name.end();
            String found = name.group("name") != null ? name.group("name") : name.group("element");
            if (SecretName.of(found.substring(Math.max(0, found.length() - LONGEST_NAME)))
                    .isOfPasswords()) {
                if (WITHOUT_VALUE.matcher(line).region(from, line.length()).matches()) {
                    return true;
                }
                while (line.charAt(from) == ' ') {
                    from++;
                }
                Matcher next = NEXT_NAME.matcher(line);
                int end = next.find(from) ? next.start() : line.length();
                // The forms know where a quoted value ends.
                if ("\"'".indexOf(line.charAt(from)) < 0 && !NamedValues.isNoValue(line, from)) {
                    secret.set(offset + from, offset + end);
                    from = end;
                }
            }
        }
        return false;
    }
}
