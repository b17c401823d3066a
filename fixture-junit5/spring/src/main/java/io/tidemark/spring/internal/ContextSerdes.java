package io.tidemark.spring.internal;

import io.tidemark.clients.ApplicationSerdes;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Chooses the serializer or deserializer of an injected client among those of the application's client factories.
 *
 * <p>A test often writes what the application only reads, and reads what it only writes. So each deserializer also stands for the
 * serializer with the matching name, and the other way round.
 */
record ContextSerdes(ConfigurableApplicationContext context) implements ApplicationSerdes {
    private static final String OF_SPRING = "org.springframework.kafka.support.serializer.";

    /** The beginnings of the names of Spring's classes for Jackson 2 and 3, with the fields of their mappers. */
    private static final Map<String, String> MAPPERS =
            Map.of(OF_SPRING + "Json", "objectMapper", OF_SPRING + "JacksonJson", "jsonMapper");

    /** How clearly the application uses a serializer for the wanted type, the clearest first. */
    private enum Fit {
        DECLARED_FOR_IT,
        FOR_ANY_TYPE,
        DECLARED_FOR_ANOTHER
    }

    /** @param serdeClass the class of the source, or that of its counterpart */
    private record Candidate(FactorySerde source, Class<?> serdeClass, Fit fit) {
        boolean isCounterpart() {
            return !serdeClass.getName().equals(source.className());
        }

        boolean isInUse() {
            return source.isObject() && !isCounterpart();
        }
    }

    @Override
    @SuppressWarnings("unchecked") // It was chosen for the type.
    public Serializer<?> serializer(Type type, boolean isKey) {
        Candidate chosen = choose(Serializer.class, type, isKey);
        if (chosen.isInUse()) {
            return new OpenSerializer((Serializer<Object>) chosen.source().setting());
        }
        Serializer<?> created = (Serializer<?>) create(chosen);
        created.configure(chosen.source().config(), isKey);
        return created;
    }

    @Override
    public Deserializer<?> deserializer(Type type, boolean isKey) {
        Candidate chosen = choose(Deserializer.class, type, isKey);
        Class<?> raw = ResolvableType.forType(type).toClass();
        Deserializer<?> found =
                (Deserializer<?>) (chosen.isInUse() ? chosen.source().setting() : create(chosen));
        Object mapper = mapperOf(found);
        boolean saysAll = !(type instanceof Class<?>)
                || raw.isArray()
                || (raw != Object.class && !Modifier.isAbstract(raw.getModifiers()));
        if (mapper != null && saysAll) {
            // The application's default type and trusted packages are those of its input, not of its output.
            Method constructType = ClassUtils.getMethod(mapper.getClass(), "constructType", Type.class);
            Object javaType = Objects.requireNonNull(ReflectionUtils.invokeMethod(constructType, mapper, type));
            return (Deserializer<?>) construct(found.getClass(), javaType, mapper, false);
        }
        if (!chosen.isInUse()) {
            Map<String, Object> config = new HashMap<>(chosen.source().config());
            config.put("spring.json.trusted.packages", "*");
            found.configure(config, isKey);
        }
        return new CheckedDeserializer(found, raw, !chosen.isInUse());
    }

    private Candidate choose(Class<?> role, Type type, boolean isKey) {
        Class<?> raw = ResolvableType.forType(type).toClass();
        List<FactorySerde> sources = new ArrayList<>(FactorySerde.ofProducers(context, isKey));
        sources.addAll(FactorySerde.ofConsumers(context, isKey));
        List<Candidate> candidates = sources.stream()
                .map(source -> candidate(source, role, raw))
                .filter(Objects::nonNull)
                // An object may have a mapper that a class of the same name lacks.
                .sorted(Comparator.comparing(Candidate::fit)
                        .thenComparing(one -> !one.source().isObject())
                        .thenComparing(Candidate::isCounterpart))
                .toList();
        String wanted = (role == Serializer.class ? "serializer" : "deserializer") + " for this type of "
                + (isKey ? "key" : "value");
        if (candidates.isEmpty()) {
            throw new IllegalArgumentException("The application has no " + wanted
                    + " either; its beans of the types ProducerFactory and ConsumerFactory use "
                    + sources.stream().map(FactorySerde::className).distinct().toList());
        }
        List<String> best = candidates.stream()
                .filter(one -> one.fit() == candidates.getFirst().fit())
                .map(one -> one.serdeClass().getName())
                .distinct()
                .toList();
        if (best.size() > 1) {
            throw new IllegalArgumentException("The application has more than one " + wanted + ": " + best);
        }
        return candidates.getFirst();
    }

