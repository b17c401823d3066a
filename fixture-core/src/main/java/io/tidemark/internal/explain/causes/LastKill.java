package io.tidemark.internal.explain.causes;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import java.util.Optional;

/** The moment at which a kill test has last killed the application of a cluster. What follows from that is no mistake of it. Thread-safe. */
public final class LastKill {
    private volatile Optional<Long> nanoTime = Optional.empty();

    public static void note(Cluster cluster) {
        of(cluster).nanoTime = Optional.of(System.nanoTime());
    }

    /** Returns its {@link System#nanoTime()}, if it came after the start of a test. */
    public static Optional<Long> since(Cluster cluster, long startNanos) {
        return of(cluster).nanoTime.filter(last -> last - startNanos > 0);
    }

    private static LastKill of(Cluster cluster) {
        return ClusterInternals.attached(cluster, LastKill.class, LastKill::new);
    }
}
