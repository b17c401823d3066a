package io.tidemark;

import io.tidemark.broker.types.ApiStatus;

/**
 * A service that injects faults from a thread of its own. It takes turns with the heals and resets of its cluster, and
 * continues after them.
 *
 * <pre>{@code
 * ClusterInternals.inTurn(cluster, () -> cluster.broker(2).kill());
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public interface FaultPlayer extends ClusterService {
    /** Returns false if it injects no more faults, so that a reset removes it. */
    boolean isPlaying();
}
