package io.tidemark.internal.modules;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells a kill test of each exact claim that passes on a cluster. A claim is exact if one more record can make it false, as for
 * {@code hasValues} and unlike {@code containsValues}. Thread-safe.
 *
 * <pre>{@code
 * ExactClaims.of(cluster).listen((topic, checkAgain) -> checkAgain.ifPresent(claims::add));
 * }</pre>
 */
public final class ExactClaims {
    private volatile @Nullable BiConsumer<String, Optional<Runnable>> listener;

    private ExactClaims() {}

    public static ExactClaims of(Cluster cluster) {
        return ClusterInternals.attached(cluster, ExactClaims.class, ExactClaims::new);
    }

    /**
     * Sets the only listener, or removes it with null. It gets the topic of each claim, and the check of an exact one. It runs in the
     * thread of the assertion, and may wait or throw.
     */
    public void listen(@Nullable BiConsumer<String, Optional<Runnable>> next) {
        listener = next;
    }

    /**
     * Says that an exact claim has passed.
     *
     * @param checkAgain checks the claim on the records as they are then, and throws its {@link AssertionError} if it is false. It
     *     waits for no application, and may be run many times, also after the test method
     */
    public void onPassed(String topic, Runnable checkAgain) {
        tell(topic, Optional.of(checkAgain));
    }

    /** Says that a claim has passed that further records leave true. It may expect a record that outdates an exact claim. */
    public void onInexactPassed(String topic) {
        tell(topic, Optional.empty());
    }

    private void tell(String topic, Optional<Runnable> checkAgain) {
        BiConsumer<String, Optional<Runnable>> current = listener;
        if (current != null) {
            current.accept(topic, checkAgain);
        }
    }
}
