package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.junit5.BootstrapServers;
import io.tidemark.junit5.ClusterExtension;
import io.tidemark.junit5.KafkaCluster;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Finds out whether an application that a framework starts can learn the address of a test's cluster: from a system
 * property, a static field or a {@code @BeforeAll} method. It runs no code of the test.
 */
final class ExposedClusters {
    private ExposedClusters() {}

    /**
     * Returns the class through which the clusters of a test class are exposed: the topmost superclass of its outermost class
     * that exposes one, itself or in a nested class. All classes with the same result use the same properties and fields.
     */
    static Optional<Class<?>> sourceOf(Class<?> testClass) {
        Class<?> outermost = testClass;
        while (isInner(outermost)) {
            outermost = outermost.getEnclosingClass();
        }
        return Stream.<Class<?>>iterate(outermost, Objects::nonNull, Class::getSuperclass)
                .filter(ExposedClusters::exposes)
                .reduce((lower, higher) -> higher);
    }

    private static boolean isInner(Class<?> type) {
        return type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    }

    private static boolean exposes(Class<?> type) {
        return exposesItself(type)
                || Stream.of(type.getDeclaredClasses())
                        .filter(ExposedClusters::isInner)
                        .anyMatch(nested -> type.isAssignableFrom(nested) ? exposesItself(nested) : exposes(nested));
    }

    private static boolean exposesItself(Class<?> type) {
        return hasProperty(type)
                || !ReflectionSupport.findFields(type, ExposedClusters::isExposed, HierarchyTraversalMode.TOP_DOWN)
                        .isEmpty()
                || !ReflectionSupport.findMethods(type, ExposedClusters::isExposed, HierarchyTraversalMode.TOP_DOWN)
                        .isEmpty();
    }

    private static boolean isExposed(Field field) {
        return hasProperty(field) || (Modifier.isStatic(field.getModifiers()) && hasAddress(field, field.getType()));
    }

    private static boolean isExposed(Method method) {
        return hasProperty(method)
                || (AnnotationSupport.isAnnotated(method, BeforeAll.class)
                        && Stream.of(method.getParameters())
                                .anyMatch(parameter -> hasAddress(parameter, parameter.getType())));
    }

    private static boolean hasProperty(AnnotatedElement element) {
        return AnnotationSupport.findRepeatableAnnotations(element, KafkaCluster.class).stream()
                .anyMatch(cluster -> !cluster.systemProperty().isEmpty());
    }

    private static boolean hasAddress(AnnotatedElement element, Class<?> type) {
        return type == Cluster.class
                || type == ClusterExtension.class
                || AnnotationSupport.isAnnotated(element, BootstrapServers.class);
    }
}
