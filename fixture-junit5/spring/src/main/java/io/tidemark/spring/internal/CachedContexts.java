package io.tidemark.spring.internal;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.BootstrapContext;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestContextBootstrapper;
import org.springframework.test.context.cache.DefaultCacheAwareContextLoaderDelegate;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the contexts that Spring keeps for tests. */
final class CachedContexts {
    private static final Class<?> BOOTSTRAP = ClassUtils.resolveClassName(
            "org.springframework.test.context.BootstrapUtils", TestContext.class.getClassLoader());

    private CachedContexts() {}

    /** Returns the context that is running for a test class. */
    static ConfigurableApplicationContext of(Class<?> testClass) {
        if (TestContextAnnotationUtils.hasAnnotation(testClass, BootstrapWith.class)
                || TestContextAnnotationUtils.hasAnnotation(testClass, ContextConfiguration.class)) {
            TestContext test = bootstrapperOf(testClass).buildTestContext();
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

    /** Spring 5 has no public way to it. */
    static TestContextBootstrapper bootstrapperOf(Class<?> testClass) {
        if (Modifier.isPublic(BOOTSTRAP.getModifiers())) {
            return BootstrapUtils.resolveTestContextBootstrapper(testClass);
        }
        Object bootstrap = callBootstrapUtils("createBootstrapContext", Class.class, testClass);
        return (TestContextBootstrapper)
                callBootstrapUtils("resolveTestContextBootstrapper", BootstrapContext.class, bootstrap);
    }

    private static Object callBootstrapUtils(String name, Class<?> parameter, Object argument) {
        Method method = Objects.requireNonNull(ReflectionUtils.findMethod(BOOTSTRAP, name, parameter), name);
        ReflectionUtils.makeAccessible(method);
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(method, null, argument));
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

    /** Closes contexts and removes them from the cache, as {@code @DirtiesContext} does. Returns false if there was none. */
    static boolean discard(Predicate<ConfigurableApplicationContext> which) {
        Map<?, ?> found = cache();
        found.values()
                .removeIf(cached -> !(cached instanceof ConfigurableApplicationContext context && which.test(context)));
        found.keySet()
                .forEach(key -> new DefaultCacheAwareContextLoaderDelegate()
                        .closeContext((MergedContextConfiguration) key, HierarchyMode.CURRENT_LEVEL));
        return !found.isEmpty();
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
        return new LinkedHashMap<>();
    }
}
