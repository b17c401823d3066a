package io.tidemark.internal.support.json;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonEither;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import io.tidemark.internal.support.json.ClassShape.Kind;
import io.tidemark.internal.support.json.JacksonObject.Refusal;
import java.nio.ByteBuffer;
import java.time.temporal.Temporal;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Data with a schema has two forms as JSON: the values as they are stored, and what their logical types mean. */
public final class JsonForms {
    /**
     * In the meaning, a map or a {@code Struct} of Protobuf is the only field of an object, and has this name. No message has such a
     * field, so the keys of a map cannot be taken for the fields of the message that stores it.
     */
    public static final String MAP = "";

    /** Decides where a class could take both forms. A class that refuses one choice gets the next. */
    enum Choice {
        USUAL,
        MEANT,
        STORED
    }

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
            Map<String, JsonValue> set = one.byName();
            if (other.byName().keySet().containsAll(set.keySet()) && (!isMap(other) || !set.isEmpty())) {
                JsonObject all = changed(other, (name, value) -> {
                    JsonValue given = set.get(name);
                    return given == null ? unwrapped(value) : both(given, value);
                });
                return set.size() == all.fields().size()
                        ? all
                        : new JsonEither(changed(one, all.byName()::getOrDefault), all);
            }
        }
        JsonValue plain = unwrapped(meant);
        return stored.equals(plain) ? stored : new JsonEither(stored, plain);
    }

    private static boolean isMap(JsonObject meant) {
        return meant.fields().size() == 1 && meant.fields().getFirst().getKey().equals(MAP);
    }

    private static JsonValue unwrapped(JsonValue meant) {
        if (meant instanceof JsonObject object) {
            return changed(
                    isMap(object) && object.fields().getFirst().getValue() instanceof JsonObject map ? map : object,
                    (name, value) -> unwrapped(value));
        }
        return meant instanceof JsonArray array
                ? new JsonArray(
                        array.elements().stream().map(JsonForms::unwrapped).toList())
                : meant;
    }

    /** Chooses for each value the form that a class takes: a time is a number for {@code long}, and text for {@code Instant}. */
    static JsonValue forClass(JsonValue value, ClassShape shape, Choice choice) {
        return chosen(value, shape.forValue(value, null), choice);
    }

    private static JsonValue chosen(JsonValue value, ClassShape shape, Choice choice) {
        if (value instanceof JsonEither either) {
            if (either.stored() instanceof JsonObject set
                    && either.meant() instanceof JsonObject all
                    && all.byName().entrySet().containsAll(set.fields())) {
                return chosen(withDefaults(set, all, shape, choice), shape, choice);
            }
            return takesStored(either, shape, choice) ? either.stored() : either.meant();
        }
        if (value instanceof JsonArray array) {
            return new JsonArray(array.elements().stream()
                    .map(element -> forClass(element, shape.element(), choice))
                    .toList());
        }
        if (value instanceof JsonObject object) {
            return changed(object, (name, member) -> {
                boolean isForAnySetter =
                        shape.kind() == Kind.BEAN && shape.property(name).isEmpty();
                return chosen(
                        member,
                        shape.member(name, member, object),
                        isForAnySetter && choice == Choice.USUAL ? Choice.STORED : choice);
            });
        }
        return value;
    }

    /** Adds the default values of the fields of Protobuf that are not set. */
    private static JsonObject withDefaults(JsonObject set, JsonObject all, ClassShape shape, Choice choice) {
        if (choice == Choice.STORED || shape.kind() == Kind.UNTYPED || shape.kind() == Kind.MAP) {
            return set;
        }
        Map<String, JsonValue> given = set.byName();
        return new JsonObject(all.fields().stream()
                .filter(field -> given.containsKey(field.getKey())
                        || shape.property(field.getKey())
                                .map(property -> !lacksConstant(property.shape().raw(), field.getValue()))
                                .orElse(choice == Choice.MEANT))
                .toList());
    }

    /** An enum of the user seldom has a constant such as {@code STATE_UNSPECIFIED}. */
    private static boolean lacksConstant(Class<?> type, JsonValue value) {
        return type.isEnum()
                && value instanceof JsonString name
                && Stream.of(type.getEnumConstants())
                        .noneMatch(constant -> ((Enum<?>) constant).name().equals(name.text()));
    }

    private static boolean takesStored(JsonEither either, ClassShape shape, Choice choice) {
        JsonValue stored = either.stored();
        // Bytes in Base64 and a negative unsigned number are seldom what a class wants, if it takes their meaning too.
        boolean prefersMeant = stored instanceof JsonString
                || (stored instanceof JsonLiteral && either.meant() instanceof JsonLiteral);
        boolean isChosen = prefersMeant ? choice == Choice.STORED : choice != Choice.MEANT;
        return switch (shape.kind()) {
            case UNTYPED -> true;
            case OPAQUE ->
                stored instanceof JsonString
                        ? isChosen
                        : choice == Choice.STORED || (choice == Choice.USUAL && !readsTime(shape, either.meant()));
            case BEAN ->
                either.meant() instanceof JsonObject map && (!hasPropertyOf(stored, shape) || hasPropertyOf(map, shape))
                        ? choice == Choice.STORED && stored instanceof JsonObject
                        : isChosen;
            case MAP ->
                stored instanceof JsonObject && (choice == Choice.STORED || !(either.meant() instanceof JsonObject));
            case LIST -> stored instanceof JsonArray || (stored instanceof JsonString && shape.raw() == byte[].class);
            case PLAIN -> {
                if (stored instanceof JsonObject || stored instanceof JsonArray) {
                    yield false;
                }
                if (shape.raw() == String.class) {
                    yield isChosen;
                }
                // Jackson would take the milliseconds of a timestamp for seconds, so a time gets the text if it can.
                yield stored instanceof JsonString ? shape.raw() == ByteBuffer.class : !accepts(shape, either.meant());
            }
        };
    }

    private static boolean hasPropertyOf(JsonValue value, ClassShape shape) {
        return value instanceof JsonObject object
                && object.fields().stream()
                        .anyMatch(field -> shape.property(field.getKey()).isPresent());
    }

    /** Returns true if the user's deserializer turns the text of a time into that very time. */
    private static boolean readsTime(ClassShape shape, JsonValue meant) {
        try {
            return Temporal.class.isAssignableFrom(shape.raw())
                    && meant instanceof JsonString time
                    && shape.read(meant)
                            .filter(read -> read.value().toString().equals(time.text()))
                            .isPresent();
        } catch (Refusal e) {
            return false;
        }
    }

    private static boolean accepts(ClassShape shape, JsonValue value) {
        try {
            return shape.read(value).isPresent();
        } catch (Refusal e) {
            return false;
        }
    }

    private static JsonObject changed(JsonObject object, BiFunction<String, JsonValue, JsonValue> change) {
        return new JsonObject(object.fields().stream()
                .map(field -> Map.entry(field.getKey(), change.apply(field.getKey(), field.getValue())))
                .toList());
    }
}
