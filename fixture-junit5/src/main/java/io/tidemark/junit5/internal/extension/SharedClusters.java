package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.ClusterService;
import io.tidemark.TestMistakes;
import io.tidemark.broker.config.SecurityConfigs;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.layout.DeclaredLayout;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.junit5.internal.extension.ClusterDeclaration.Lease;
import io.tidemark.settings.ClusterSpec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pool of clusters that tests reuse. A cluster is used by one test or class at a time, so tests that run in parallel
 * get different ones. All are closed at the end of the test run. Thread-safe.
 */
final class SharedClusters implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedClusters.class);

    private final Map<String, Deque<Cluster>> idle = new HashMap<>();

    /**
     * Returns an idle cluster with equal settings after a reset, or a new one if there is none. An idle connection to a
     * cluster that already runs would keep its topics there, and other tests could not declare them.
     */
    Lease lease(Cluster.Builder builder) {
        if (!builder.startsNodes()) {
            Cluster connected = builder.start();
            return new Lease(connected, connected);
        }
        String key = builder.toString();
        Cluster cluster = takeIdle(key);
        while (cluster != null && !isReset(cluster)) {
            cluster = takeIdle(key);
        }
        Cluster leased = cluster == null ? builder.start() : cluster;
        return new Lease(leased, isReusable(ClusterSpec.of(builder), leased) ? () -> giveBack(key, leased) : leased);
    }

    /** Any later test may need a fixed port. A reset cannot remove delegation tokens, which only their owners may expire. */
    private static boolean isReusable(ClusterSpec spec, Cluster cluster) {
        return !DeclaredLayout.of(
                                spec.config(),
                                spec.brokers(),
                                spec.security().security().protocol())
                        .hasFixedPort()
                && cluster.services().all().stream().noneMatch(ClusterService::hasFixedPort)
                && !spec.config().containsKey(SecurityConfigs.DELEGATION_TOKEN_SECRET_KEY);
    }

    private static boolean isReset(Cluster cluster) {
        try {
            cluster.reset();
            return true;
        } catch (ClusterException | IllegalStateException e) {
            LOG.warn("{} could not be reset for the next test and is replaced by a new one", cluster, e);
            cluster.close();
            return false;
        }
    }

    private synchronized @Nullable Cluster takeIdle(String key) {
        Deque<Cluster> waiting = idle.get(key);
        return waiting == null ? null : waiting.pollLast();
    }

    private void giveBack(String key, Cluster cluster) {
        try {
            TestMistakes.of(cluster).requireNoneOutsideOfTests();
        } finally {
            addIdle(key, cluster);
        }
    }

    private synchronized void addIdle(String key, Cluster cluster) {
        if (!cluster.isClosed()) {
            idle.computeIfAbsent(key, any -> new ArrayDeque<>()).addLast(cluster);
        }
    }

    @Override
    public synchronized void close() {
        Closing closing = new Closing();
        idle.values().forEach(waiting -> waiting.forEach(closing::run));
        idle.clear();
        closing.rethrow("close the clusters that tests shared");
    }
}
