package io.tidemark.spring.internal;

import io.tidemark.clients.LocalClients.JsonWriter;
import io.tidemark.internal.support.names.Supertypes;
import io.tidemark.state.ReplicaRecord;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the mappers of Jackson in the fields of serializers and of their delegates, and tells which records each may have written. */
final class SerializerMappers {
    static final List<String> MAPPERS =
            List.of("tools.jackson.databind.ObjectMapper", "com.fasterxml.jackson.databind.ObjectMapper");

    /** Ends the search among serializers that refer to each other. */
    private static final int MAX_DEPTH = 4;

    private final List<JsonWriter> writers = new ArrayList<>();
    private final boolean isKey;
    private final @Nullable ClassLoader loader;

    SerializerMappers(boolean isKey, @Nullable ClassLoader loader) {
        this.isKey = isKey;
        this.loader = loader;
    }

    List<JsonWriter> writers() {
        return writers;
    }

    /**
     * Adds the serializer of a factory.
     *
     * @param beans the mappers with which other code may write JSON too, and send it as text through any factory
     */
    void add(FactorySerde serde, FactoryTopics topics, Collection<Object> beans) {
        int first = writers.size();
        add(serde);
        writers.subList(first, writers.size())
                .replaceAll(writer -> new JsonWriter(
                        writer.mapper(),
                        writer.type(),
                        writer.mayHaveWritten()
                                .and((topic, record) -> beans.contains(writer.mapper()) || !topics.isRuledOut(topic)),
                        topics::hasWritten));
    }

    void add(FactorySerde serde) {
        try {
            objectOf(serde).ifPresent(found -> add(found, serde, serde.declared(), (topic, record) -> true, 0));
        } catch (RuntimeException | LinkageError cannotBeInspected) {
            // Its mapper is still a candidate if it is a bean.
        }
    }

    private Optional<Object> objectOf(FactorySerde serde) {
        if (serde.isObject()) {
            return Optional.of(serde.setting());
        }
        Class<?> type = ClassUtils.resolveClassName(serde.className(), loader);
        return fieldsOf(type).anyMatch(field -> isMapper(field.getType()))
                ? Optional.of(BeanUtils.instantiateClass(type))
                : Optional.empty();
    }

    private void add(
            Object found, FactorySerde source, Class<?> declared, BiPredicate<String, ReplicaRecord> gets, int depth) {
        Object owner = ContextClients.originalOf(found).orElse(null);
        if (owner == null || depth > MAX_DEPTH) {
            return;
        }
        if (isMapper(owner.getClass())) {
            writers.add(new JsonWriter(owner, declared, gets, topic -> false));
            return;
        }
        Class<?> handled = ResolvableType.forClass(owner.getClass())
                .as(Serializer.class)
                .getGeneric(0)
                .toClass();
        Class<?> type = declared.isAssignableFrom(handled) ? handled : declared;
        BiPredicate<String, ReplicaRecord> writes = gets.and(hasTypeHeader(owner, source));
        for (Field field : fieldsOf(owner.getClass()).toList()) {
            Object value = ReflectionUtils.getField(field, owner);
            if (value != null && (value instanceof Serializer<?> || isMapper(value.getClass()))) {
                add(value, source, type, writes, depth + 1);
            } else if (value instanceof Map<?, ?> delegates) {
                // Spring's delegating serializers choose by the class of the value, or by a pattern of topics.
                delegates.forEach((key, delegate) -> {
                    if (delegate instanceof Serializer<?>) {
                        add(
                                delegate,
                                source,
                                key instanceof Class<?> own ? own : type,
                                writes.and(hasTopic(key)),
                                depth + 1);
                    }
                });
            }
        }
    }

    private static BiPredicate<String, ReplicaRecord> hasTopic(@Nullable Object key) {
        return (topic, record) ->
                !(key instanceof Pattern topics) || topics.matcher(topic).matches();
    }

    /** Spring's JSON classes name the type in a header, unless that is turned off. A record without it has another writer. */
    private BiPredicate<String, ReplicaRecord> hasTypeHeader(Object owner, FactorySerde source) {
        boolean isTurnedOff = Objects.equals(ByName.field(owner, "addTypeInfo"), false)
                || String.valueOf(source.config().get("spring.json.add.type.headers"))
                        .equalsIgnoreCase("false");
        // A serializer of the user need not pass the headers on, whether it extends or wraps one of Spring.
        if (isTurnedOff
                || !source.className().startsWith("org.springframework.kafka.")
                || !(ByName.fieldAt(owner, "typeMapper", "classIdFieldName") instanceof String name)) {
            return (topic, record) -> true;
        }
        // The name for keys is set only when a producer configures its serializer.
        List<String> names = isKey ? List.of(name, "__Key_TypeId__") : List.of(name);
        return (topic, record) -> record.headers().stream().anyMatch(header -> names.contains(header.name()));
    }

    private static boolean isMapper(Class<?> type) {
        return Supertypes.of(type).map(Class::getName).anyMatch(MAPPERS::contains);
    }

    private static Stream<Field> fieldsOf(Class<?> type) {
        return Supertypes.of(type)
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(Field::trySetAccessible);
    }
}
