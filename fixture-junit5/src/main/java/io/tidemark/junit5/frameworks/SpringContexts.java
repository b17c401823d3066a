package io.tidemark.junit5.frameworks;

import io.tidemark.Cluster;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.support.AnnotationSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches the application contexts of Spring's tests without a dependency on Spring.
 *
 * <pre>{@code
 * SpringContexts.discard(OrdersTest.class, List.of(cluster));
 * }</pre>
 */
public final class SpringContexts {
    private static final Logger LOG = LoggerFactory.getLogger(SpringContexts.class);
    private static final String SPRING = "org.springframework.test.";
    private static final String ADVICE =
            "Add io.tidemark:tidemark-fixture-spring, which keeps a cluster as long as its context";

    private SpringContexts() {}

    /** Returns true if the class or an enclosing class uses the SpringExtension; nested classes inherit extensions. */
    public static boolean isSpringTest(Class<?> testClass) {
        return Stream.<Class<?>>iterate(testClass, Objects::nonNull, Class::getEnclosingClass)
                .flatMap(type -> AnnotationSupport.findRepeatableAnnotations(type, ExtendWith.class).stream())
                .flatMap(extensions -> Stream.of(extensions.value()))
                .flatMap(extension -> Stream.<Class<?>>iterate(extension, Objects::nonNull, Class::getSuperclass))
                .anyMatch(type -> type.getName().equals(SPRING + "context.junit.jupiter.SpringExtension"));
    }

    /**
     * Closes the context of a class, as {@code @DirtiesContext} does. Never fails the class, whose tests have ended.
     *
     * @param clusters are healed first, so that the application does not wait for a broker that is down
     */
    public static void discard(Class<?> testClass, List<Cluster> clusters) {
        LOG.warn("The Spring context of {} is closed with its cluster. {}", testClass.getName(), ADVICE);
        try {
            clusters.stream().filter(cluster -> !cluster.isClosed()).forEach(Cluster::heal);
        } catch (RuntimeException e) {
            LOG.warn("Cannot heal the cluster of {}", testClass.getName(), e);
        }
        try {
            ClassLoader loader = testClass.getClassLoader();
            Class<?> manager = loader.loadClass(SPRING + "context.TestContextManager");
            Class<?> mode = loader.loadClass(SPRING + "annotation.DirtiesContext$HierarchyMode");
            Object context = manager.getMethod("getTestContext")
                    .invoke(manager.getConstructor(Class.class).newInstance(testClass));
            loader.loadClass(SPRING + "context.TestContext")
                    .getMethod("markApplicationContextDirty", mode)
                    .invoke(context, mode.getField("EXHAUSTIVE").get(null));
        } catch (ReflectiveOperationException e) {
            LOG.error("Cannot close the Spring context of {}. {}", testClass.getName(), ADVICE, e);
        }
    }
}
