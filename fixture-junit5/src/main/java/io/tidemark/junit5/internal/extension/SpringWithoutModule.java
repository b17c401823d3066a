package io.tidemark.junit5.internal.extension;

import io.tidemark.junit5.internal.frameworks.SpringContexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;

/**
 * Keeps a cached Spring context from outliving the cluster whose address it has, if no {@link ClusterOwner} ties the two
 * together. A class that {@linkplain ExposedClusters exposes} a cluster shares its context with no unrelated class, and the
 * context is closed with the cluster. Where that would close it under a running test, the class is refused.
 */
final class SpringWithoutModule {
    private static final Logger LOG = LoggerFactory.getLogger(SpringWithoutModule.class);
    private static final Namespace NAMESPACE = Namespace.create(SpringWithoutModule.class);

    private SpringWithoutModule() {}

    /** Refuses a class while another one runs that has the same context and would need it for another cluster. */
    static void beforeClustersOfClass(ExtensionContext context, TestScope scope) {
        Class<?> testClass = context.getRequiredTestClass();
        if (Factory.hasModule()) {
            return;
        }
        scope.advise(SpringContexts.ADVICE);
        if (classesAround(context).size() > 1) {
            return;
        }
        ExposedClusters.sourceOf(testClass).ifPresent(source -> {
            ExtensionContext.Store ofRun = context.getRoot().getStore(NAMESPACE);
            Object running = ofRun.getOrComputeIfAbsent(source, key -> context.getUniqueId());
            if (!running.equals(context.getUniqueId())) {
                throw new ExtensionConfigurationException(testClass.getSimpleName() + " runs in parallel with another"
                        + " Spring test that passes the address of its cluster through " + source.getSimpleName()
                        + ", so the application could get the wrong one. " + SpringContexts.ADVICE
                        + ", or run the classes one after the other with @ResourceLock");
            }
            scope.closeLater(() -> ofRun.remove(source));
        });
    }

    /** Arranges for the contexts of a class and of its nested classes to end with the clusters that the class has started. */
    static void afterClustersOfClass(ExtensionContext context, TestScope scope) {
        Class<?> testClass = context.getRequiredTestClass();
        List<ExtensionContext> around = classesAround(context);
        around.forEach(outer -> endingWith(outer).ifPresent(classes -> classes.add(testClass)));
        if (!scope.declares(any -> true)) {
            return;
        }
        boolean isExposed = ExposedClusters.sourceOf(testClass).isPresent();
        if (around.size() == 1) {
            // An address can also get out in a way that no declaration shows, but other classes may use that context.
            if (isExposed || (runsAlone(context) && scope.declares(declared -> !declared.shared()))) {
                endWithClusters(context, scope, List.of(testClass));
            }
        } else if (scope.hasSystemProperty()) {
            requireRestart(context);
            SpringContexts.discard(testClasses(around), List.of());
            endWithClusters(context, scope, testClasses(around));
        } else if (isExposed && canRestart(context)) {
            endWithClusters(context, scope, List.of(testClass));
        }
    }

    /** Closes the context after a test if it starts only now, and so reads the system property of the test's own cluster. */
    static void afterClustersOfTest(ExtensionContext context, TestScope scope) {
        if (canRestart(context) && !SpringContexts.isLoaded(context.getRequiredTestClass())) {
            List<Class<?>> classes = testClasses(classesAround(context));
            scope.closeLater(() -> SpringContexts.discard(classes, scope.ownClusters()));
        }
    }

    private static void requireRestart(ExtensionContext nested) {
        if (!canRestart(nested)) {
            throw new ExtensionConfigurationException("The nested class "
                    + nested.getRequiredTestClass().getSimpleName()
                    + " has a cluster of its own, but Spring's application cannot be restarted for it, because "
                    + (runsAlone(nested) ? "a test instance has the lifecycle PER_CLASS" : "tests run in parallel")
                    + ". " + SpringContexts.ADVICE);
        }
    }

    private static void endWithClusters(ExtensionContext context, TestScope scope, List<Class<?>> first) {
        Ending ending = new Ending(new CopyOnWriteArraySet<>(first));
        context.getStore(NAMESPACE).put(context.getUniqueId(), ending);
        scope.closeLater(() -> {
            LOG.warn(
                    "The Spring context of {} is closed with its cluster. {}",
                    first.getFirst().getName(),
                    SpringContexts.ADVICE);
            SpringContexts.discard(ending.classes(), scope.ownClusters());
        });
    }

    private static Optional<Set<Class<?>>> endingWith(ExtensionContext ofClass) {
        return Optional.ofNullable(ofClass.getStore(NAMESPACE).get(ofClass.getUniqueId(), Ending.class))
                .map(Ending::classes);
    }

    /** The classes whose contexts end with the clusters of one class. */
    private record Ending(Set<Class<?>> classes) {}

    /** Returns true if no other test uses the context meanwhile, and no test instance keeps its beans. */
    private static boolean canRestart(ExtensionContext context) {
        return runsAlone(context)
                && classesAround(context).stream()
                        .noneMatch(each -> each.getTestInstanceLifecycle().orElse(null) == Lifecycle.PER_CLASS);
    }

    private static boolean runsAlone(ExtensionContext context) {
        return context.getExecutionMode() == ExecutionMode.SAME_THREAD
                || !context.getConfigurationParameter("junit.jupiter.execution.parallel.enabled")
                        .map(Boolean::parseBoolean)
                        .orElse(false);
    }

    /** Returns JUnit's contexts of the classes around a class or test, the innermost first. */
    private static List<ExtensionContext> classesAround(ExtensionContext context) {
        List<ExtensionContext> classes = new ArrayList<>();
        for (ExtensionContext at = context; at != null; at = at.getParent().orElse(null)) {
            if (at.getTestClass().isPresent() && at.getTestMethod().isEmpty()) {
                classes.add(at);
            }
        }
        return classes;
    }

    private static List<Class<?>> testClasses(List<ExtensionContext> contexts) {
        return contexts.stream()
                .<Class<?>>map(ExtensionContext::getRequiredTestClass)
                .toList();
    }

    /** Makes the exposing class a part of the cache key. Spring finds it by {@code META-INF/spring.factories}. */
    static final class Factory implements ContextCustomizerFactory {
        static boolean hasModule() {
            return ClassUtils.isPresent("io.tidemark.spring.internal.SpringClusterOwner", null);
        }

        @Override
        public @Nullable ContextCustomizer createContextCustomizer(
                Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
            // Spring also calls this in suites of JUnit 4 that have excluded Jupiter.
            return hasModule()
                            || !ClassUtils.isPresent("org.junit.jupiter.api.extension.ExtendWith", null)
                            || !SpringContexts.isSpringTest(testClass)
                    ? null
                    : ExposedClusters.sourceOf(testClass).map(CacheKey::new).orElse(null);
        }
    }

    private record CacheKey(Class<?> source) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {}
    }
}
