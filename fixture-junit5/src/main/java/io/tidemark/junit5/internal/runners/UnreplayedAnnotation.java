package io.tidemark.junit5.internal.runners;

import java.lang.annotation.Annotation;
import java.util.Collection;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Fails a test with {@code @Replay} under JUnit 4, TestNG or Spock, which would ignore the annotation and let the test pass. */
public final class UnreplayedAnnotation {
    /** The annotation is matched by its name, because its package uses this one. */
    private static final String REPLAY = "io.tidemark.junit5.Replay";

    private UnreplayedAnnotation() {}

    /** @throws IllegalStateException if the class or the method has the annotation */
    public static void refuse(@Nullable Class<?> testClass, Collection<Annotation> ofMethod) {
        Stream<Annotation> ofClass = testClass == null ? Stream.empty() : Stream.of(testClass.getAnnotations());
        if (Stream.concat(ofClass, ofMethod.stream())
                .anyMatch(one -> one.annotationType().getName().equals(REPLAY))) {
            throw new IllegalStateException(
                    "@Replay works only in a test of JUnit Jupiter. Send the same input in such a test");
        }
    }
}
