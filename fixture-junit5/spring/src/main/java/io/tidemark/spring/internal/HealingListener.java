package io.tidemark.spring.internal;

import io.tidemark.junit5.internal.extension.OwnedClusters;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Heals the faults of a test class before Spring pauses or closes its application context, so that the application's
 * consumers can leave their groups. Otherwise the next class would wait until their sessions time out. A context whose
 * nodes were restarted with other configs is not kept for the next class. Spring finds this class by {@code META-INF/spring.factories}.
 *
 * <pre>{@code
 * @Test
 * void stopsABroker(Cluster cluster) {
 *     cluster.broker(1).kill(); // restarted after the last test of the class
 * }
 * }</pre>
 */
public final class HealingListener implements TestExecutionListener, Ordered {
    /**
     * Returns the lowest precedence: Spring calls {@code afterTestClass} in reverse order, so this listener is first.
     */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void afterTestClass(TestContext test) {
        if (test.hasApplicationContext()) {
            ApplicationContext application = test.getApplicationContext();
            if (application.containsBean(ClusterContextCustomizer.CLUSTERS)) {
                OwnedClusters clusters = application.getBean(ClusterContextCustomizer.CLUSTERS, OwnedClusters.class);
                clusters.heal();
                if (clusters.hasChangedConfigs()) {
                    test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
                }
            }
        }
    }
}
