package io.tidemark.internal.support.names;

import java.util.stream.Stream;

/** Recognizes a class by the names of its supertypes, so that the library with these types need not be on the class path. */
public final class Supertypes {
    private Supertypes() {}

    /** Returns a type and all that it extends or implements. */
    public static Stream<Class<?>> of(Class<?> type) {
        Stream<Class<?>> direct =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), direct.flatMap(Supertypes::of));
    }

    /** Returns true if a type is, extends or implements the one with this full name. */
    public static boolean include(Class<?> type, String name) {
        return of(type).map(Class::getName).anyMatch(name::equals);
    }
}
