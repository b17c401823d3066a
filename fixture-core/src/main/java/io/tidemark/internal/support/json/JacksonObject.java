package io.tidemark.internal.support.json;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An object of the user's Jackson, whose public methods are called by name. Versions 2 and 3 have them in different packages.
 * Not thread-safe.
 *
 * @param methods those that were found, by class, name and classes of the arguments. The results of calls share them, because the
 *     search for a method takes much longer than its call.
 */
record JacksonObject(Object value, Map<List<Object>, Optional<Method>> methods) {
    JacksonObject(Object value) {
        this(value, new HashMap<>());
    }

    /** What a method of Jackson has thrown. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Refusal(@Nullable Throwable cause) {
            super(cause);
        }
    }

    static boolean isOfJackson(Class<?> type) {
        return type.getName().startsWith(UserJackson.JACKSON_2)
                || type.getName().startsWith(UserJackson.JACKSON_3);
    }

    boolean is(String simpleName) {
        return classes().anyMatch(type -> isOfJackson(type) && type.getName().endsWith("." + simpleName));
    }

    /** Returns true if this version of Jackson has such a method without parameters. */
    boolean has(String name) {
        return method(name).isPresent();
    }

    /** Returns true if a subclass of the user replaces a method. */
    boolean overrides(String name) {
        return Stream.of(value.getClass().getMethods())
                .anyMatch(method -> method.getName().equals(name) && !isOfJackson(method.getDeclaringClass()));
    }

    boolean test(String name, Object... arguments) {
        return (Boolean) call(name, arguments).value;
    }

    String text(String name) {
        return find(name).map(found -> found.value.toString()).orElse("");
    }

    List<JacksonObject> list(String name, Object... arguments) {
        Object found = call(name, arguments).value;
        List<JacksonObject> all = new ArrayList<>();
        (found instanceof Iterable<?> some ? some.iterator() : (Iterator<?>) found)
                .forEachRemaining(one -> all.add(new JacksonObject(one, methods)));
        return all;
    }

    JacksonObject call(String name, @Nullable Object... arguments) {
        return find(name, arguments).orElseThrow();
    }

    /**
     * Returns the result of a method; empty if it is null.
     *
     * @throws Refusal if the method throws
     */
    Optional<JacksonObject> find(String name, @Nullable Object... arguments) {
        @Nullable Object[] plain = new Object[arguments.length];
        for (int index = 0; index < plain.length; index++) {
            plain[index] = arguments[index] instanceof JacksonObject wrapped ? wrapped.value : arguments[index];
        }
        try {
            return Optional.ofNullable(method(name, plain)
                            .orElseThrow(NoSuchMethodException::new)
                            .invoke(value, plain))
                    .map(result -> new JacksonObject(result, methods));
        } catch (InvocationTargetException e) {
            throw new Refusal(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Cannot call " + name + " of " + value.getClass().getName() + ". With this version of Jackson, pass"
                            + " your own deserializer: records(RecordDeserializer.of(key, value))",
                    e);
        }
    }

    private Optional<Method> method(String name, @Nullable Object... arguments) {
        List<Object> call = new ArrayList<>(List.of(value.getClass(), name));
        for (Object argument : arguments) {
            call.add(argument == null ? Void.class : argument.getClass());
        }
        return methods.computeIfAbsent(call, first -> search(name, arguments));
    }

    private Optional<Method> search(String name, @Nullable Object... arguments) {
        return classes()
                .filter(type -> Modifier.isPublic(type.getModifiers()) && isOfJackson(type))
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> method.getName().equals(name)
                        && method.getParameterCount() == arguments.length
                        && Modifier.isPublic(method.getDeclaringClass().getModifiers())
                        && IntStream.range(0, arguments.length)
                                .allMatch(index -> arguments[index] == null
                                        || method.getParameterTypes()[index].isInstance(arguments[index])))
                .findFirst();
    }

    private Stream<Class<?>> classes() {
        return Stream.<Class<?>>iterate(value.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.concat(Stream.of(type), Stream.of(type.getInterfaces())));
    }
}
