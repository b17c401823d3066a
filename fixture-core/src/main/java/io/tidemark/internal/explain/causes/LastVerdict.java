package io.tidemark.internal.explain.causes;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The end of the last verdict on a cluster. A verdict aborts input and kills clients on purpose, so nothing before its end
 * is a cause of the test's failure. Thread-safe.
 */
public final class LastVerdict {
    private volatile Optional<End> end = Optional.empty();

    /**
     * @param nanoTime {@link System#nanoTime()} at the end
     * @param page the address of its page; may be empty
     */
    public record End(long nanoTime, boolean hasPassed, String page) {}

    public static void ended(Cluster cluster, boolean hasPassed, String page) {
        of(cluster).end = Optional.of(new End(System.nanoTime(), hasPassed, page));
    }

    /** Returns the last verdict, if it has ended after the start of a test. */
    public static Optional<End> since(Cluster cluster, @Nullable Long startNanos) {
        return of(cluster).end.filter(last -> startNanos == null || last.nanoTime() - startNanos > 0);
    }

    private static LastVerdict of(Cluster cluster) {
        return ClusterInternals.attached(cluster, LastVerdict.class, LastVerdict::new);
    }
}
