package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.RunningTests;
import io.tidemark.backend.Capability;
import io.tidemark.clients.ApplicationSerdes;
import io.tidemark.errors.ClusterException;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.content.logged.ErrorBook;
import io.tidemark.internal.explain.failure.FailureEvidence;
import io.tidemark.internal.explain.failure.ParallelTests;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.junit5.internal.evidence.JupiterEvidence;
import io.tidemark.junit5.internal.extension.ClusterDeclaration.Lease;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.NearMisses;
import io.tidemark.spi.InjectionScope;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.opentest4j.TestAbortedException;

/**
 * The clusters and injected objects of one test class or one test. JUnit's store contains the scope and closes it at
 * the end of the class or test.
 */
final class TestScope implements InjectionScope, StoredResource {

    private final @Nullable TestScope parent;
    private volatile Map<String, String> clientSettings = Map.of();
    private final TestRunState run;
    private final FailureEvidence evidence;
    private final UnaryOperator<String> placeholders;
    private final Supplier<Optional<ApplicationSerdes>> applicationSerdes;
    private final Map<String, Running> clusters = new LinkedHashMap<>();
    private final Set<String> ownedKeys = new HashSet<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final ConstructorArguments constructorArguments = new ConstructorArguments();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final Map<SharedKey, AutoCloseable> shared = new LinkedHashMap<>();
    private final List<AutoCloseable> lastOfAll = new ArrayList<>();
    private @Nullable OwnedClusters owned;
    private @Nullable String begunTest;
    private boolean startedLater;
    private volatile String advice = "";
    private volatile @Nullable TestAbortedException refusal;
    private volatile boolean hasAbortedTest;

    /** A cluster that this scope has started. */
    private record Running(ClusterDeclaration declaration, Cluster cluster, AutoCloseable end) {}

    private record SharedKey(Class<?> type, Cluster cluster) {}

    TestScope(
            @Nullable TestScope parent,
            TestRunState run,
            FailureEvidence evidence,
            UnaryOperator<String> placeholders,
            Supplier<Optional<ApplicationSerdes>> applicationSerdes) {
        this.parent = parent;
        this.run = run;
        this.evidence = evidence;
        this.placeholders = placeholders;
        this.applicationSerdes = applicationSerdes;
    }

    /** Returns the function that replaces {@code ${...}} in the annotations of this class or test. */
    UnaryOperator<String> placeholders() {
        return placeholders;
    }

    void keepEvidence(Throwable failure) {
        evidence.keep(allInReach(), failure);
    }

    /** Returns the failure as the runner should report it. */
    Throwable withCause(Throwable failure) {
        return JupiterEvidence.withCause(evidence, failure);
    }

    /** Notes that the test of this scope begins. */
    void beginTest(String name) {
        List<Cluster> inReach = allInReach();
        ParallelTests.Run begun = run.parallelTests().begin(name, inReach);
        evidence.beside(begun);
        evidence.watchCloses();
        ErrorBook.Test errors =
                ErrorBook.beginTest(inReach.stream().map(ClusterAccount::errors).toList());
        synchronized (this) {
            lastOfAll.add(begun);
            lastOfAll.add(errors);
            begunTest = name;
            inReach.forEach(this::announceTest);
        }
    }

    /** The announcement ends before a shared cluster is given to the next test. */
    private void announceTest(Cluster cluster) {
        if (begunTest != null) {
            resources.addLast(RunningTests.of(cluster).begin(begunTest));
        }
    }

    @Override
    public void keepEvidenceIf(BooleanSupplier mayFail) {
        evidence.expectIf(mayFail);
    }

    /** Returns true if this scope itself has such a cluster. */
    boolean declares(Predicate<ClusterDeclaration> which) {
        return running().stream().map(Running::declaration).anyMatch(which);
    }

    /** Returns true if this scope itself has a cluster whose address is in a system property. */
    boolean hasSystemProperty() {
        return declares(declared -> !declared.systemProperty().isEmpty());
    }

    /** Returns the clusters of this scope itself. */
    List<Cluster> ownClusters() {
        return running().stream().map(Running::cluster).distinct().toList();
    }

    /** Sets what else a user can do if a cluster of this scope, or of one within it, needs a system property that is in use. */
    void advise(String sentence) {
        advice = ". " + sentence;
    }

    String advice() {
        return advice.isEmpty() && parent != null ? parent.advice() : advice;
    }

    /** Remembers that a test has ended early, before what its faults were declared for. */
    void onAbortedTest() {
        hasAbortedTest = true;
        if (parent != null) {
            parent.onAbortedTest();
        }
    }

    /** Aborts all tests of this scope with this reason. */
    void refuse(TestAbortedException reason) {
        refusal = reason;
    }

    boolean isRefused() {
        return refusal != null || (parent != null && parent.isRefused());
    }

    /** Throws the reason if the tests of this scope, or of one around it, are aborted. */
    void requireSupported() {
        TestAbortedException reason = refusal;
        if (reason != null) {
            throw reason;
        }
        if (parent != null) {
            parent.requireSupported();
        }
    }

