package io.tidemark.internal.nodes.backends;

/**
 * Ends a wait for a cluster in which a node has halted by itself. Every loop that waits for a cluster calls it.
 *
 * <pre>{@code
 * while (!isDone()) {
 *     halts.requireNoHalt();
 * }
 * }</pre>
 */
@FunctionalInterface
public interface HaltCheck {
    /** Throws a {@code ClusterException} with the node's reason, unless a disk fault of the test explains the halt. */
    void requireNoHalt();
}
