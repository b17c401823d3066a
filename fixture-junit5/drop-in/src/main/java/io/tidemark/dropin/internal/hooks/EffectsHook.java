package io.tidemark.dropin.internal.hooks;

import io.tidemark.dropin.internal.fixtures.StandIns;
import io.tidemark.junit5.internal.frameworks.SpringBeans;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/** Tells the clusters of a Spring test which listeners and databases its application has. */
public final class EffectsHook extends AbstractTestExecutionListener {
    @Override
    public void beforeTestMethod(TestContext test) {
        if (SpringHook.hasContext(test)) {
            SpringBeans beans = new SpringBeans(test.getApplicationContext(), test.getTestInstance());
            StandIns.ofTest(test.getTestClass()).forEach(standIn -> beans.registerWith(standIn.cluster()));
        }
    }
}
