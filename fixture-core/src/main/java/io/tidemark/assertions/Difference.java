package io.tidemark.assertions;

import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.html.Html;
import java.util.Arrays;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Describes values in a text of bounded length.
 */
final class Difference {
    static final int MOST_SHOWN = 10;
    private static final int LONGEST_VALUE = 200;
    private static final int CONTEXT = 20;

    private Difference() {}

    /** Returns the first values, and the number of the others. */
    static String shown(Collection<?> values) {
        return "[" + joined(values, ", ") + "]";
    }

    static String joined(Collection<?> values, String separator) {
        return joined(values, values.size(), separator);
    }

    /** @param count the number of all values, which begin with these */
    static String joined(Collection<?> first, long count, String separator) {
        return first.stream().limit(MOST_SHOWN).map(Difference::shortened).collect(Collectors.joining(separator))
                + (count > MOST_SHOWN ? " and " + (count - MOST_SHOWN) + " more" : "");
    }

    static String shortened(Object value) {
        return Html.shortened(String.valueOf(value), LONGEST_VALUE);
    }

    /** Returns true if a message can simply show the values. */
    static boolean isShort(Collection<?> values) {
        return values.size() <= MOST_SHOWN
                && values.stream().allMatch(value -> String.valueOf(value).length() <= LONGEST_VALUE);
    }

    /** Shows where two values differ, if that is in the part that is cut off. */
    static String inside(String wholeExpected, String wholeActual) {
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

    /** Returns a line that lists the values, after a line break; nothing if there is none. */
    static String line(String label, Sample values) {
        return values.count() == 0 ? "" : "\n  " + label + ": " + values;
    }
}
