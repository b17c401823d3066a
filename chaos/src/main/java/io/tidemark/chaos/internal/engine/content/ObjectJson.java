package io.tidemark.chaos.internal.engine.content;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import io.tidemark.internal.support.text.RecordText;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a row that a function of the test has returned into JSON. */
public final class ObjectJson {
    private static final int MOST_VALUES = 10_000;
    private static final int MOST_LEVELS = 32;

    private final Set<Object> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());
    private int values;

    private ObjectJson() {}

    /** @throws IllegalArgumentException if it is too large, or has fields that cannot be read */
    public static JsonValue of(@Nullable Object row) {
        return new ObjectJson().convert(row);
    }

    /** Returns the JSON of each field of a row. What has no fields is the column {@code value}. */
    public static Map<String, String> columnsOf(@Nullable Object row) {
        JsonValue json = of(row);
        Map<String, String> columns = new TreeMap<>();
        (json instanceof JsonObject object ? object.fields() : List.of(Map.entry("value", json)))
                .forEach(
                        column -> columns.put(column.getKey(), column.getValue().toString()));
        return columns;
    }

    private JsonValue convert(@Nullable Object value) {
        if (++values > MOST_VALUES || enclosing.size() > MOST_LEVELS) {
            throw new IllegalArgumentException("a row has more than " + MOST_VALUES + " values or " + MOST_LEVELS
                    + " levels; return maps of the fields that matter");
        }
        // The lines of an order often refer back to it.
        if (value == null || !enclosing.add(value)) {
            return new JsonLiteral("null");
        }
        JsonValue json = containerOf(value)
                .or(() -> ProtobufObjects.plain(value).map(this::convert))
                .or(() -> textOf(value).map(ObjectJson::parsed))
                .orElseGet(() -> objectOf(fieldsOf(value)));
        enclosing.remove(value);
        return json;
    }

    private Optional<JsonValue> containerOf(Object value) {
        if (value instanceof Map<?, ?> map) {
            return Optional.of(objectOf(map));
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return Optional.of(new JsonObject(
                    List.of(Map.entry("id", convert(entry.getKey())), Map.entry("value", convert(entry.getValue())))));
        }
        if (value instanceof Optional<?> optional) {
            return Optional.of(convert(optional.orElse(null)));
        }
        if (value instanceof Collection<?> all) {
            Stream<JsonValue> elements = all.stream().map(this::convert);
            return Optional.of(new JsonArray(
                    (all instanceof Set ? elements.sorted(Comparator.comparing(JsonValue::toString)) : elements)
                            .toList()));
        }
        return value.getClass().isArray() && !(value instanceof byte[])
                ? Optional.of(new JsonArray(IntStream.range(0, Array.getLength(value))
                        .mapToObj(index -> convert(Array.get(value, index)))
                        .toList()))
                : Optional.empty();
    }

    private JsonValue objectOf(Map<?, ?> map) {
        Map<String, JsonValue> fields = new TreeMap<>();
        map.forEach((name, value) -> fields.put(RecordText.shown(name), convert(value)));
        return new JsonObject(List.copyOf(fields.entrySet()));
    }

    /** Returns the text of an object that shows all of it: a single value, an id such as that of MongoDB, or a tree of JSON. */
    @SuppressWarnings("JavaUtilDate") // Drivers return them, and the dates of JDBC have no instant.
    private Optional<String> textOf(Object value) {
        if (value instanceof Date date) {
            return Optional.of(Instant.ofEpochMilli(date.getTime()).toString());
        }
        if (isOfJdk(value.getClass())
                || value instanceof Number
                || value instanceof Enum
                || value instanceof CharSequence) {
            return Optional.of(RecordText.shown(value));
        }
        return Optional.of(value)
                .filter(one -> one instanceof Comparable || one instanceof Iterable)
                .map(Object::toString)
                .filter(text -> (enclosing.size() > 1 && text.matches("\\p{XDigit}{16,}"))
                        || !(parsed(text) instanceof JsonString));
    }

    private static JsonValue parsed(String text) {
        boolean mayBeJson =
                text.stripLeading().startsWith("{") || text.stripLeading().startsWith("[");
        return mayBeJson ? JsonReader.readIfJson(text).orElse(new JsonString(text)) : new JsonString(text);
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
    }

    private static Map<String, @Nullable Object> fieldsOf(Object value) {
        Map<String, @Nullable Object> fields = new HashMap<>();
        for (Class<?> type = value.getClass(); type != null && !isOfJdk(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                        && !field.getName().contains("$")) {
                    try {
                        var _ = field.trySetAccessible();
                        fields.putIfAbsent(field.getName(), field.get(value));
                    } catch (IllegalAccessException e) {
                        throw new IllegalArgumentException(
                                "the module of " + type.getName() + " does not open its fields; return maps or JSON",
                                e);
                    }
                }
            }
        }
        return fields;
    }
}
