package io.tidemark.junit5.manners;

import io.tidemark.junit5.Replay;
import java.lang.annotation.Annotation;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Fails a test with {@link Replay} under JUnit 4, TestNG or Spock, which would ignore the annotation and let the test pass. */
public final class UnreplayedAnnotation {
    private UnreplayedAnnotation() {}

    /** @throws IllegalStateException if the class or the method has the annotation */
    public static void refuse(@Nullable Class<?> testClass, Collection<Annotation> ofMethod) {
        if ((testClass != null && testClass.isAnnotationPresent(Replay.class))
                || ofMethod.stream().anyMatch(Replay.class::isInstance)) {
            throw new IllegalStateException(
                    "@Replay works only in a test of JUnit Jupiter. Send the same input in such a test");
        }
    }
}
