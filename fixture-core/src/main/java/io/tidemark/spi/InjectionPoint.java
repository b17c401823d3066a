package io.tidemark.spi;

import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A parameter or field that a value is injected into.
 *
 * <pre>{@code
 * public boolean supports(InjectionPoint point) {
 *     return point.rawType() == SchemaClient.class && !point.annotationsOfType(SchemaUrl.class).isEmpty();
 * }
 * }</pre>
 *
 * @param type the type with its generic arguments
 * @param rawType the class without generic arguments
 * @param annotations the annotated parameter or field
 * @param description the description for messages, for example {@code parameter [producer] of OrdersTest.sends}
 */
@ApiStatus.Experimental
public record InjectionPoint(Type type, Class<?> rawType, AnnotatedElement annotations, String description) {
    /** Returns all annotations of a type: first those found as meta-annotations, then the direct ones. */
    public <A extends Annotation> List<A> annotationsOfType(Class<A> wanted) {
        List<A> found = new ArrayList<>();
        collect(annotations, wanted, found, new HashSet<>());
        return found;
    }

    private static <A extends Annotation> void collect(
            AnnotatedElement element, Class<A> wanted, List<A> found, Set<Class<?>> seen) {
        for (Annotation annotation : element.getAnnotations()) {
            Class<? extends Annotation> type = annotation.annotationType();
            if (!type.getName().startsWith("java.lang.annotation.") && seen.add(type)) {
                collect(type, wanted, found, seen);
            }
            if (wanted.isInstance(annotation)) {
                found.add(wanted.cast(annotation));
            }
        }
    }

    @Override
    public String toString() {
        return description;
    }
}
