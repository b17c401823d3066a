package io.tidemark.spring.internal;

import io.tidemark.clients.ApplicationSerdes;
import io.tidemark.junit5.internal.extension.ClusterOwner;
import io.tidemark.junit5.internal.extension.OwnedClusters;
import io.tidemark.junit5.internal.frameworks.SpringContexts;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Provides the clusters of a test's application context to the JUnit extension, so that a test and its application use
 * the same cluster. The JUnit extension finds this class by {@link java.util.ServiceLoader}.
 *
 * <pre>{@code
 * @Test
 * void billsAreWritten(Cluster cluster, Chaos chaos) {} // both refer to the application's cluster
 * }</pre>
 */
public final class SpringClusterOwner implements ClusterOwner {
    @Override
    public boolean owns(Class<?> testClass) {
        return SpringContexts.isSpringTest(testClass)
                && !ClusterContextCustomizerFactory.declaredFor(testClass).isEmpty();
    }

    /** Returns the clusters of the application context, which Spring loads or takes from its cache. */
    @Override
    public @Nullable OwnedClusters clustersOf(ExtensionContext context) {
        ApplicationContext application = SpringExtension.getApplicationContext(context);
        return application.containsBean(ClusterContextCustomizer.CLUSTERS)
                ? application.getBean(ClusterContextCustomizer.CLUSTERS, OwnedClusters.class)
                : null;
    }

    @Override
    public Optional<ApplicationSerdes> serdesOf(ExtensionContext context) {
        return owns(context.getRequiredTestClass())
                        && SpringExtension.getApplicationContext(context)
                                instanceof ConfigurableApplicationContext application
                ? Optional.of(new ContextSerdes(application))
                : Optional.empty();
    }

    @Override
    public void discard(Class<?> testClass) {
        new TestContextManager(testClass).getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
    }
}
