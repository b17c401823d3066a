package io.tidemark.chaos.internal.engine.result;

import io.tidemark.internal.content.secrets.SecretRule;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.html.Html;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An input record with its expected and its actual effects. Each record, row or request is one text, with a line for each field.
 *
 * @param basis where the expectation comes from, for example {@code like the undisturbed record 12}; empty if there is none
 */
public record Exhibit(List<String> input, String basis, List<String> expected, List<String> actual) {
    public static final Exhibit NONE = new Exhibit(List.of(), "", List.of(), List.of());

    private static final int LONGEST_VALUE = 200;
    private static final int LEAST_FOLDED = 4;

    public Exhibit withInput(List<String> records) {
        return new Exhibit(records, basis, expected, actual);
    }

    /** Returns the lines that all expected and actual effects share. A few of them are easier to read in their place. */
    public List<String> equalFields() {
        List<List<String>> all = Stream.concat(expected.stream(), actual.stream())
                .map(text -> text.lines().toList())
                .toList();
        List<String> equal = expected.isEmpty() || actual.isEmpty()
                ? List.of()
                : all.getFirst().stream()
                        .filter(line -> all.stream().allMatch(other -> other.contains(line)))
                        .toList();
        return equal.size() < LEAST_FOLDED ? List.of() : equal;
    }

    public static List<String> without(List<String> lines, List<String> effects) {
        return effects.stream()
                .map(text -> text.lines().filter(line -> !lines.contains(line)).collect(Collectors.joining("\n")))
                .map(rest -> rest.isEmpty() && !lines.isEmpty() ? "only the equal fields" : rest)
                .toList();
    }

    /** Returns a line for each field. The key of a record is no secret, because each finding names it. */
    public static String textOf(Map<String, List<String>> fields, Predicate<String> isSecret) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .map(field -> field.getKey() + " = "
                                + (SecretRule.hidesFieldOfRecord(field.getKey()) || isSecret.test(field.getKey())
                                        ? SecretRule.HIDDEN
                                        : valuesOf(fields, field.getKey(), field.getValue())))
                        .collect(Collectors.joining("\n"));
    }

    /** Hides the known secrets of a value before it cuts that, because a page would not recognize half of one. */
    private static String valuesOf(Map<String, List<String>> fields, String path, List<String> values) {
        return IntStream.range(0, values.size())
                .mapToObj(index -> SecretRule.hidesInPair(fields, path, index)
                        ? SecretRule.HIDDEN
                        : Html.shortened(Secrets.KNOWN.hideValues(values.get(index)), LONGEST_VALUE))
                .collect(Collectors.joining(", "));
    }
}
