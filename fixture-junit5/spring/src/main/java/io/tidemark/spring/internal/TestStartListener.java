package io.tidemark.spring.internal;

import io.tidemark.RunningTests;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.junit5.internal.extension.OwnedClusters;
import java.util.List;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Tells the clusters of a context when a test of JUnit 4, TestNG or Cucumber begins and ends. For JUnit 5, the extension does
 * that. Spring finds this class by {@code META-INF/spring.factories}.
 *
 * <pre>{@code
 * assertThat(cluster.topic("bills")).sinceTestBegan().hasNoRecords(); // also with a cached context
 * }</pre>
 */
public final class TestStartListener implements TestExecutionListener, Ordered {
    private static final String BEGUN = TestStartListener.class.getName();
    private static final String OF_JUNIT_5 = "org.junit.platform.commons.annotation.Testable";

    /** Returns the lowest precedence, so that {@code @DirtiesContext} has already replaced the context. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        if (test.hasApplicationContext()
                && !AnnotatedElementUtils.isAnnotated(test.getTestMethod(), OF_JUNIT_5)
                && test.getApplicationContext().containsBean(ClusterContextCustomizer.CLUSTERS)) {
            OwnedClusters clusters =
                    test.getApplicationContext().getBean(ClusterContextCustomizer.CLUSTERS, OwnedClusters.class);
            String name = test.getTestClass().getSimpleName() + "."
                    + test.getTestMethod().getName();
            test.setAttribute(
                    BEGUN,
                    clusters.byName().values().stream()
                            .map(cluster -> RunningTests.of(cluster).begin(name))
                            .toList());
        }
    }

    @Override
    public void afterTestMethod(TestContext test) {
        if (test.removeAttribute(BEGUN) instanceof List<?> begun) {
            Closing closing = new Closing();
            begun.forEach(each -> closing.run((AutoCloseable) each));
            try {
                closing.rethrow("end the test");
            } catch (AssertionError mistakes) {
                // A test that has failed or was skipped keeps that result.
                Throwable earlier = test.getTestException();
                if (earlier == null) {
                    throw mistakes;
                }
                earlier.addSuppressed(mistakes);
            }
        }
    }
}
