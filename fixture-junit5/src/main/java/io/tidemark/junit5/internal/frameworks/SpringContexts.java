package io.tidemark.junit5.internal.frameworks;

import io.tidemark.Cluster;
import java.util.Collection;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Reaches the application contexts of Spring's tests. {@link #isSpringTest} works without Spring on the class path; the other
 * methods are for classes that Spring runs.
 *
 * <pre>{@code
 * SpringContexts.discard(List.of(OrdersTest.class), List.of(cluster));
 * }</pre>
 */
public final class SpringContexts {
    /** What to do about a test whose cluster does not live as long as its context. */
    public static final String ADVICE =
            "Add io.tidemark:tidemark-fixture-spring, which keeps a cluster as long as its context";

    private static final Logger LOG = LoggerFactory.getLogger(SpringContexts.class);
    private static final String EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";

    private SpringContexts() {}

    /** Returns true if the class or an enclosing class uses the SpringExtension; nested classes inherit extensions. */
    public static boolean isSpringTest(Class<?> testClass) {
        return Stream.<Class<?>>iterate(testClass, Objects::nonNull, Class::getEnclosingClass)
                .flatMap(type -> AnnotationSupport.findRepeatableAnnotations(type, ExtendWith.class).stream())
                .flatMap(extensions -> Stream.of(extensions.value()))
                .flatMap(extension -> Stream.<Class<?>>iterate(extension, Objects::nonNull, Class::getSuperclass))
                .anyMatch(type -> type.getName().equals(EXTENSION));
    }

    /** Returns true if the context of a class is in Spring's cache. */
    public static boolean isLoaded(Class<?> testClass) {
        return new TestContextManager(testClass).getTestContext().hasApplicationContext();
    }

    /** Replaces the placeholders that the context of a test knows, and loads the context if necessary. */
    public static String resolve(ExtensionContext test, String text) {
        return SpringExtension.getApplicationContext(test).getEnvironment().resolvePlaceholders(text);
    }

    /**
     * Closes the contexts of classes, as {@code @DirtiesContext} does. Never fails a test.
     *
     * @param ending are healed first, so that the application does not wait for a broker that is down
     */
    public static void discard(Collection<Class<?>> testClasses, Collection<Cluster> ending) {
        try {
            ending.stream().filter(cluster -> !cluster.isClosed()).forEach(Cluster::heal);
        } catch (RuntimeException e) {
            LOG.warn("Cannot heal the cluster of {}", testClasses, e);
        }
        for (Class<?> testClass : testClasses) {
            try {
                new TestContextManager(testClass)
                        .getTestContext()
                        .markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
            } catch (RuntimeException e) {
                LOG.error("Cannot close the Spring context of {}. {}", testClass.getName(), ADVICE, e);
            }
        }
    }
}
