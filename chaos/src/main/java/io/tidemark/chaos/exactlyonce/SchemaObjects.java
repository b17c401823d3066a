package io.tidemark.chaos.exactlyonce;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Copies the objects of Avro and Protobuf with other values. It calls the user's version of these libraries by name. */
final class SchemaObjects {
    private static final String AVRO = "org.apache.avro.generic.IndexedRecord";
    private static final String PROTOBUF = "com.google.protobuf.Message";
    private static final String BUILDER = PROTOBUF + "$Builder";

    private SchemaObjects() {}

    static boolean isOne(Object content) {
        return typeOf(content, AVRO).or(() -> typeOf(content, PROTOBUF)).isPresent();
    }

    /** Returns true for a single value that may be an id. */
    static boolean isField(Object content) {
        return content instanceof CharSequence
                || content instanceof Long
                || content instanceof Integer
                || content instanceof UUID;
    }

    /** @param change returns the new text of each field */
    static @Nullable Object copy(@Nullable Object content, List<String> path, Function<ExampleField, String> change) {
        if (content == null) {
            return null;
        }
        if (isField(content)) {
            String text = change.apply(new ExampleField(path, content.toString()));
            return text.equals(content.toString()) ? content : like(content, text);
        }
        if (content instanceof List<?> list) {
            List<@Nullable Object> copies = new ArrayList<>();
            list.forEach(element -> copies.add(copy(element, ExampleField.below(path, ExampleField.ELEMENT), change)));
            return copies;
        }
        if (content instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> copies = new LinkedHashMap<>();
            map.forEach((name, value) ->
                    copies.put(name, copy(value, ExampleField.below(path, String.valueOf(name)), change)));
            return copies;
        }
        try {
            if (typeOf(content, AVRO).isPresent()) {
                return copyOfAvro(content, path, change);
            }
            return typeOf(content, PROTOBUF).isPresent() ? copyOfProtobuf(content, path, change) : content;
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "Cannot copy the " + content.getClass().getName()
                            + " of the example. Make each input with inputRecord(n -> ...)",
                    e);
        }
    }

    private static Object like(Object original, String text) {
        if (original instanceof Long) {
            return Long.valueOf(text);
        }
        if (original instanceof Integer) {
            return Integer.valueOf(text);
        }
        return original instanceof UUID ? UUID.fromString(text) : text;
    }

    private static Object copyOfAvro(Object record, List<String> path, Function<ExampleField, String> change)
            throws ReflectiveOperationException {
        Class<?> type = typeOf(record, AVRO).orElseThrow();
        Method schemaOf = type.getMethod("getSchema");
        Object schema = schemaOf.invoke(record);
        Object copy = typeOf(record, "org.apache.avro.specific.SpecificRecord").isPresent()
                ? record.getClass().getConstructor().newInstance()
                : record.getClass().getConstructor(schemaOf.getReturnType()).newInstance(schema);
        List<?> fields =
                (List<?>) schemaOf.getReturnType().getMethod("getFields").invoke(schema);
        for (int index = 0; index < fields.size(); index++) {
            Object field = fields.get(index);
            String name = (String) field.getClass().getMethod("name").invoke(field);
            Object value = type.getMethod("get", int.class).invoke(record, index);
            type.getMethod("put", int.class, Object.class)
                    .invoke(copy, index, copy(value, ExampleField.below(path, name), change));
        }
        return copy;
    }

    private static Object copyOfProtobuf(Object message, List<String> path, Function<ExampleField, String> change)
            throws ReflectiveOperationException {
        Class<?> type = typeOf(message, PROTOBUF).orElseThrow();
        Object builder = type.getMethod("toBuilder").invoke(message);
        Class<?> ofBuilder = typeOf(builder, BUILDER).orElseThrow();
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) type.getMethod("getAllFields").invoke(message)).entrySet()) {
            Object field = entry.getKey();
            String name = (String) field.getClass().getMethod("getName").invoke(field);
            ofBuilder
                    .getMethod("setField", field.getClass(), Object.class)
                    .invoke(builder, field, copy(entry.getValue(), ExampleField.below(path, name), change));
        }
        return ofBuilder.getMethod("build").invoke(builder);
    }

    private static Optional<Class<?>> typeOf(Object content, String name) {
        try {
            Class<?> type = Class.forName(name, false, content.getClass().getClassLoader());
            return type.isInstance(content) ? Optional.of(type) : Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }
}
