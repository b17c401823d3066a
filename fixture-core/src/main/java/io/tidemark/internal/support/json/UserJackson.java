package io.tidemark.internal.support.json;

import io.tidemark.broker.text.JsonReader;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps JSON to a class with the Jackson that is on the user's class path. Every mapper reads with these settings:
 *
 * <ul>
 *   <li>Fields that the class lacks are ignored, so a test may declare only those that it checks.
 *   <li>A fraction is not cut off to fit an integer, and no text may follow the value.
 *   <li>A time keeps its offset, so that it equals the one that was written.
 * </ul>
 */
public final class UserJackson {
    static final String JACKSON_2 = "com.fasterxml.jackson.";
    static final String JACKSON_3 = "tools.jackson.";
    private static final String MAPPER = "databind.json.JsonMapper";
    private static final String ANY_MAPPER = "databind.ObjectMapper";

    /** Modules that only add types. Others change existing ones: that for Scala, which Kafka's server brings, changes maps. */
    private static final List<String> MODULES = List.of("datatype.", "module.kotlin.", "module.paramnames.");

    /** The features of deserialization that are turned off. */
    private static final List<String> OFF =
            List.of("FAIL_ON_UNKNOWN_PROPERTIES", "FAIL_ON_NULL_FOR_PRIMITIVES", "ACCEPT_FLOAT_AS_INT");

    private static final String ADJUSTS_DATES = "ADJUST_DATES_TO_CONTEXT_TIME_ZONE";

    private static final String IN_NANOS = "_DATE_TIMESTAMPS_AS_NANOSECONDS";

    private static final Pattern START_OF_WORD = Pattern.compile("^[A-Z]|[_.-]([a-z])");

    private enum Origin {
        /** This class has created the mapper. */
        DEFAULT,
        APPLICATION,
        /** A mapper of an application that is known to have written the JSON. */
        WRITER
    }

    private final Origin origin;
    private final Object reader;
    private final Object writer;
    private final JacksonObject parsers;
    private final JacksonObject context;
    private final boolean isJackson3;
    private final Map<Class<?>, Object> readersOfSingleValues = new HashMap<>();
    private final Method readValue;
    private final Method writeValue;

    private UserJackson(Class<?> type, Object mapper, String jackson, Origin origin)
            throws ReflectiveOperationException {
        this.origin = origin;
        ClassLoader loader = loaderOf(type);
        Class<?> mappers = loader.loadClass(jackson + ANY_MAPPER);
        Class<?> readers = loader.loadClass(jackson + "databind.ObjectReader");
        Class<?> feature = loader.loadClass(jackson + "databind.DeserializationFeature");
        Method without = readers.getMethod("without", feature);
        Object configured = readers.getMethod("with", feature)
                .invoke(
                        mappers.getMethod("readerFor", Class.class).invoke(mapper, type),
                        feature.getField("FAIL_ON_TRAILING_TOKENS").get(null));
        for (String name : OFF) {
            configured = without.invoke(configured, feature.getField(name).get(null));
        }
        this.isJackson3 = jackson.equals(JACKSON_3);
        if (isJackson3) {
            feature = loader.loadClass(jackson + "databind.cfg.DateTimeFeature");
            without = readers.getMethod("without", loader.loadClass(jackson + "databind.cfg.DatatypeFeature"));
        }
        this.writer = mappers.getMethod("writer").invoke(mapper);
        if (origin == Origin.WRITER
                && writesMillis(
                        writer, isJackson3 ? feature : loader.loadClass(jackson + "databind.SerializationFeature"))) {
            configured = without.invoke(
                    configured, feature.getField("READ" + IN_NANOS).get(null));
        }
        this.reader = without.invoke(configured, feature.getField(ADJUSTS_DATES).get(null));
        this.readValue = readers.getMethod("readValue", String.class);
        this.writeValue =
                loader.loadClass(jackson + "databind.ObjectWriter").getMethod("writeValueAsString", Object.class);
        JacksonObject reading = new JacksonObject(reader);
        this.parsers = isJackson3 ? reading : reading.call("getFactory");
        JacksonObject parser = parsers.call("createParser", "");
        this.context = isJackson3
                ? parser.call("objectReadContext")
                : new JacksonObject(mapper)
                        .call("getDeserializationContext")
                        .call("createInstance", reading.call("getConfig"), parser, null);
    }

    /** A mapper that only writes often lacks the setting for reading, and would take its own milliseconds for seconds. */
    private static boolean writesMillis(Object writer, Class<?> features) throws ReflectiveOperationException {
        return !new JacksonObject(writer)
                .call("getConfig")
                .test("isEnabled", features.getField("WRITE" + IN_NANOS).get(null));
    }

