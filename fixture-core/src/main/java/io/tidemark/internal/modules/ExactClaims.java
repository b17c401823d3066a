package io.tidemark.internal.modules;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells a kill test of each exact claim that passes on a cluster. A claim is exact if one more record can make it false, as for
 * {@code hasValues} and unlike {@code containsValues}. Thread-safe.
 *
 * <pre>{@code
 * ExactClaims.of(cluster).listen(checkAgain -> claims.add(checkAgain));
 * }</pre>
 */
public final class ExactClaims {
    private volatile @Nullable Consumer<Runnable> listener;

    private ExactClaims() {}

    public static ExactClaims of(Cluster cluster) {
        return ClusterInternals.attached(cluster, ExactClaims.class, ExactClaims::new);
    }

    /** Sets the only listener, or removes it with null. It runs in the thread of the assertion, and may wait or throw. */
    public void listen(@Nullable Consumer<Runnable> next) {
        listener = next;
    }

    /**
     * Says that an exact claim has passed.
     *
     * @param checkAgain checks the claim on the records as they are then, and throws its {@link AssertionError} if it is false. It
     *     waits for no application, and may be run many times, also after the test method
     */
    public void onPassed(Runnable checkAgain) {
        Consumer<Runnable> current = listener;
        if (current != null) {
            current.accept(checkAgain);
        }
    }
}
