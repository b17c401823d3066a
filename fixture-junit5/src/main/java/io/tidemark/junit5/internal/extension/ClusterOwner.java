package io.tidemark.junit5.internal.extension;

import io.tidemark.clients.ApplicationSerdes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A service for frameworks that keep an application running across several test classes, such as Spring. The owner
 * keeps the application's clusters too, so that a test and its application use the same ones. Implementations are found
 * by {@link java.util.ServiceLoader}, need a public constructor without arguments, and must be thread-safe.
 *
 * <pre>{@code
 * public final class OwnerOfOurs implements ClusterOwner {
 *     public boolean owns(Class<?> testClass) {
 *         return testClass.isAnnotationPresent(OurApplicationTest.class);
 *     }
 *
 *     public OwnedClusters clustersOf(ExtensionContext context) {
 *         return Applications.of(context.getRequiredTestClass()).clusters();
 *     }
 * }
 * }</pre>
 */
public interface ClusterOwner {
    /**
     * Returns true if a test class declares clusters and uses an application of this framework. Must not start
     * anything.
     */
    boolean owns(Class<?> testClass);

    /**
     * Returns the clusters of a class that this framework owns, and starts them with the application if necessary.
     * Called after the {@code beforeAll} of all extensions, and again if the clusters were closed between two tests.
     *
     * @param context the context of the test class
     * @return the clusters, or null if the application has none
     */
    @Nullable
    OwnedClusters clustersOf(ExtensionContext context);

    /**
     * Returns the serializers of the application of a class or test, for injected clients; empty if it has no application of
     * this framework. Called only when a client needs them.
     */
    default Optional<ApplicationSerdes> serdesOf(ExtensionContext context) {
        return Optional.empty();
    }

    /**
     * Closes the application of a test class with its clusters, so that the next test gets new ones. Called after a test
     * that has run in another class loader, for example to repeat it.
     */
    default void discard(Class<?> testClass) {}
}