    private static ClassLoader loaderOf(Class<?> type) {
        return Objects.requireNonNullElse(type.getClassLoader(), UserJackson.class.getClassLoader());
    }

    /** Returns the major versions that are there and understand the annotations of a class, the preferred one first. */
    private static List<String> versionsFor(Class<?> type) {
        List<String> present = Stream.of(JACKSON_3, JACKSON_2)
                .filter(jackson -> isPresent(jackson + MAPPER, loaderOf(type)))
                .toList();
        return present.size() < 2
                ? present
                : Stream.of(JACKSON_2, JACKSON_3)
                        .filter(jackson -> needs(jackson, type, new HashSet<>()))
                        .findFirst()
                        .map(List::of)
                        .orElse(present);
    }

    /**
     * Returns those of an application's mappers that can read a class.
     *
     * @param areWriters true if they are known to have written the JSON
     */
    static List<UserJackson> ofApplication(Class<?> type, List<Object> mappers, boolean areWriters) {
        List<UserJackson> found = new ArrayList<>();
        for (Object mapper : mappers) {
            for (String jackson : versionsFor(type)) {
                try {
                    if (loaderOf(type).loadClass(jackson + ANY_MAPPER).isInstance(mapper)) {
                        found.add(new UserJackson(
                                type, mapper, jackson, areWriters ? Origin.WRITER : Origin.APPLICATION));
                    }
                } catch (ReflectiveOperationException | RuntimeException e) {
                    // It refuses the class. The application cannot have written the class with it.
                }
            }
        }
        return found;
    }

    /** Returns Jackson 2 if {@link #readerOf} prefers Jackson 3, although both could have written the class. */
    static Optional<UserJackson> secondReaderOf(Class<?> type) {
        try {
            return versionsFor(type).stream().skip(1).findFirst().map(jackson -> create(type, jackson));
        } catch (IllegalStateException | ServiceConfigurationError hasJarsThatDoNotFit) {
            return Optional.empty();
        }
    }

    /**
     * Chooses Jackson 3 if it is there, unless the class needs Jackson 2.
     *
     * @throws IllegalStateException if there is no Jackson; the message says what to do
     */
    public static UserJackson readerOf(Class<?> type) {
        List<String> versions = versionsFor(type);
        if (versions.isEmpty()) {
            throw new IllegalStateException(
                    "Cannot read JSON as [" + type.getName() + "], because Jackson 2.10 or newer"
                            + " is not on the class path. Add the test dependency tools.jackson.core:jackson-databind or"
                            + " com.fasterxml.jackson.core:jackson-databind. Without Jackson, compare the JSON with jsonValues(),"
                            + " or pass your own deserializer: records(RecordDeserializer.of(key, value))");
        }
        return create(type, versions.getFirst());
    }

    private static UserJackson create(Class<?> type, String jackson) {
        try {
            return new UserJackson(type, mapper(jackson, loaderOf(type)), jackson, Origin.DEFAULT);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalStateException(
                    "Cannot create a " + jackson + MAPPER + " to read [" + type.getName() + "]: "
                            + Objects.requireNonNullElse(e.getCause(), e)
                            + ". Check that all jars of Jackson have the same version",
                    e);
        }
    }

    /** @throws Exception what Jackson throws if the JSON does not fit the class */
    public Object read(String json) throws Exception {
        return call(readValue, reader, json);
    }

    /** @throws Exception what Jackson throws if it cannot write the object */
    public String write(Object value) throws Exception {
        return (String) call(writeValue, writer, value);
    }

    /** Returns a {@code DeserializationContext}, which finds the deserializers. */
    JacksonObject context() {
        return context;
    }

    /** Returns the {@code JavaType} of a member, given the {@code TypeBindings} of its class. */
    JacksonObject resolve(Type declared, JacksonObject bindings) {
        return context.call("getTypeFactory")
                .call(isJackson3 ? "resolveMemberType" : "constructType", declared, bindings);
    }

    Optional<JacksonObject> typeDeserializerOf(JacksonObject type) {
        return (isJackson3 ? context : context.call("getConfig")).find("findTypeDeserializer", type);
    }

    /** Returns true if the naming strategy of the mapper makes this name from a name of Java, such as {@code order_id}. */
    boolean renamesTo(String name) {
        String inJava = START_OF_WORD
                .matcher(name)
                .replaceAll(start -> start.group(1) == null
                        ? start.group().toLowerCase(Locale.ROOT)
                        : start.group(1).toUpperCase(Locale.ROOT));
        JacksonObject config = context.call("getConfig");
        try {
            return !inJava.equals(name)
                    && config.find("getPropertyNamingStrategy")
                            .flatMap(naming -> naming.find("nameForField", config, null, inJava))
                            .filter(renamed -> renamed.value().equals(name))
                            .isPresent();
        } catch (JacksonObject.Refusal needsARealField) {
            return false;
        }
    }

