package io.tidemark.json;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;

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
    private static final String JACKSON_2 = "com.fasterxml.jackson.";
    private static final String JACKSON_3 = "tools.jackson.";
    private static final String MAPPER = "databind.json.JsonMapper";
    private static final String ANY_MAPPER = "databind.ObjectMapper";

    /** Modules that only add types. Others change existing ones: that for Scala, which Kafka's server brings, changes maps. */
    private static final List<String> MODULES = List.of("datatype.", "module.kotlin.", "module.paramnames.");

    private final Object mapper;
    private final Object reader;
    private final Method readValue;
    private final Method writeValue;

    private UserJackson(Class<?> type, Object mapper, String jackson) throws ReflectiveOperationException {
        ClassLoader loader = loaderOf(type);
        Class<?> mappers = loader.loadClass(jackson + ANY_MAPPER);
        Class<?> readers = loader.loadClass(jackson + "databind.ObjectReader");
        Class<?> feature = loader.loadClass(jackson + "databind.DeserializationFeature");
        Method without = readers.getMethod("without", feature);
        Object configured = readers.getMethod("with", feature)
                .invoke(
                        mappers.getMethod("readerFor", Class.class).invoke(mapper, type),
                        feature.getField("FAIL_ON_TRAILING_TOKENS").get(null));
        for (String name :
                List.of("FAIL_ON_UNKNOWN_PROPERTIES", "FAIL_ON_NULL_FOR_PRIMITIVES", "ACCEPT_FLOAT_AS_INT")) {
            configured = without.invoke(configured, feature.getField(name).get(null));
        }
        if (jackson.equals(JACKSON_3)) {
            feature = loader.loadClass(jackson + "databind.cfg.DateTimeFeature");
            without = readers.getMethod("without", loader.loadClass(jackson + "databind.cfg.DatatypeFeature"));
        }
        this.mapper = mapper;
        this.reader = without.invoke(
                configured,
                feature.getField("ADJUST_DATES_TO_CONTEXT_TIME_ZONE").get(null));
        this.readValue = readers.getMethod("readValue", String.class);
        this.writeValue = mappers.getMethod("writeValueAsString", Object.class);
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

    /** Returns those of an application's mappers that can read a class. */
    static List<UserJackson> ofApplication(Class<?> type, List<Object> mappers) {
        List<UserJackson> found = new ArrayList<>();
        for (Object mapper : mappers) {
            for (String jackson : versionsFor(type)) {
                try {
                    if (loaderOf(type).loadClass(jackson + ANY_MAPPER).isInstance(mapper)) {
                        found.add(new UserJackson(type, mapper, jackson));
                    }
                } catch (ReflectiveOperationException | RuntimeException e) {
                    // It is a mock, or refuses the class. The application cannot have written the class with it.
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
        return create(type, versions.get(0));
    }

    private static UserJackson create(Class<?> type, String jackson) {
        try {
            return new UserJackson(type, mapper(jackson, loaderOf(type)), jackson);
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
        return (String) call(writeValue, mapper, value);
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
            // Jackson 3 does this by default. A number would lose the offset of a time.
            Class<?> feature = loader.loadClass(jackson + "databind.SerializationFeature");
            builder.getClass()
                    .getMethod("configure", feature, boolean.class)
                    .invoke(
                            builder,
                            feature.getField("WRITE_DATES_AS_TIMESTAMPS").get(null),
                            false);
        }
        return builder.getClass().getMethod("build").invoke(builder);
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
