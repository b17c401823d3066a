package io.tidemark.chaos.internal.replay.comparison;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Turns the arrays as which Jackson writes times, such as {@code [2026,3,1,10,15,30]}, into ISO 8601. They lack their last zeros. */
final class TimeArrays {
    private static final String PARTS = "2\\d{3}(?: \\d{1,2}){4}(?: \\d{1,2}(?: \\d{1,9})?)?";

    /** The values of a field have the elements of all its arrays, one after another. */
    private static final Pattern NEXT_TIME = Pattern.compile("\\G" + PARTS + "(?: (?=2\\d{3} )|$)");

    private static final Pattern IN_TEXT = Pattern.compile("\\[(" + PARTS.replace(" ", ", ?") + ")]");
    private static final Pattern TIME_OF_DAY =
            Pattern.compile("(?:1?\\d|2[0-3]) [1-5]?\\d(?: [1-5]?\\d(?: \\d{1,9})?)?");

    /** Only its nanoseconds tell a time of day from other small numbers. */
    private static final Pattern WITH_NANOSECONDS = Pattern.compile("(?:\\d+ ){3}\\d{7,}");

    private TimeArrays() {}

    /** Returns the values of a field with one text for each time. Returns other values as they are. */
    static List<String> joined(List<String> values) {
        String all = String.join(" ", values);
        if (values.size() > 1) {
            List<String> times =
                    NEXT_TIME.matcher(all).results().map(MatchResult::group).toList();
            if (!times.isEmpty() && String.join("", times).equals(all)) {
                return times.stream().map(TimeArrays::textOf).toList();
            }
            if (WITH_NANOSECONDS.matcher(all).matches()) {
                return asTimeOfDay(values);
            }
        }
        return all.contains("[2")
                ? values.stream()
                        .map(value -> IN_TEXT.matcher(value).replaceAll(array -> textOf(array.group(1))))
                        .toList()
                : values;
    }

    /** Joins the values of a field that is known to have a time. Returns them as they are unless they can be a time of day. */
    static List<String> asTimeOfDay(List<String> values) {
        String all = String.join(" ", values);
        return values.size() > 1 && TIME_OF_DAY.matcher(all).matches()
                ? List.of(textOf("2000 1 1 " + all).substring("2000-01-01T".length()))
                : values;
    }

    private static String textOf(String array) {
        Object[] parts = {0, 0, 0, 0, 0, 0, 0};
        String[] elements = array.strip().split("[, ]+", -1);
        for (int index = 0; index < elements.length; index++) {
            parts[index] = Integer.valueOf(elements[index]);
        }
        return String.format(Locale.ROOT, "%d-%02d-%02dT%02d:%02d:%02d.%09d", parts)
                .replaceFirst("\\.?0{9}$|0{6}$|0{3}$", "");
    }
}
