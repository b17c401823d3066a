package io.tidemark.spring.internal;

import io.tidemark.junit5.internal.extension.OwnedClusters;
import io.tidemark.junit5.internal.frameworks.SpringBeans;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/** Tells the clusters of a context which listeners and databases its application has. Spring finds it by {@code spring.factories}. */
final class EffectsListener implements TestExecutionListener {
    @Override
    public void beforeTestMethod(TestContext test) {
        if (test.hasApplicationContext()
                && test.getApplicationContext().containsBean(ClusterContextCustomizer.CLUSTERS)) {
            ApplicationContext context = test.getApplicationContext();
            context.getBean(ClusterContextCustomizer.CLUSTERS, OwnedClusters.class)
                    .byName()
                    .values()
                    .forEach(new SpringBeans(context, test.getTestInstance())::registerWith);
        }
    }
}
