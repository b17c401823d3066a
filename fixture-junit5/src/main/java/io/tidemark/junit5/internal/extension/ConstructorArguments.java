package io.tidemark.junit5.internal.extension;

import io.tidemark.spi.InjectionPoint;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The values that were injected into constructors. The compiler copies the annotations of a parameter to the field of a property in
 * Kotlin, and to that of a record in Java. Such a field asks for no second value. Thread-safe.
 */
final class ConstructorArguments {
    private final Map<Object, List<List<Annotation>>> annotationsByValue = new IdentityHashMap<>();

    synchronized void add(InjectionPoint parameter, Object value) {
        annotationsByValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(Injection.annotationsOf(parameter));
    }

    /** Returns true if the field holds the value of a parameter with the same annotations. */
    synchronized boolean areIn(Field field, Object testInstance) {
        List<Annotation> annotations = Injection.annotationsOf(TestFields.pointOf(field));
        return !annotations.isEmpty()
                && mayBeProperty(field)
                && annotationsByValue
                        .getOrDefault(FieldAccess.read(field, testInstance), List.of())
                        .contains(annotations);
    }

    /** In Java, the annotation of a field that is not final is the user's own. */
    private static boolean mayBeProperty(Field field) {
        return Modifier.isFinal(field.getModifiers())
                || Stream.of(field.getDeclaringClass().getAnnotations())
                        .anyMatch(annotation ->
                                annotation.annotationType().getName().equals("kotlin.Metadata"));
    }
}