    /**
     * Takes clusters from an owner, which keeps them longer than this scope, instead of starting those with the same
     * names.
     */
    synchronized void takeFrom(OwnedClusters owner) {
        if (owner != owned) {
            clusters.keySet().removeAll(ownedKeys);
            owned = owner;
            owner.declarations().forEach(this::declare);
        }
    }

    /** Delays the start of a class's clusters until its first {@code @BeforeAll} method or its first test. */
    synchronized void startLater() {
        startedLater = true;
    }

    synchronized boolean isStartedLater() {
        return startedLater;
    }

    /** Returns true if the owner has closed its clusters, so that the next test needs new ones. */
    synchronized boolean hasClosedOwner() {
        return owned != null && owned.isClosed();
    }

    /** Returns the declared cluster, and starts it if this has not been done yet. */
    synchronized Cluster declare(ClusterDeclaration declaration) {
        if (owned != null && owned.has(declaration.name())) {
            return declareOwned(owned, declaration);
        }
        Running running = clusters.get(declaration.description());
        if (running == null) {
            refuseSameName(declaration);
            AutoCloseable property = run.reserve(declaration, this);
            resources.addLast(property);
            Lease lease = start(declaration);
            if (declaration.shared()) {
                // Another test may take it at once, so its faults are healed before.
                lastOfAll.add(lease.end());
            }
            running = new Running(declaration, lease.cluster(), declaration.shared() ? () -> {} : lease.end());
            clusters.put(declaration.description(), running);
            announceTest(lease.cluster());
            run.publish(declaration, lease.cluster());
        }
        return running.cluster();
    }

    /** Lets the cluster of a constructor's parameter also be that of a field, and so have the field's name. */
    synchronized void declareAgain(ClusterDeclaration ofField, Cluster cluster) {
        clusters.put(ofField.description(), new Running(ofField, cluster, () -> {}));
    }

    private Lease start(ClusterDeclaration declaration) {
        try {
            Lease lease =
                    declaration.resolving(placeholders).on(run.defaultBackend()).start(run.sharedClusters());
            requireAnotherCluster(lease);
            return lease;
        } catch (UnsupportedByBackendException e) {
            throw run.reported(e) instanceof TestAbortedException aborted ? aborted : e;
        }
    }

    /** Refuses a test that needs several clusters if all of them would be the one cluster that runs already. */
    private void requireAnotherCluster(Lease lease) {
        String clusterId = lease.cluster().clusterId();
        if (run.defaultBackend().resolved() == BackendType.RUNNING
                && clusters.values().stream()
                        .anyMatch(other -> other.cluster().clusterId().equals(clusterId))) {
            Closing closing = new Closing();
            closing.run(lease.end());
            closing.rethrow("disconnect from the running cluster");
            throw new UnsupportedByBackendException(
                    BackendType.RUNNING.toString(),
                    "The test needs several clusters, but only one is running: run it on another backend");
        }
    }

    /** Refuses a nested run of the test, which starts its clusters again, if one of them is a cluster that already runs. */
    synchronized void requireSecondStart() {
        clusters.values().forEach(running -> running.cluster().require(Capability.MANAGE));
        if (parent != null) {
            parent.requireSecondStart();
        }
    }

    /**
     * Owned clusters are identified by name only: classes that share an application declare them in different places.
     */
    private Cluster declareOwned(OwnedClusters owner, ClusterDeclaration declaration) {
        String key = "owned:" + declaration.name();
        ownedKeys.add(key);
        Running running = clusters.get(key);
        if (running == null) {
            resources.addLast(run.reserve(declaration, this, owner.propertyBefore(declaration.name()), owner));
            Lease lease = owner.lease(declaration.name());
            lastOfAll.add(lease.end());
            running = new Running(declaration, lease.cluster(), () -> {});
            clusters.put(key, running);
            run.publish(declaration, lease.cluster());
        } else {
            // The owner has the declaration of the class that started the application. This class may have other
            // checks.
            clusters.put(key, new Running(declaration, running.cluster(), running.end()));
        }
        declaration.announce(running.cluster());
        return running.cluster();
    }

    private void refuseSameName(ClusterDeclaration declaration) {
        for (Running other : clusters.values()) {
            if (!declaration.name().isEmpty()
                    && declaration.name().equals(other.declaration().name())) {
                throw new ParameterResolutionException("Two clusters have the name [" + declaration.name() + "]: "
                        + other.declaration().place() + " and " + declaration.place()
                        + "; give each its own name");
            }
        }
    }

    /** Returns true on the first call for an object in this scope and the scopes around it. */
    synchronized boolean isFirst(Object object) {
        for (TestScope scope = parent; scope != null; scope = scope.parent) {
            if (scope.hasSeen(object)) {
                return false;
            }
        }
        return seen.add(object);
    }

    private synchronized boolean hasSeen(Object object) {
        return seen.contains(object);
    }

    ConstructorArguments constructorArguments() {
        return constructorArguments;
    }

    /** Returns true if a field has got its value from a constructor. Its parameters may have been resolved for the class. */
    boolean isConstructorProperty(Field field, Object testInstance) {
        return constructorArguments.areIn(field, testInstance)
                || (parent != null && parent.isConstructorProperty(field, testInstance));
    }

