package io.tidemark.internal.support.json;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonEither;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import io.tidemark.internal.support.html.Html;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Explains where JSON differs from the expected JSON, and how near to it it is. */
public final class JsonDifferences {
    /**
     * The nearest value has the most matching fields. If two have as many, the one that differs later is nearer, because
     * people tend to write the id first.
     */
    public static final Comparator<JsonDifferences> NEAREST_FIRST = Comparator.<JsonDifferences>comparingInt(
                    one -> -one.matchCount)
            .thenComparingInt(one -> -one.leadingMatchCount)
            .thenComparingInt(one -> one.lines.size());

    private static final int MAX_VALUE_CHARS = 200;
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w-]+");

    private final JsonMatching matching;
    private final BinaryOperator<String> hiding;

    /** The texts are made on demand, because a search for the nearest value needs only their number. */
    private final List<Supplier<String>> lines = new ArrayList<>();

    private int matchCount;
    private int leadingMatchCount;

    private JsonDifferences(JsonMatching matching, BinaryOperator<String> hiding) {
        this.hiding = hiding;
        this.matching = matching;
    }

    /** @param hiding gets a path and its value, and returns what a message may show */
    public static JsonDifferences between(
            JsonValue expected, JsonValue actual, JsonMatching matching, BinaryOperator<String> hiding) {
        JsonDifferences differences = new JsonDifferences(matching, hiding);
        differences.compare(() -> "$", expected, actual);
        return differences;
    }

    /** Returns a line for each difference, such as {@code $.items[0].count: expected 2 but was 3}; none for a match. */
    public List<String> lines() {
        return lines.stream().map(Supplier::get).toList();
    }

    private void compare(Supplier<String> path, JsonValue expected, JsonValue actual) {
        if (actual instanceof JsonEither either) {
            boolean isLikeStored = matching.matches(expected, either.stored())
                    || (expected.getClass().isInstance(either.stored())
                            && !expected.getClass().isInstance(either.meant()));
            compare(path, expected, isLikeStored ? either.stored() : either.meant());
        } else if (expected instanceof JsonObject wanted && actual instanceof JsonObject found) {
            compareFields(path, wanted, found);
        } else if (expected instanceof JsonArray wanted && actual instanceof JsonArray found) {
            compareElements(path, wanted.elements(), found.elements());
        } else if (matching.matches(expected, actual)) {
            matchCount++;
            leadingMatchCount += lines.isEmpty() ? 1 : 0;
        } else {
            lines.add(() -> path.get() + ": expected " + shown(path, expected) + " but was " + shown(path, actual)
                    + (expected instanceof JsonObject && holdsObject(actual)
                            ? ", which is a string that contains JSON: the object was serialized twice"
                            : ""));
        }
    }

    private static boolean holdsObject(JsonValue value) {
        try {
            return value instanceof JsonString string && JsonReader.read(string.text()) instanceof JsonObject;
        } catch (ParseException e) {
            return false;
        }
    }

    private void compareFields(Supplier<String> path, JsonObject expected, JsonObject actual) {
        Map<String, JsonValue> rest = actual.byName();
        for (Map.Entry<String, JsonValue> field : expected.fields()) {
            JsonValue value = rest.remove(field.getKey());
            if (value == null) {
                missing(child(path, field.getKey()), field.getValue());
            } else {
                compare(child(path, field.getKey()), field.getValue(), value);
            }
        }
        if (!matching.ignoresExtraFields()) {
            rest.forEach((name, value) -> unexpected(child(path, name), value));
        }
    }

    private void compareElements(Supplier<String> path, List<JsonValue> expected, List<JsonValue> actual) {
        List<JsonValue> wanted = expected;
        List<JsonValue> found = actual;
        if (matching.ignoresArrayOrder()) {
            Pairing<JsonValue, JsonValue> rest = new JsonIndex(expected, matching).pairedWith(actual, value -> value);
            wanted = rest.missing();
            found = rest.unexpected();
            matchCount += expected.size() - wanted.size();
        }
        for (int index = 0; index < Math.max(wanted.size(), found.size()); index++) {
            Supplier<String> place = element(path, index);
            if (index >= found.size()) {
                missing(place, wanted.get(index));
            } else if (index >= wanted.size()) {
                unexpected(place, found.get(index));
            } else {
                compare(place, wanted.get(index), found.get(index));
            }
        }
    }

    private void missing(Supplier<String> path, JsonValue expected) {
        lines.add(() -> path.get() + ": expected " + shown(path, expected) + " but it is missing");
    }

    private void unexpected(Supplier<String> path, JsonValue actual) {
        lines.add(() -> path.get() + ": not expected, but was " + shown(path, actual));
    }

    private Supplier<String> element(Supplier<String> path, int index) {
        return () -> path.get() + "[" + (matching.ignoresArrayOrder() ? "*" : index) + "]";
    }

    private static Supplier<String> child(Supplier<String> path, String name) {
        return () -> path.get() + (PLAIN_NAME.matcher(name).matches() ? "." + name : "[" + new JsonString(name) + "]");
    }

    private String shown(Supplier<String> path, JsonValue value) {
        return hiding.apply(path.get(), Html.shortened(value.toString(), MAX_VALUE_CHARS));
    }
}
