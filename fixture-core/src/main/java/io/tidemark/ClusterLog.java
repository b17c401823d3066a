package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.nodes.journal.JournalEntry;
import java.util.List;

/**
 * Gives other modules the log of a cluster without the cost of its whole timeline. Thread-safe.
 *
 * <pre>{@code
 * ClusterLog.of(cluster).forEach(line -> System.out.println(line.text()));
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ClusterLog {
    private ClusterLog() {}

    /** Returns the newest lines of all nodes, each as the same object in every call. They outlive the cluster. */
    public static List<JournalEntry> of(Cluster cluster) {
        return cluster.journal().lines();
    }
}
