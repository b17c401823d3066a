package io.tidemark.chaos.internal.engine.content;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the objects of the user's Protobuf through its public API, since their Java fields hold caches and lazily decoded text. */
final class ProtobufObjects {
    private static final String PACKAGE = "com.google.protobuf.";

    private ProtobufObjects() {}

    /** Returns a map for a message, and a value of the JDK for a timestamp, a constant or bytes. Nothing for any other object. */
    static Optional<Object> plain(Object value) {
        try {
            for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
                switch (type.getName()) {
                    case PACKAGE + "AbstractMessage" -> {
                        return Optional.of(contentOf(value, type));
                    }
                    case PACKAGE + "ByteString" -> {
                        return Optional.of(type.getMethod("toByteArray").invoke(value));
                    }
                    case PACKAGE + "Descriptors$EnumValueDescriptor" -> {
                        return Optional.of(call(value, "getName"));
                    }
                    default -> {}
                }
            }
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "cannot read a " + value.getClass().getName() + "; return its JSON", e);
        }
    }

    /** A number or a text that is not set has its default, so that a zero does not look like a missing field. */
    private static Object contentOf(Object message, Class<?> api) throws ReflectiveOperationException {
        Object descriptor = api.getMethod("getDescriptorForType").invoke(message);
        Map<?, ?> set = (Map<?, ?>) api.getMethod("getAllFields").invoke(message);
        Map<Object, Object> fields = new HashMap<>();
        for (Object field : (List<?>) call(descriptor, "getFields")) {
            if (set.containsKey(field) || !call(field, "getJavaType").toString().equals("MESSAGE")) {
                fields.put(
                        call(field, "getName"),
                        api.getMethod("getField", field.getClass()).invoke(message, field));
            }
        }
        return call(descriptor, "getFullName").equals("google.protobuf.Timestamp")
                ? Instant.ofEpochSecond(
                        (Long) fields.getOrDefault("seconds", 0L), (Integer) fields.getOrDefault("nanos", 0))
                : fields;
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
