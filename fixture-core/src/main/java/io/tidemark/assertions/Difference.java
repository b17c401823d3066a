package io.tidemark.assertions;

import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.html.Html;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares values in linear time, and describes the actual ones in a text of bounded length. Each comparison returns null
 * if there is no difference. A few short values are simply shown.
 */
final class Difference {
    private static final int MOST_SHOWN = 10;
    private static final int LONGEST_VALUE = 200;
    private static final int CONTEXT = 20;

    private Difference() {}

    static @Nullable String inAnyOrder(List<String> expected, List<String> actual) {
        List<String> missing = without(expected, actual);
        if (missing.isEmpty() && expected.size() == actual.size()) {
            return null;
        }
        if (isShort(expected) && isShort(actual)) {
            return actual.stream().sorted().toList().toString();
        }
        List<String> unexpected = without(actual, expected);
        return count(actual)
                + line("missing", missing)
                + line("unexpected", unexpected)
                + (missing.isEmpty() || unexpected.isEmpty() ? "" : inside(missing.get(0), unexpected.get(0)));
    }

    static @Nullable String inOrder(List<String> expected, List<String> actual) {
        int index = Arrays.mismatch(expected.toArray(), actual.toArray());
        if (index < 0) {
            return null;
        }
        if (isShort(expected) && isShort(actual)) {
            return actual.toString();
        }
        return Objects.requireNonNullElse(inAnyOrder(expected, actual), count(actual) + " in another order")
                + "\n  first difference at index " + index + ": " + at(actual, index) + " instead of "
                + at(expected, index);
    }

    static @Nullable String byKey(SortedMap<String, List<String>> expected, SortedMap<String, List<String>> actual) {
        if (expected.equals(actual)) {
            return null;
        }
        if (isShort(expected.entrySet()) && isShort(actual.entrySet())) {
            return actual.toString();
        }
        List<String> different = expected.keySet().stream()
                .filter(key -> actual.containsKey(key) && !Objects.equals(expected.get(key), actual.get(key)))
                .toList();
        StringBuilder text = new StringBuilder(actual.size() + (actual.size() == 1 ? " key" : " keys"))
                .append(line("missing keys", without(expected.keySet(), actual.keySet())))
                .append(line("unexpected keys", without(actual.keySet(), expected.keySet())))
                .append(line("keys with other values", different));
        different.stream().limit(MOST_SHOWN).forEach(key -> {
            List<String> wanted = expected.getOrDefault(key, List.of());
            text.append("\n  " + shortened(key) + " should have " + shown(wanted) + ", and has "
                    + inOrder(wanted, actual.getOrDefault(key, List.of())));
        });
        return text.toString();
    }

    /** Returns the first values, and the number of the others. */
    static String shown(Collection<?> values) {
        return "[" + joined(values, ", ") + "]";
    }

    static String joined(Collection<?> values, String separator) {
        return values.stream().limit(MOST_SHOWN).map(Difference::shortened).collect(Collectors.joining(separator))
                + (values.size() > MOST_SHOWN ? " and " + (values.size() - MOST_SHOWN) + " more" : "");
    }

    static String shortened(Object value) {
        return Html.shortened(String.valueOf(value), LONGEST_VALUE);
    }

    private static boolean isShort(Collection<?> values) {
        return values.size() <= MOST_SHOWN
                && values.stream().allMatch(value -> String.valueOf(value).length() <= LONGEST_VALUE);
    }

    /** Removes each value as often as it occurs among the others. */
    static List<String> without(Collection<String> values, Collection<String> others) {
        Map<String, Integer> counts = new HashMap<>();
        others.forEach(value -> counts.merge(value, 1, Integer::sum));
        return values.stream()
                .filter(value -> counts.merge(value, -1, Integer::sum) < 0)
                .toList();
    }

    /** Shows where two values differ, if that is in the part that is cut off. */
    private static String inside(String wholeExpected, String wholeActual) {
        // An excerpt may lack the name by which a secret is recognized.
        String expected = Secrets.UNKNOWN.hide(wholeExpected);
        String actual = Secrets.UNKNOWN.hide(wholeActual);
        int index = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
        return index < LONGEST_VALUE - 1
                ? ""
                : "\n  the first of each differ at character " + index + ": " + around(actual, index) + " instead of "
                        + around(expected, index);
    }

    private static String around(String value, int index) {
        return "[" + Html.shortened(value.substring(value.offsetByCodePoints(index, -CONTEXT)), 3 * CONTEXT) + "]";
    }

    private static String at(List<String> values, int index) {
        return index < values.size() ? "[" + shortened(values.get(index)) + "]" : "the end";
    }

    private static String count(List<String> values) {
        return values.size() + (values.size() == 1 ? " value" : " values");
    }

    private static String line(String label, List<String> values) {
        return values.isEmpty() ? "" : "\n  " + label + ": " + shown(values);
    }
}
