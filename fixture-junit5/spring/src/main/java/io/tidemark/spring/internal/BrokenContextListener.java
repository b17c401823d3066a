package io.tidemark.spring.internal;

import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;

/**
 * Discards each cached context that has not resumed after a replay or a verdict, so that Spring builds a new one for later tests. Spring
 * finds this class by {@code META-INF/spring.factories}.
 *
 * <pre>{@code
 * public void stop() { executor.shutdown(); } // this bean cannot start again, and needs no @DirtiesContext
 * }</pre>
 */
public final class BrokenContextListener implements TestExecutionListener, Ordered {
    /** Spring's own listener for {@code @DirtiesContext} before a test has it. It comes before the injection, and after the clean-up. */
    private static final int ORDER = 1_500;

    @Override
    public int getOrder() {
        return ORDER;
    }

    /** A method with {@code @BeforeAll} may have run a verdict. */
    @Override
    public void beforeTestMethod(TestContext test) {
        discardBroken(test);
    }

    @Override
    public void afterTestMethod(TestContext test) {
        discardBroken(test);
    }

    @Override
    public void afterTestClass(TestContext test) {
        discardBroken(test);
    }

    private static void discardBroken(TestContext test) {
        if (CachedContexts.discard(PausedContext::hasNotResumed) && !test.hasApplicationContext()) {
            test.setAttribute(DependencyInjectionTestExecutionListener.REINJECT_DEPENDENCIES_ATTRIBUTE, true);
        }
    }
}
