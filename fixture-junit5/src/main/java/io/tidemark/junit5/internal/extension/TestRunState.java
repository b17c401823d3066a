package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.explain.failure.ParallelTests;
import io.tidemark.internal.support.failures.CauseChain;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.junit5.internal.nested.ClientVersion;
import io.tidemark.junit5.internal.nested.ClientsLoader;
import io.tidemark.settings.BackendType;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.opentest4j.TestAbortedException;

/**
 * The state of a whole test run: shared clusters, reserved system properties, and class loaders for other versions of
 * kafka-clients. Thread-safe.
 */
public final class TestRunState implements StoredResource {
    private final BackendType defaultBackend;
    private final SharedClusters sharedClusters = new SharedClusters();
    private final ParallelTests parallelTests = new ParallelTests();
    private final Map<String, Deque<Holder>> holders = new HashMap<>();
    private final Map<LoaderKey, ClientsLoader> clients = new HashMap<>();

    /** @param purpose the path of another kafka-clients, or a name */
    private record LoaderKey(Object purpose, ClassLoader classPath) {}

    /** A cluster whose address is in a system property, with the property's previous value. */
    private record Holder(
            ClusterDeclaration declaration,
            TestScope scope,
            @Nullable String before,
            Object owner) {}

    /** @param defaultBackend the backend of clusters that do not choose one */
    public TestRunState(BackendType defaultBackend) {
        this.defaultBackend = defaultBackend;
    }

    BackendType defaultBackend() {
        return defaultBackend;
    }

    /**
     * Returns the exception to report for a failure of a test. If the backend that was chosen for the whole run cannot do
     * what the test needs, the test is aborted instead of failed. A test that chooses such a backend itself fails.
     */
    Throwable reported(Throwable failure) {
        if (failure instanceof TestAbortedException) {
            return failure;
        }
        for (Throwable cause : CauseChain.of(failure)) {
            if (cause instanceof UnsupportedByBackendException refusal
                    && refusal.appliesTo(defaultBackend.resolved().toString())) {
                return new TestAbortedException(refusal.getMessage(), failure);
            }
        }
        return failure;
    }

    SharedClusters sharedClusters() {
        return sharedClusters;
    }

    ParallelTests parallelTests() {
        return parallelTests;
    }

    /** Returns a class loader that replaces kafka-clients with the version in a jar. All tests of the run share it. */
    public synchronized ClassLoader classPathWith(ClientVersion version, Path jar, ClassLoader classPath) {
        return clients.computeIfAbsent(new LoaderKey(jar.toAbsolutePath(), classPath), key -> {
            try {
                return new ClientsLoader(version, jar, key.classPath());
            } catch (MalformedURLException e) {
                throw new UncheckedIOException("Not a valid file URL: " + jar, e);
            }
        });
    }

    /** Returns the class loader in which Kafka's clients have a clock that tests advance. */
    synchronized ClassLoader classPathWithClock(ClassLoader classPath) {
        return clients.computeIfAbsent(new LoaderKey("clock", classPath), key -> ClientsLoader.withClock(classPath));
    }

    /** Returns the class loader in which tests are repeated, so that they do not change the static fields of this run. */
    synchronized ClassLoader copyOf(ClassLoader classPath) {
        return clients.computeIfAbsent(new LoaderKey("copy", classPath), key -> ClientsLoader.copyOf(classPath));
    }

    @Override
    public void close() {
        Closing closing = new Closing();
        closing.run(sharedClusters);
        synchronized (this) {
            clients.values().forEach(closing::run);
        }
        closing.rethrow("end the run of tests");
    }

    /**
     * Reserves the cluster's system property for its scope, until the returned object is closed.
     *
     * @throws ExtensionConfigurationException if another cluster uses the property and does not belong to an enclosing
     *     scope
     */
    AutoCloseable reserve(ClusterDeclaration declaration, TestScope scope) {
        String property = declaration.systemProperty();
        return property.isEmpty() ? () -> {} : reserve(declaration, scope, System.getProperty(property), declaration);
    }

    /**
     * Reserves the system property of a cluster that is already running.
     *
     * @param before the value of the property before that cluster started
     * @param owner the owner of the cluster; several classes with the same owner may reserve the property at once
     */
    synchronized AutoCloseable reserve(
            ClusterDeclaration declaration, TestScope scope, @Nullable String before, Object owner) {
        String property = declaration.systemProperty();
        if (property.isEmpty()) {
            return () -> {};
        }
        Deque<Holder> holding = holders.computeIfAbsent(property, key -> new ArrayDeque<>());
        Holder last = holding.peekLast();
        if (last != null && last.owner() != owner && (last.scope() == scope || !scope.isWithin(last.scope()))) {
            throw new ExtensionConfigurationException(declaration.place() + ": the system property [" + property
                    + "] already has the address of another cluster, declared by "
                    + last.declaration().description()
                    + "; give each its own systemProperty(), or run the tests one after the other with"
                    + " @ResourceLock(Resources.SYSTEM_PROPERTIES)" + scope.advice());
        }
        Holder holder = new Holder(declaration, scope, before, owner);
        holding.addLast(holder);
        return () -> release(property, holder);
    }

    /** Sets the reserved system property to the cluster's address. */
    synchronized void publish(ClusterDeclaration declaration, Cluster cluster) {
        if (!declaration.systemProperty().isEmpty()) {
            System.setProperty(declaration.systemProperty(), cluster.bootstrapServers());
        }
    }

    private synchronized void release(String property, Holder holder) {
        Deque<Holder> holding = holders.get(property);
        if (holding != null
                && holding.remove(holder)
                && holding.stream().noneMatch(other -> other.owner() == holder.owner())) {
            if (holder.before() == null) {
                System.clearProperty(property);
            } else {
                System.setProperty(property, holder.before());
            }
        }
    }
}
