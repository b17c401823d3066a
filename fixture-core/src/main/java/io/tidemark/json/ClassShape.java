package io.tidemark.json;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fields and elements that a class of the user declares. A type that is not known is {@code Void}. */
record ClassShape(Type type) {
    private static final ClassShape UNKNOWN = new ClassShape(Void.class);

    /** Returns what the spellings of a name have in common, such as {@code orderId} and {@code order_id}. */
    static String stemOf(String name) {
        return name.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
    }

    Class<?> raw() {
        return (type instanceof ParameterizedType generic ? generic.getRawType() : type) instanceof Class<?> named
                ? named
                : Void.class;
    }

    boolean is(Class<?>... anyOf) {
        return Stream.of(anyOf).anyMatch(other -> other.isAssignableFrom(raw()));
    }

    boolean lacksConstant(String name) {
        return raw().isEnum()
                && Stream.of(raw().getEnumConstants())
                        .noneMatch(constant -> ((Enum<?>) constant).name().equals(name));
    }

    /** Returns true if it takes any JSON. */
    boolean isUntyped() {
        return raw() == Object.class || raw().getName().contains(".jackson.databind.");
    }

    /** Returns the type of the elements of an array or a collection, or of the values of a map. */
    ClassShape element() {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return arguments.length == 0 ? UNKNOWN : new ClassShape(arguments[arguments.length - 1]);
        }
        return new ClassShape(raw().isArray() ? raw().getComponentType() : Object.class);
    }

    ClassShape member(String name) {
        if (isUntyped() || is(Map.class)) {
            return element();
        }
        ClassShape found =
                field(name).map(field -> new ClassShape(field.getGenericType())).orElse(UNKNOWN);
        return found.is(Optional.class) ? found.element() : found;
    }

    /** Returns true if it has such a field, which Jackson writes only if it has a value. */
    boolean hidesIfEmpty(String name) {
        return field(name)
                .filter(field -> Stream.concat(Stream.of(field.getAnnotations()), Stream.of(raw().getAnnotations()))
                                .map(annotation -> annotation.annotationType().getSimpleName())
                                .filter(Set.of("JsonInclude", "JsonIgnore", "JsonProperty")::contains)
                                .collect(Collectors.toSet())
                                .equals(Set.of("JsonInclude"))
                        && !field.getName().equals(name))
                .isPresent();
    }

    private Optional<Field> field(String name) {
        String stem = stemOf(name);
        return Stream.<Class<?>>iterate(
                        raw(), owner -> owner != null && owner.getClassLoader() != null, Class::getSuperclass)
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers())
                        && stemOf(nameOf(field)).equals(stem))
                .findFirst();
    }

    private static String nameOf(Field field) {
        for (Annotation annotation : field.getAnnotations()) {
            if (annotation.annotationType().getSimpleName().equals("JsonProperty")) {
                try {
                    if (annotation.annotationType().getMethod("value").invoke(annotation) instanceof String given
                            && !given.isEmpty()) {
                        return given;
                    }
                } catch (ReflectiveOperationException isNotJacksons) {
                    return field.getName();
                }
            }
        }
        return field.getName();
    }
}
