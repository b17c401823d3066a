package io.tidemark.json;

import io.tidemark.json.JsonValue.JsonArray;
import io.tidemark.json.JsonValue.JsonEither;
import io.tidemark.json.JsonValue.JsonLiteral;
import io.tidemark.json.JsonValue.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds the few of many values that may match an expected one, so that not every pair has to be compared. Not thread-safe. */
public final class JsonIndex {
    private final JsonMatching matching;
    private final Map<Long, List<Integer>> byFeature = new HashMap<>();
    private final Map<Set<Long>, List<Integer>> found = new HashMap<>();

    public JsonIndex(List<JsonValue> values, JsonMatching matching) {
        this.matching = matching;
        for (int index = 0; index < values.size(); index++) {
            for (Long feature : featuresOf(values.get(index))) {
                byFeature.computeIfAbsent(feature, first -> new ArrayList<>()).add(index);
            }
        }
    }

    /** Returns the ascending indexes of all values that match, and perhaps of some more. */
    public List<Integer> candidatesOf(JsonValue expected) {
        return found.computeIfAbsent(featuresOf(expected), features -> {
            List<List<Integer>> rarestFirst = features.stream()
                    .map(feature -> byFeature.getOrDefault(feature, List.of()))
                    .sorted(Comparator.comparingInt(List::size))
                    .toList();
            List<Integer> common = new ArrayList<>(rarestFirst.get(0));
            for (List<Integer> others : rarestFirst.subList(1, rarestFirst.size())) {
                common.removeIf(index -> Collections.binarySearch(others, index) < 0);
            }
            return common;
        });
    }

    /** A feature is the hash of a path and of what is there. A value has all features of each expected value that it matches. */
    private Set<Long> featuresOf(JsonValue value) {
        Set<Long> features = new HashSet<>();
        add(1, value, features, new IdentityHashMap<>());
        return features;
    }

    private void add(long path, JsonValue value, Set<Long> features, IdentityHashMap<JsonValue, Long> visited) {
        if (value instanceof JsonEither either) {
            // Both forms of an object share most of their fields.
            if (!Objects.equals(visited.put(either, path), path)) {
                add(path, either.stored(), features, visited);
                add(path, either.meant(), features, visited);
            }
        } else if (value instanceof JsonObject object) {
            features.add(hash(
                    path, matching.ignoresExtraFields() ? 0 : object.fields().size()));
            object.fields().forEach(field -> add(hash(path, field.getKey()), field.getValue(), features, visited));
        } else if (value instanceof JsonArray array) {
            features.add(hash(path, array.elements().size()));
            for (int index = 0; index < array.elements().size(); index++) {
                add(
                        hash(path, matching.ignoresArrayOrder() ? 0 : index),
                        array.elements().get(index),
                        features,
                        visited);
            }
        } else {
            features.add(hash(path, value instanceof JsonLiteral literal ? canonical(literal.text()) : value));
        }
    }

    private static Object canonical(String literal) {
        try {
            return Character.isLetter(literal.charAt(0)) ? literal : new BigDecimal(literal).stripTrailingZeros();
        } catch (NumberFormatException | ArithmeticException hasHugeExponent) {
            return "";
        }
    }

    private static long hash(long path, Object part) {
        return Long.rotateLeft((path + part.hashCode()) * 0x9E3779B97F4A7C15L, 31);
    }
}
