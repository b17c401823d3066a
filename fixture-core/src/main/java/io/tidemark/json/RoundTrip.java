package io.tidemark.json;

import io.tidemark.json.JsonValue.JsonArray;
import io.tidemark.json.JsonValue.JsonLiteral;
import io.tidemark.json.JsonValue.JsonObject;
import io.tidemark.json.JsonValue.JsonString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares JSON with what a mapper writes for the object that it has read from it.
 *
 * @param score rises with each field that comes back under its name, and with each that has the same text too
 * @param lostFields the paths of fields that the class has in some spelling, and whose values have not reached the object
 */
record RoundTrip(int score, Set<String> lostFields) {
    static final RoundTrip UNKNOWN = new RoundTrip(0, Set.of());
    private static final Pattern EMPTY = Pattern.compile("false|-?0(\\.0*)?([eE].*)?");
    private static final JsonValue NULL = new JsonLiteral("null");

    static RoundTrip of(JsonValue original, JsonValue written, Class<?> type) {
        Set<String> lost = new TreeSet<>();
        return new RoundTrip(compare("$", List.of(original), List.of(written), new ClassShape(type), lost), lost);
    }

    /** Compares all values of one path together, because a set changes the order of an array. */
    private static int compare(
            String path, List<JsonValue> original, List<JsonValue> written, ClassShape shape, Set<String> lost) {
        JsonValue content =
                original.stream().filter(value -> !isEmpty(value)).findFirst().orElse(null);
        boolean hasBecomeNull = !written.isEmpty()
                && written.stream().allMatch(NULL::equals)
                && !original.stream().allMatch(value -> value.equals(NULL) || value.equals(new JsonString("")));
        if (hasBecomeNull
                || (content != null
                        && written.stream()
                                .allMatch(value -> value.equals(NULL)
                                        || (isEmpty(value) && content.getClass().isInstance(value))))) {
            lost.add(path);
            return 0;
        }
        int score = original.equals(written) ? 2 : 1;
        if (!elementsOf(original).isEmpty() && !elementsOf(written).isEmpty()) {
            score += compare(path + "[*]", elementsOf(original), elementsOf(written), shape.element(), lost);
        }
        Map<String, List<JsonValue>> before = fieldsOf(original);
        Map<String, List<JsonValue>> after = fieldsOf(written);
        Map<String, List<JsonValue>> renamed = new HashMap<>();
        after.forEach((name, values) -> {
            if (!before.containsKey(name)) {
                renamed.put(ClassShape.stemOf(name), values);
            }
        });
        for (Map.Entry<String, List<JsonValue>> field : before.entrySet()) {
            String name = field.getKey();
            List<JsonValue> same = after.get(name);
            List<JsonValue> similar = renamed.get(ClassShape.stemOf(name));
            if (same != null) {
                score += compare(path + "." + name, field.getValue(), same, shape.member(name), lost);
            } else if (similar != null || shape.hidesIfEmpty(name)) {
                compare(
                        path + "." + name,
                        field.getValue(),
                        similar == null ? List.of() : similar,
                        shape.member(name),
                        lost);
            }
        }
        return score;
    }

    private static boolean isEmpty(JsonValue value) {
        return value.equals(NULL)
                || (value instanceof JsonLiteral literal
                        && EMPTY.matcher(literal.text()).matches())
                || (value instanceof JsonString string && string.text().isBlank())
                || (value instanceof JsonArray array && array.elements().isEmpty());
    }

    private static List<JsonValue> elementsOf(List<JsonValue> values) {
        return values.stream()
                .flatMap(value -> value instanceof JsonArray array ? array.elements().stream() : Stream.empty())
                .toList();
    }

    private static Map<String, List<JsonValue>> fieldsOf(List<JsonValue> values) {
        Map<String, List<JsonValue>> fields = new HashMap<>();
        for (JsonValue value : values) {
            if (value instanceof JsonObject object) {
                object.fields().forEach(field -> fields.computeIfAbsent(field.getKey(), first -> new ArrayList<>())
                        .add(field.getValue()));
            }
        }
        return fields;
    }
}
