package io.tidemark.junit4;

import io.tidemark.Cluster;
import io.tidemark.RunningTests;
import io.tidemark.internal.explain.failure.FailureEvidence;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.junit5.internal.frameworks.SpringContexts;
import io.tidemark.spi.InjectionPoint;
import io.tidemark.spi.InjectionScope;
import io.tidemark.spi.ParameterProvider;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.internal.AssumptionViolatedException;
import org.junit.runner.Description;
import org.junit.runner.RunWith;
import org.junit.runners.model.MultipleFailureException;
import org.junit.runners.model.Statement;

/** One test or class that a {@link ClusterRule} runs, with the values that it has asked for. Thread-safe. */
final class RuleScope implements InjectionScope {
    private final Cluster cluster;
    private final Description description;
    private final FailureEvidence evidence;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final Map<Class<?>, AutoCloseable> shared = new LinkedHashMap<>();

    RuleScope(Cluster cluster, Description description) {
        this.cluster = cluster;
        this.description = description;
        Class<?> testClass = Objects.requireNonNullElse(description.getTestClass(), ClusterRule.class);
        this.evidence =
                FailureEvidence.of(testClass, description.getMethodName()).startedAt(System.nanoTime());
    }

    /**
     * Runs the test or class, and closes everything in the same order as the extension for JUnit 5.
     *
     * @param end closes the cluster if no other scope uses it
     */
    void run(Statement base, AutoCloseable end) throws Throwable {
        if (description.getMethodName() != null) {
            closeLater(RunningTests.of(cluster).begin(description.getDisplayName()));
            evidence.watchCloses();
        }
        Throwable failure = null;
        try {
            base.evaluate();
        } catch (Throwable e) {
            failure = e;
            keepEvidence(e);
        } finally {
            evidence.endWatch();
        }
        try {
            close(end);
        } catch (RuntimeException | AssertionError e) {
            if (failure == null) {
                keepEvidence(e);
                throw e;
            }
            reportedOf(failure).addSuppressed(e);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void keepEvidence(Throwable failure) {
        if (!(failure instanceof AssumptionViolatedException) && !ClusterRule.isUnsupported(failure)) {
            evidence.keep(List.of(cluster), reportedOf(failure));
        }
    }

    /** JUnit reports the parts of a multiple failure, and drops what is added to the whole. */
    private static Throwable reportedOf(Throwable failure) {
        return failure instanceof MultipleFailureException several
                ? several.getFailures().getFirst()
                : failure;
    }

    private void close(AutoCloseable end) {
        List<AutoCloseable> order = new ArrayList<>();
        synchronized (this) {
            order.add(() -> evidence.beforeEndOf(List.of(cluster)));
            if (isSpringClass()) {
                order.add(() -> SpringContexts.discard(List.of(description.getTestClass()), List.of(cluster)));
            }
            resources.descendingIterator().forEachRemaining(order::add);
            order.add(end);
            order.addAll(shared.values());
        }
        Closing closing = new Closing();
        order.forEach(closing::run);
        closing.rethrow("close the cluster of a rule, and what the test has got from it");
    }

    /** Spring would pass an application with the address of this class's cluster to the next class. */
    private boolean isSpringClass() {
        RunWith runWith = description.getAnnotation(RunWith.class);
        return description.getMethodName() == null
                && runWith != null
                && Stream.<Class<?>>iterate(runWith.value(), Objects::nonNull, Class::getSuperclass)
                        .anyMatch(runner -> runner.getName().startsWith("org.springframework.test."));
    }

    <T> T valueOf(Class<T> type) {
        InjectionPoint point =
                new InjectionPoint(type, type, RuleScope.class, "ClusterRule.get(" + type.getSimpleName() + ")");
        for (ParameterProvider provider : ServiceLoader.load(ParameterProvider.class)) {
            if (provider.supports(point)) {
                return type.cast(provider.provide(point, this));
            }
        }
        throw new IllegalArgumentException("No module provides a [" + type.getName()
                + "]; expected a type such as Chaos or Admin. The cluster itself is cluster()");
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public synchronized void closeLater(AutoCloseable resource) {
        resources.addLast(resource);
    }

    @Override
    public void keepEvidenceIf(BooleanSupplier mayFail) {
        evidence.expectIf(mayFail);
    }

    @Override
    public synchronized <T extends AutoCloseable> T shared(Class<T> type, Supplier<T> make) {
        return type.cast(shared.computeIfAbsent(type, key -> make.get()));
    }
}
