package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;

/**
 * The state of a node.
 *
 * <pre>{@code
 * assertThat(cluster.broker(2).state()).isEqualTo(NodeState.KILLED);
 * }</pre>
 */
@ApiStatus.Stable
public enum NodeState {
    /** Created, but not ready yet. */
    STARTING,
    /** Running normally. */
    RUNNING,
    /** Paused with its sockets open. It does nothing until it is resumed. */
    PAUSED,
    /** Killed. Its files are as they were at that moment. */
    KILLED,
    /** Shut down cleanly. */
    STOPPED,
    /** Stopped because of an error, for example of its disk. Its log says why. */
    FAILED;

    /** Returns true if the node exists and can answer now or after it is resumed. */
    public boolean isUp() {
        return this == RUNNING || this == PAUSED;
    }

    @Override
    public String toString() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }
}