    private @Nullable Candidate candidate(FactorySerde source, Class<?> role, Class<?> type) {
        Class<?> serdeClass = classOf(source, role);
        if (serdeClass == null || serdeClass.getName().equals(OF_SPRING + "ErrorHandlingDeserializer")) {
            return null;
        }
        Class<?> handled =
                ResolvableType.forClass(role, serdeClass).getGeneric(0).toClass();
        if (!handled.isAssignableFrom(type)) {
            return role == Deserializer.class && type.isAssignableFrom(handled)
                    ? new Candidate(source, serdeClass, Fit.DECLARED_FOR_ANOTHER)
                    : null;
        }
        Class<?> declared = handled == Object.class ? source.declared() : handled;
        if (declared == Object.class) {
            return new Candidate(source, serdeClass, Fit.FOR_ANY_TYPE);
        }
        return new Candidate(
                source, serdeClass, declared.isAssignableFrom(type) ? Fit.DECLARED_FOR_IT : Fit.DECLARED_FOR_ANOTHER);
    }

    /** Returns the class of a source or of its counterpart, whichever has the role; null if there is none. */
    private @Nullable Class<?> classOf(FactorySerde source, Class<?> role) {
        if (role.isInstance(source.setting())) {
            return source.setting().getClass();
        }
        String name = role == Serializer.class
                ? source.className().replace("Deserializer", "Serializer")
                : source.className().replace("Serializer", "Deserializer");
        if (!ClassUtils.isPresent(name, context.getClassLoader())) {
            return null;
        }
        Class<?> named = ClassUtils.resolveClassName(name, context.getClassLoader());
        boolean canBeCreated = Stream.of(named.getDeclaredConstructors()).anyMatch(one -> one.getParameterCount() == 0);
        return role.isAssignableFrom(named) && canBeCreated ? named : null;
    }

    private static Object create(Candidate chosen) {
        Object mapper = mapperOf(chosen.source().setting());
        return mapper == null ? construct(chosen.serdeClass()) : construct(chosen.serdeClass(), mapper);
    }

    /** Returns the Jackson mapper of one of Spring's JSON serializers or deserializers; null for any other object. */
    private static @Nullable Object mapperOf(Object serde) {
        return mapperOf(serde, serde.getClass());
    }

    /** Returns the same for an object of a subclass, if the given class is Spring's. */
    static @Nullable Object mapperOf(Object serde, Class<?> type) {
        String field = MAPPERS.get(stemOf(type));
        return field == null ? null : ByName.field(serde, field);
    }

    static boolean hasMapper(Class<?> type) {
        return MAPPERS.containsKey(stemOf(type));
    }

    private static String stemOf(Class<?> type) {
        return type.getName().replaceFirst("(Des|S)erializer$", "");
    }

    private static Object construct(Class<?> type, Object... arguments) {
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            Class<?>[] parameters = constructor.getParameterTypes();
            boolean fits = parameters.length == arguments.length;
            for (int index = 0; fits && index < parameters.length; index++) {
                fits = ClassUtils.isAssignableValue(parameters[index], arguments[index]);
            }
            if (fits) {
                return BeanUtils.instantiateClass(constructor, arguments);
            }
        }
        throw new IllegalArgumentException("The application's " + type.getName() + " has no constructor for "
                + Stream.of(arguments).map(one -> one.getClass().getName()).toList());
    }

    /** Leaves a serializer open that the application still uses. */
    private record OpenSerializer(Serializer<Object> inUse) implements Serializer<Object> {
        @Override
        public byte[] serialize(String topic, Object data) {
            return inUse.serialize(topic, data);
        }

        @Override
        public byte[] serialize(String topic, Headers headers, Object data) {
            return inUse.serialize(topic, headers, data);
        }
    }

    /** Reports an object of another type where it is read, and not at a cast somewhere in the test. */
    private record CheckedDeserializer(Deserializer<?> found, Class<?> type, boolean isOwn)
            implements Deserializer<Object> {
        @Override
        public @Nullable Object deserialize(String topic, byte[] data) {
            return checked(found.deserialize(topic, data));
        }

        @Override
        public @Nullable Object deserialize(String topic, Headers headers, byte[] data) {
            return checked(found.deserialize(topic, headers, data));
        }

        private @Nullable Object checked(@Nullable Object read) {
            if (read != null && !type.isInstance(read)) {
                throw new SerializationException("The application's "
                        + found.getClass().getName() + " has returned a "
                        + read.getClass().getName() + ", but the injected consumer is declared for " + type.getName()
                        + ". Change its type, or name another deserializer with @ClientConfig");
            }
            return read;
        }

        @Override
        public void close() {
            if (isOwn) {
                found.close();
            }
        }
    }
}