    boolean isWithin(TestScope other) {
        return this == other || (parent != null && parent.isWithin(other));
    }

    @Override
    public Cluster cluster() {
        return clusterInReach()
                .orElseThrow(
                        () -> new ParameterResolutionException("No cluster is declared: put @KafkaCluster on the test"
                                + " class, or on the test method if only this test uses the cluster"));
    }

    /** Returns the nearest cluster with a name. */
    Cluster clusterNamed(String name, String point) {
        Collection<String> known = new TreeSet<>();
        for (TestScope scope = this; scope != null; scope = scope.parent) {
            for (Running running : scope.running()) {
                if (running.declaration().name().equals(name)) {
                    return running.cluster();
                }
                known.add(running.declaration().name());
            }
        }
        known.remove("");
        throw new IllegalArgumentException("Cannot inject " + point + ": no cluster has the name [" + name + "]; "
                + (known.isEmpty() ? "set it with @KafkaCluster(name = ...)" : "expected one of " + known));
    }

    boolean hasCluster() {
        return !nearest(false).isEmpty() || !nearest(true).isEmpty();
    }

    boolean hasOneNearest() {
        List<Running> nearest = nearest(false);
        return nearest.size() == 1 || (nearest.isEmpty() && nearest(true).size() == 1);
    }

    /** Returns the nearest cluster; empty if there is none. */
    Optional<Cluster> clusterInReach() {
        List<Running> nearest = nearest(false);
        if (nearest.isEmpty()) {
            nearest = nearest(true);
        }
        if (nearest.size() > 1) {
            throw new ParameterResolutionException("Several clusters match: "
                    + nearest.stream()
                            .map(running -> running.declaration().description())
                            .sorted()
                            .toList()
                    + "; keep one, or select one with @FromCluster(\"name\")");
        }
        return nearest.stream().map(Running::cluster).findFirst();
    }

    /** Returns all clusters of this scope and the scopes around it, the outermost first. */
    List<Cluster> allInReach() {
        return List.copyOf(nearMissesInReach().keySet());
    }

    /** Returns the same clusters as {@link #allInReach}, each with what its declaration says of near misses. */
    Map<Cluster, NearMisses> nearMissesInReach() {
        Map<Cluster, NearMisses> all = parent == null ? new LinkedHashMap<>() : parent.nearMissesInReach();
        // A nested class and its outer class may use the same owned cluster.
        running()
                .forEach(running ->
                        all.put(running.cluster(), running.declaration().nearMisses()));
        return all;
    }

    private List<Running> nearest(boolean aside) {
        for (TestScope scope = this; scope != null; scope = scope.parent) {
            List<Running> here = scope.running().stream()
                    .filter(running -> running.declaration().onParameter() == aside)
                    .toList();
            if (!here.isEmpty()) {
                return here;
            }
        }
        return List.of();
    }

    private synchronized List<Running> running() {
        return List.copyOf(clusters.values());
    }

    /**
     * Sets the default settings of all clients that are injected in this scope. {@code @ClientConfig} overrides them.
     */
    void clientSettings(Map<String, String> settings) {
        clientSettings = Map.copyOf(settings);
    }

    @Override
    public Map<String, String> clientSettings() {
        return clientSettings;
    }

    @Override
    public Optional<ApplicationSerdes> applicationSerdes() {
        return applicationSerdes.get();
    }

    @Override
    public synchronized void closeLater(AutoCloseable resource) {
        resources.addLast(resource);
    }

    @Override
    public <T extends AutoCloseable> T shared(Class<T> type, Supplier<T> make) {
        return shared(type, cluster(), make);
    }

    synchronized <T extends AutoCloseable> T shared(Class<T> type, Cluster cluster, Supplier<T> make) {
        return type.cast(shared.computeIfAbsent(new SharedKey(type, cluster), key -> make.get()));
    }

    /**
     * Closes everything in this order: clients, this scope's clusters, shared objects such as {@code Chaos}, owned
     * and shared clusters. {@code Chaos} heals clusters that keep running and skips closed ones. Owned clusters are given back
     * last, because that heals the remaining faults, which no {@code Chaos} knows of.
     */
    @Override
    public void close() {
        evidence.endWatch();
        List<AutoCloseable> order = new ArrayList<>();
        synchronized (this) {
            resources.descendingIterator().forEachRemaining(order::add);
            order.add(() -> evidence.beforeEndOf(allInReach()));
            clusters.values().forEach(running -> order.add(running.end()));
            order.addAll(shared.values());
            order.addAll(lastOfAll);
        }
        Closing closing = new Closing();
        order.forEach(closing::run);
        try {
            closing.rethrow("close the test's clusters and injected objects");
        } catch (AssertionError e) {
            // For example, a fault of an aborted test was never triggered.
            if (!hasAbortedTest) {
                keepEvidence(e);
                throw e;
            }
        } catch (ClusterException e) {
            keepEvidence(e);
            throw e;
        }
    }
}
