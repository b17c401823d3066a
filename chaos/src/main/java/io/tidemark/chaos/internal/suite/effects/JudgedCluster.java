package io.tidemark.chaos.internal.suite.effects;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** What the judgements of one cluster share. Thread-safe. */
final class JudgedCluster {
    final AtomicInteger runningTests = new AtomicInteger();
    final AtomicInteger begunTests = new AtomicInteger();

    /** The group, the topic, the place and the kind of each effect. One more delivery is enough to report it for another test. */
    final Set<List<String>> confirmed = ConcurrentHashMap.newKeySet();

    static JudgedCluster of(Cluster cluster) {
        return ClusterInternals.attached(cluster, JudgedCluster.class, JudgedCluster::new);
    }
}
