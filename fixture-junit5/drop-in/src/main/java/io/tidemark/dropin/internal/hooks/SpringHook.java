package io.tidemark.dropin.internal.hooks;

import io.tidemark.dropin.internal.fixtures.SpringContexts;
import io.tidemark.dropin.internal.fixtures.StandIns;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/**
 * Tells which of the brokers in Spring's cache of contexts belong to a test. Under a runner without a hook, it also installs
 * the drop-in.
 */
public final class SpringHook extends AbstractTestExecutionListener implements ContextCustomizerFactory {
    public SpringHook() {
        Installation.forTests();
        Installation.ofJUnit4();
    }

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return null;
    }

    @Override
    public void prepareTestInstance(TestContext test) {
        ApplicationContext context = hasContext(test) ? test.getApplicationContext() : null;
        for (;
                context instanceof ConfigurableApplicationContext open && open.isActive();
                context = context.getParent()) {
            SpringContexts.onLoaded(open);
            SingletonBeanRegistry beans = open.getBeanFactory();
            for (String name : beans.getSingletonNames()) {
                StandIns.onBean(test.getTestClass(), beans.getSingleton(name));
            }
        }
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        prepareTestInstance(test);
    }

    static boolean hasContext(TestContext test) {
        try {
            return test.hasApplicationContext();
        } catch (NoSuchMethodError beforeSpring52) {
            return false;
        }
    }

    /** The next repetition needs a broker without the records and groups of this one. */
    @Override
    public void afterTestClass(TestContext test) {
        if (StandIns.isRepetition() && hasContext(test)) {
            test.markApplicationContextDirty(DirtiesContext.HierarchyMode.EXHAUSTIVE);
        }
    }
}
