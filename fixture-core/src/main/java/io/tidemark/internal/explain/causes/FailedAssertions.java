package io.tidemark.internal.explain.causes;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.ClusterWork;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.support.failures.CauseChain;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Remembers the last assertions that have failed on a cluster, so that their errors need not carry anything. Thread-safe. */
public final class FailedAssertions {
    private static final int MOST_KEPT = 8;
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int PAUSE_FACTOR = 20;

    private final Deque<Failed> last = new ArrayDeque<>();
    private volatile long nextReadingNanos = System.nanoTime();

    /**
     * @param hasToldCause true if its message names a cause
     * @param moment null if the cluster could not be read
     */
    public record Failed(
            WeakReference<Throwable> error,
            Mismatch mismatch,
            boolean hasToldCause,
            @Nullable Moment moment) {}

    /** Notes that an assertion fails now, and returns its error unchanged. */
    public static AssertionError note(Cluster cluster, AssertionError error, Mismatch mismatch, boolean hasToldCause) {
        ClusterWork.localClients(cluster).noteUse(mismatch.topic());
        FailedAssertions all = of(cluster);
        all.add(new Failed(new WeakReference<>(error), mismatch, hasToldCause, all.momentOf(cluster)));
        return error;
    }

    /** Returns the assertion behind the failure of a test, which Awaitility or {@code assertAll} may have wrapped. */
    public static Optional<Failed> behind(Cluster cluster, Throwable failure) {
        return CauseChain.of(failure, FailedAssertions::wrappedBy).stream()
                .flatMap(error -> of(cluster).find(error).stream())
                .findFirst();
    }

    private static @Nullable Throwable wrappedBy(Throwable error) {
        return error.getClass().getName().equals("org.opentest4j.MultipleFailuresError")
                        && error.getSuppressed().length > 0
                ? error.getSuppressed()[0]
                : error.getCause();
    }

    private static FailedAssertions of(Cluster cluster) {
        return ClusterInternals.attached(cluster, FailedAssertions.class, FailedAssertions::new);
    }

    /** A passing test may repeat an assertion until it holds. A cluster that is slow to answer must not use up its time. */
    private @Nullable Moment momentOf(Cluster cluster) {
        long startNanos = System.nanoTime();
        try {
            return startNanos - nextReadingNanos < 0 || cluster.isClosed() || !ClusterAccount.isKept(cluster)
                    ? null
                    : Moment.of(
                            cluster,
                            ClusterAccount.of(cluster),
                            cluster.partitionsNow(),
                            ClusterAccount.groups(cluster));
        } catch (RuntimeException | LinkageError e) {
            // The error of the assertion matters more. The evidence reads the cluster again, and reports what fails
            // then.
            return null;
        } finally {
            long tookNanos = System.nanoTime() - startNanos;
            if (tookNanos > SLOW_NANOS) {
                nextReadingNanos = startNanos + PAUSE_FACTOR * tookNanos;
            }
        }
    }

    private synchronized void add(Failed failed) {
        last.removeIf(earlier -> earlier.error().refersTo(null));
        last.addFirst(failed);
        if (last.size() > MOST_KEPT) {
            last.removeLast();
        }
    }

    private synchronized Optional<Failed> find(Throwable error) {
        return last.stream().filter(failed -> failed.error().refersTo(error)).findFirst();
    }
}
