package io.tidemark.json;

import io.tidemark.json.JsonValue.JsonArray;
import io.tidemark.json.JsonValue.JsonEither;
import io.tidemark.json.JsonValue.JsonLiteral;
import io.tidemark.json.JsonValue.JsonObject;
import io.tidemark.json.JsonValue.JsonString;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Data with a schema has two forms as JSON: the values as they are stored, and what their logical types mean. */
public final class JsonForms {
    private JsonForms() {}

    /** Returns a value that has a {@link JsonEither} wherever the forms differ. */
    public static JsonValue both(JsonValue stored, JsonValue meant) {
        if (stored instanceof JsonArray one
                && meant instanceof JsonArray other
                && one.elements().size() == other.elements().size()) {
            return new JsonArray(IntStream.range(0, one.elements().size())
                    .mapToObj(index ->
                            both(one.elements().get(index), other.elements().get(index)))
                    .toList());
        }
        if (stored instanceof JsonObject one && meant instanceof JsonObject other) {
            Map<String, JsonValue> merged = new HashMap<>();
            other.fields().forEach(field -> merged.put(field.getKey(), field.getValue()));
            if (one.fields().stream().allMatch(field -> merged.containsKey(field.getKey()))) {
                one.fields()
                        .forEach(field -> merged.computeIfPresent(
                                field.getKey(), (name, value) -> both(field.getValue(), value)));
                JsonObject all = changed(other, merged::getOrDefault);
                return one.fields().size() == merged.size()
                        ? all
                        : new JsonEither(changed(one, merged::getOrDefault), all);
            }
        }
        return stored.equals(meant) ? stored : new JsonEither(stored, meant);
    }

    /** Chooses for each value the form that a class declares: a time is a number for {@code long}, and text for {@code Instant}. */
    public static JsonValue forClass(JsonValue value, Class<?> type) {
        return chosen(value, new ClassShape(type));
    }

    private static JsonValue chosen(JsonValue value, ClassShape shape) {
        if (value instanceof JsonEither either) {
            return chosen(takesStored(either, shape) ? either.stored() : meantFor(either, shape), shape);
        }
        if (value instanceof JsonArray array) {
            return new JsonArray(array.elements().stream()
                    .map(element -> chosen(element, shape.element()))
                    .toList());
        }
        return value instanceof JsonObject object
                ? changed(object, (name, member) -> chosen(member, shape.member(name)))
                : value;
    }

    /** Leaves out a default value that an enum of the class lacks, such as {@code STATE_UNSPECIFIED}. The field stays null. */
    private static JsonValue meantFor(JsonEither either, ClassShape shape) {
        if (either.stored() instanceof JsonObject stored && either.meant() instanceof JsonObject meant) {
            return new JsonObject(meant.fields().stream()
                    .filter(field -> JsonMatching.fieldOf(stored, field.getKey()) != null
                            || !(field.getValue() instanceof JsonString name
                                    && shape.member(field.getKey()).lacksConstant(name.text())))
                    .toList());
        }
        return either.meant();
    }

    private static boolean takesStored(JsonEither either, ClassShape shape) {
        if (shape.isUntyped()) {
            return true;
        }
        if (either.stored() instanceof JsonObject stored) {
            if (either.meant() instanceof JsonObject meant) {
                // The forms differ in the fields with default values, unless this is a Struct of Protobuf.
                return shape.is(Map.class)
                        && stored.fields().stream()
                                .allMatch(field -> JsonMatching.fieldOf(meant, field.getKey()) != null);
            }
            return shape.is(Map.class)
                    || (shape.raw().getClassLoader() != null
                            && !shape.is(Date.class, Enum.class)
                            && !shape.raw().isArray());
        }
        if (either.stored() instanceof JsonArray) {
            return shape.is(Collection.class) || shape.raw().isArray();
        }
        if (either.stored() instanceof JsonString) {
            return shape.is(byte[].class, ByteBuffer.class);
        }
        if (either.meant() instanceof JsonLiteral unsigned) {
            return shape.is(int.class, Integer.class)
                    || (shape.is(long.class, Long.class) && new BigInteger(unsigned.text()).bitLength() >= Long.SIZE);
        }
        return shape.raw().isPrimitive() || shape.is(Number.class, String.class, OptionalLong.class, OptionalInt.class);
    }

    private static JsonObject changed(JsonObject object, BiFunction<String, JsonValue, JsonValue> change) {
        return new JsonObject(object.fields().stream()
                .map(field -> Map.entry(field.getKey(), change.apply(field.getKey(), field.getValue())))
                .toList());
    }
}
