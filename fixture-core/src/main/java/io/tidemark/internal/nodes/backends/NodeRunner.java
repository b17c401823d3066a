package io.tidemark.internal.nodes.backends;

import io.tidemark.backend.Backend;
import io.tidemark.broker.faults.event.NodeListener;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The side of a {@link Backend} that the fixture uses: it creates the nodes of a cluster, and removes what they leave. Thread-safe.
 *
 * <pre>{@code
 * BackendNode node = backend.create(spec, listener);
 * node.start().get();
 * }</pre>
 */
public interface NodeRunner extends Backend {
    /**
     * Returns the cluster that the backend connects to instead of starting nodes; empty if it starts them. Its
     * nodes are then {@linkplain #create created} with these ids.
     */
    default Optional<ExistingCluster> existing() {
        return Optional.empty();
    }

    /**
     * Explains why this cluster lacks a capability that others with the same backend have, for error messages. Empty if
     * it does not.
     */
    default String limitation() {
        return "";
    }

    /**
     * Creates a node without starting it. This is called again for each restart. The new run of the node has no faults
     * except those of its disk, which stay on the disk.
     *
     * @param listener receives what the node reports
     */
    BackendNode create(NodeSpec spec, NodeListener listener);

    /**
     * Throws what {@link #create} would throw for configs that only this backend refuses, and changes nothing. It is called
     * before a node is stopped to get these configs.
     */
    default void check(NodeSpec spec) {}

    /**
     * Deletes everything that belongs to a node that was removed from the cluster. A later node with the same id starts
     * from nothing. The node must have ended.
     */
    default void forget(int nodeId) {}

    /** Returns true if the nodes act on the notice that another one has crashed. Otherwise they wait for a timeout. */
    default boolean noticesCrashes() {
        return false;
    }

    /** Returns true if the nodes keep their files elsewhere, and {@link #copyFiles} brings them to this machine. */
    default boolean copiesFiles() {
        return false;
    }

    /**
     * Makes a file or folder in the folder of the cluster a copy of what the nodes have there now. The nodes need not
     * run. Does nothing unless the backend {@linkplain #copiesFiles copies files}.
     */
    default void copyFiles(Path path) {}

    /** Removes what the backend has kept for restarts. Called when the cluster is closed and all nodes have ended. */
    default void releaseCluster() {}
}