    /** Returns true if the mapper has no settings and no modules of an application. */
    boolean isDefault() {
        return origin == Origin.DEFAULT;
    }

    boolean unwrapsRoot() {
        return context.call("getConfig").test("useRootWrapping");
    }

    /** Reads one number or text with a deserializer of this mapper. Returns empty for null. */
    Optional<JacksonObject> readWith(JacksonObject deserializer, String json) {
        JacksonObject parser = parsers.call("createParser", json);
        try {
            parser.call("nextToken");
            return deserializer.find("deserialize", parser, context);
        } finally {
            parser.find("close");
        }
    }

    /** @param isWrittenBack true if the mapper writes the value as the JSON from which it has read it */
    record RoundTrip(@Nullable Object value, boolean isWrittenBack) {}

    /** Reads JSON as an enum or a type of the JDK, and writes it again. Returns empty if the mapper refuses it. */
    Optional<RoundTrip> roundTrip(Class<?> type, String json) {
        try {
            Object ofType = readersOfSingleValues.computeIfAbsent(
                    type,
                    first -> new JacksonObject(reader).call("forType", type).value());
            Object value = call(readValue, ofType, json);
            String written = write(value);
            return Optional.of(new RoundTrip(
                    value,
                    written.equals(json) || JsonReader.read(written).toString().equals(json)));
        } catch (Exception e) {
            return Optional.empty();
        }
    }

    private static Object call(Method method, Object target, Object argument) throws Exception {
        try {
            return method.invoke(target, argument);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    private static Object mapper(String jackson, ClassLoader loader) throws ReflectiveOperationException {
        boolean isJackson3 = jackson.equals(JACKSON_3);
        Object builder = loader.loadClass(jackson + MAPPER).getMethod("builder").invoke(null);
        Class<?> module = loader.loadClass(jackson + (isJackson3 ? "databind.JacksonModule" : "databind.Module"));
        for (ServiceLoader.Provider<?> provider :
                ServiceLoader.load(module, loader).stream().toList()) {
            if (MODULES.stream().anyMatch(kind -> provider.type().getName().startsWith(jackson + kind))) {
                builder.getClass().getMethod("addModule", module).invoke(builder, provider.get());
            }
        }
        if (!isJackson3) {
            // A deserializer of the user may read with the codec of its parser, which is the mapper and not its reader.
            Class<?> reading = loader.loadClass(jackson + "databind.DeserializationFeature");
            for (String name : OFF) {
                turnOff(builder, reading, name);
            }
            turnOff(builder, reading, ADJUSTS_DATES);
            // Jackson 3 does this by default. A number would lose the offset of a time.
            turnOff(builder, loader.loadClass(jackson + "databind.SerializationFeature"), "WRITE_DATES_AS_TIMESTAMPS");
        }
        return builder.getClass().getMethod("build").invoke(builder);
    }

    private static void turnOff(Object builder, Class<?> features, String name) throws ReflectiveOperationException {
        builder.getClass()
                .getMethod("configure", features, boolean.class)
                .invoke(builder, features.getField(name).get(null), false);
    }

    /**
     * Returns true if a type, or the type of one of its fields, uses the databind of one version, for example with
     * {@code @JsonNaming}. The other would ignore such an annotation without an error.
     */
    private static boolean needs(String jackson, Type type, Set<Type> seen) {
        if (type instanceof ParameterizedType generic) {
            return needs(jackson, generic.getRawType(), seen)
                    || Stream.of(generic.getActualTypeArguments()).anyMatch(argument -> needs(jackson, argument, seen));
        }
        if (!(type instanceof Class<?> named) || named.getClassLoader() == null || !seen.add(named)) {
            return false;
        }
        List<AnnotatedElement> places = new ArrayList<>(List.of(named));
        List<Type> parts = new ArrayList<>(List.of(named.getGenericInterfaces()));
        parts.add(named.isArray() ? named.getComponentType() : named.getGenericSuperclass());
        for (Field field : named.getDeclaredFields()) {
            places.add(field);
            parts.add(field.getGenericType());
        }
        Stream.<Executable>concat(Stream.of(named.getDeclaredMethods()), Stream.of(named.getDeclaredConstructors()))
                .forEach(code -> {
                    places.add(code);
                    places.addAll(List.of(code.getParameters()));
                });
        return Stream.concat(
                                Stream.of(named),
                                places.stream()
                                        .flatMap(place -> Stream.of(place.getAnnotations()))
                                        .map(Annotation::annotationType))
                        .anyMatch(used -> used.getName().startsWith(jackson + "databind."))
                || parts.stream().anyMatch(part -> needs(jackson, part, seen));
    }

    private static boolean isPresent(String className, ClassLoader loader) {
        try {
            loader.loadClass(className);
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
