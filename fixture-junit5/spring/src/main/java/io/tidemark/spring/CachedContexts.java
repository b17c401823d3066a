package io.tidemark.spring;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.cache.DefaultCacheAwareContextLoaderDelegate;

/** Finds the contexts that Spring keeps for tests. */
final class CachedContexts {
    private CachedContexts() {}

    /** Returns the context that is running for a test class. */
    static ConfigurableApplicationContext of(Class<?> testClass) {
        if (MergedAnnotations.search(MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                        .withEnclosingClasses(TestContextAnnotationUtils::searchEnclosingClass)
                        .from(testClass)
                        .isPresent(BootstrapWith.class)
                || TestContextAnnotationUtils.hasAnnotation(testClass, ContextConfiguration.class)) {
            TestContext test =
                    BootstrapUtils.resolveTestContextBootstrapper(testClass).buildTestContext();
            if (test.hasApplicationContext()) {
                return (ConfigurableApplicationContext) test.getApplicationContext();
            }
            // A customizer without equals() makes each key unique.
            for (Map.Entry<?, ?> cached : cache().entrySet()) {
                if (((MergedContextConfiguration) cached.getKey()).getTestClass() == testClass) {
                    return (ConfigurableApplicationContext) cached.getValue();
                }
            }
        }
        throw new IllegalArgumentException("Spring runs no context for " + testClass.getName()
                + ". Call SpringBootPipeline.ofTest(this) in a test method of a"
                + " class with @SpringBootTest, or pass the class of the application to SpringBootPipeline.of");
    }

    /** Returns the contexts whose clients have the same brokers as those of this one, which is among them. */
    static Set<ConfigurableApplicationContext> onClusterOf(ConfigurableApplicationContext own) {
        Set<ConfigurableApplicationContext> found = new LinkedHashSet<>(List.of(own));
        Set<String> brokers = brokersOf(own);
        for (Object cached : cache().values()) {
            if (cached instanceof ConfigurableApplicationContext other
                    && other.isActive()
                    && !Collections.disjoint(brokers, brokersOf(other))) {
                found.add(other);
            }
        }
        return found;
    }

    private static Set<String> brokersOf(ConfigurableApplicationContext context) {
        Set<String> brokers = new HashSet<>();
        for (Object bean : ByName.singletonsOf(context).values()) {
            if (ByName.typesOf(bean).contains("DefaultKafkaConsumerFactory")
                    && ByName.read(bean, "getConfigurationProperties") instanceof Map<?, ?> config) {
                brokers.addAll(KafkaRoutes.addressesIn(config.get(KafkaRoutes.SERVERS)));
            }
        }
        return brokers;
    }

    private static Map<?, ?> cache() {
        Object cache = ByName.field(new DefaultCacheAwareContextLoaderDelegate(), "contextCache");
        if (cache != null && ByName.field(cache, "contextMap") instanceof Map<?, ?> contexts) {
            synchronized (contexts) {
                return new LinkedHashMap<>(contexts);
            }
        }
        return Map.of();
    }
}
