package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.TestMistakes;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.internal.extension.ClusterDeclaration.Lease;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Running clusters that a {@link ClusterOwner} keeps for several test classes and closes itself. When the last class
 * that uses a cluster has ended, the cluster's faults are healed; topics, records and groups are kept. Thread-safe.
 *
 * <pre>{@code
 * OwnedClusters clusters = DeclaredClusters.of(testClass).start();
 * clusters.main().bootstrapServers();
 * clusters.close(); // after the application
 * }</pre>
 */
public final class OwnedClusters implements AutoCloseable {
    private final Map<String, Owned> byName = new LinkedHashMap<>();

    /** A cluster with the number of test classes that currently use it. */
    private static final class Owned {
        private final ClusterDeclaration declaration;
        private final Cluster cluster;
        private final @Nullable String propertyBefore;
        private int users;
        private boolean wasLent;

        Owned(ClusterDeclaration declaration, Cluster cluster) {
            this.declaration = declaration;
            this.cluster = cluster;
            this.propertyBefore =
                    declaration.systemProperty().isEmpty() ? null : System.getProperty(declaration.systemProperty());
        }
    }

    private OwnedClusters() {}

    static OwnedClusters start(Map<String, ClusterDeclaration> declarations) {
        OwnedClusters started = new OwnedClusters();
        try {
            declarations.forEach((name, declaration) -> started.byName.put(name, started(declaration)));
            return started;
        } catch (RuntimeException | Error e) {
            started.close();
            throw e;
        }
    }

    private static Owned started(ClusterDeclaration declaration) {
        Owned owned = new Owned(declaration, declaration.start());
        if (!declaration.systemProperty().isEmpty()) {
            System.setProperty(declaration.systemProperty(), owned.cluster.bootstrapServers());
        }
        return owned;
    }

    /** Returns the cluster without a name, or the first declared one if all have names. */
    public Cluster main() {
        Owned unnamed = byName.get("");
        return unnamed == null ? byName.values().iterator().next().cluster : unnamed.cluster;
    }

    /** Returns all clusters by name. A cluster without a name has the empty string as its key. */
    public Map<String, Cluster> byName() {
        Map<String, Cluster> clusters = new LinkedHashMap<>();
        byName.forEach((name, owned) -> clusters.put(name, owned.cluster));
        return clusters;
    }

    /**
     * Returns the clusters' addresses by the names of their
     * {@linkplain KafkaCluster#systemProperty() system properties}.
     */
    public Map<String, String> addressesByProperty() {
        Map<String, String> addresses = new TreeMap<>();
        for (Owned owned : byName.values()) {
            if (!owned.declaration.systemProperty().isEmpty()) {
                addresses.put(owned.declaration.systemProperty(), owned.cluster.bootstrapServers());
            }
        }
        return addresses;
    }

    Collection<ClusterDeclaration> declarations() {
        return byName.values().stream().map(owned -> owned.declaration).toList();
    }

    boolean isClosed() {
        return byName.values().stream().allMatch(owned -> owned.cluster.isClosed());
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    /** Returns the value that a cluster's system property had before the cluster started; null if it was not set. */
    @Nullable
    String propertyBefore(String name) {
        return owned(name).propertyBefore;
    }

    /** Lends a cluster to one test class. The cluster is healed when the last lease ends. */
    synchronized Lease lease(String name) {
        Owned owned = owned(name);
        if (owned.cluster.isClosed()) {
            throw new IllegalStateException(owned.declaration.place() + ": " + owned.cluster
                    + " was closed by a test, but the application that this class shares with it still uses it."
                    + " Do not close the cluster, or end the application too (Spring: @DirtiesContext)");
        }
        if (owned.users == 0 && owned.wasLent) {
            // The application may have been paused while a broker was down. Its consumers could not leave their groups.
            owned.cluster.groups().expireDisconnectedMembers();
        }
        owned.users++;
        owned.wasLent = true;
        return new Lease(owned.cluster, () -> giveBack(owned));
    }

    private Owned owned(String name) {
        Owned owned = byName.get(name);
        if (owned == null) {
            throw new IllegalArgumentException(
                    "No cluster has the name [" + name + "]; expected one of " + byName.keySet());
        }
        return owned;
    }

    /**
     * Heals the faults of all clusters that no more than one test class uses. An owner calls this before it pauses or
     * stops the application.
     */
    public synchronized void heal() {
        byName.values().stream().filter(owned -> owned.users <= 1).forEach(OwnedClusters::heal);
    }

    /**
     * Returns true if a test has restarted a node with other configs, in a cluster that no more than one test class uses. An
     * owner then closes the clusters, because the next class expects the declared configs.
     */
    public synchronized boolean hasChangedConfigs() {
        return byName.values().stream()
                .filter(owned -> owned.users <= 1 && !owned.cluster.isClosed())
                .flatMap(owned -> owned.cluster.nodes().stream())
                .anyMatch(node -> !node.changedConfigs().isEmpty());
    }

    private static void heal(Owned owned) {
        if (!owned.cluster.isClosed()) {
            owned.cluster.heal();
        }
    }

    private synchronized void giveBack(Owned owned) {
        owned.users--;
        if (owned.users == 0) {
            heal(owned);
            TestMistakes.of(owned.cluster).requireNoneOutsideOfTests();
        }
    }

    /** Closes all clusters. Further calls have no effect. */
    @Override
    public void close() {
        Closing closing = new Closing();
        List.copyOf(byName.values()).forEach(owned -> closing.run(owned.cluster));
        closing.rethrow("close the clusters of an application");
    }
}
