package io.tidemark.chaos.judge.report;

import io.tidemark.html.Html;
import io.tidemark.secrets.SecretRule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An input record with its expected and its actual effects. Each record, row or request is one text, with a line for each field.
 *
 * @param basis where the expectation comes from, for example {@code like the undisturbed record 12}; empty if there is none
 */
public record Exhibit(List<String> input, String basis, List<String> expected, List<String> actual) {
    public static final Exhibit NONE = new Exhibit(List.of(), "", List.of(), List.of());

    private static final int LONGEST_VALUE = 200;

    public Exhibit withInput(List<String> records) {
        return new Exhibit(records, basis, expected, actual);
    }

    /** Returns a line for each field. The key of a record is no secret, because each finding names it. */
    public static String textOf(Map<String, List<String>> fields, Predicate<String> isSecret) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .map(field -> field.getKey() + " = "
                                + (SecretRule.hidesFieldOfRecord(field.getKey()) || isSecret.test(field.getKey())
                                        ? SecretRule.HIDDEN
                                        : IntStream.range(0, field.getValue().size())
                                                .mapToObj(index -> SecretRule.hidesInPair(fields, field.getKey(), index)
                                                        ? SecretRule.HIDDEN
                                                        : Html.shortened(
                                                                field.getValue().get(index), LONGEST_VALUE))
                                                .collect(Collectors.joining(", "))))
                        .collect(Collectors.joining("\n"));
    }
}
