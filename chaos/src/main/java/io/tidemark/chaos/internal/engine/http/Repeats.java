package io.tidemark.chaos.internal.engine.http;

import io.tidemark.internal.habits.effects.Fields;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Recognizes a request that repeats an earlier one of its kind. */
final class Repeats {
    private static final Pattern RANDOM =
            Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{XDigit}{16,}+");
    private static final Pattern NUMBER_OF_AN_INPUT = Pattern.compile("\\d{6}");
    private static final Pattern ID = Pattern.compile("(?s)(?=.*\\d).{6,}");

    private final Set<Map<String, List<String>>> timeless = new HashSet<>();
    private final Set<String> withoutRandomIds = new HashSet<>();

    /** The values of each field that has had another id in each request. */
    private final Map<String, Set<List<String>>> ids = new HashMap<>();

    private final Set<String> noIds = new HashSet<>();

    /** Returns true if an earlier request has differed only in times. */
    boolean hasEqual(Map<String, List<String>> fields) {
        return timeless.contains(withoutTimes(fields));
    }

    /**
     * Returns true if an earlier request was about the same thing, although it may have had another trace id. That is so if both
     * have the same id in a field that tells requests apart, or the same number of an input and only other random ids.
     */
    boolean hasSimilar(Map<String, List<String>> fields) {
        String masked = masked(fields);
        return hasEqual(fields)
                || (NUMBER_OF_AN_INPUT.matcher(masked).find() && withoutRandomIds.contains(masked))
                || withoutTimes(fields).entrySet().stream().anyMatch(field -> {
                    Set<List<String>> known = ids.getOrDefault(field.getKey(), Set.of());
                    return known.size() > 1 && known.contains(field.getValue());
                });
    }

    void add(Map<String, List<String>> fields) {
        Map<String, List<String>> kept = withoutTimes(fields);
        if (!timeless.add(kept)) {
            return;
        }
        withoutRandomIds.add(masked(fields));
        kept.forEach((path, values) -> {
            if (noIds.contains(path)
                    || values.stream().noneMatch(value -> ID.matcher(value).matches())
                    || !ids.computeIfAbsent(path, first -> new HashSet<>()).add(values)) {
                noIds.add(path);
                ids.remove(path);
            }
        });
    }

    static Map<String, List<String>> withoutTimes(Map<String, List<String>> fields) {
        Map<String, List<String>> kept = new TreeMap<>(fields);
        kept.values().removeIf(values -> values.stream().anyMatch(Fields::isTime));
        return kept;
    }

    private static String masked(Map<String, List<String>> fields) {
        return RANDOM.matcher(withoutTimes(fields).toString()).replaceAll("#");
    }
}
