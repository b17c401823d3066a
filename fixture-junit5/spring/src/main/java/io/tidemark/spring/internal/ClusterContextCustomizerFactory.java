package io.tidemark.spring.internal;

import io.tidemark.junit5.internal.extension.DeclaredClusters;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Adds the clusters that a test class declares to its application context. Spring finds this class by
 * {@code META-INF/spring.factories}. It has the highest precedence, so that clusters are running when
 * {@code @DynamicPropertySource} methods are called.
 *
 * <pre>{@code
 * @SpringBootTest
 * @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
 * class OrdersTest {}
 * }</pre>
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class ClusterContextCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> configAttributes) {
        DeclaredClusters declared = declaredFor(testClass);
        return declared.isEmpty() ? null : new ClusterContextCustomizer(declared);
    }

    /**
     * Returns the clusters of a class, or those of its enclosing class if it inherits that class's Spring
     * configuration.
     */
    static DeclaredClusters declaredFor(Class<?> testClass) {
        DeclaredClusters declared = DeclaredClusters.of(testClass);
        return declared.isEmpty() && TestContextAnnotationUtils.searchEnclosingClass(testClass)
                ? declaredFor(testClass.getEnclosingClass())
                : declared;
    }
}
