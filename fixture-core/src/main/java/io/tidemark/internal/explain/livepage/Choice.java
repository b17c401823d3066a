package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.state.PartitionState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The partition that a browser has chosen, in one view of a cluster. No other one takes its place if it has gone, so that no record
 * is written elsewhere. It also stays chosen while there is no topic, as during a reset.
 *
 * @param all the partitions that can be chosen, which are not those of internal topics
 * @param name empty if there has been nothing to choose
 */
record Choice(ClusterView view, List<PartitionState> all, String name) {
    /** @param asked the name of a partition; empty for the first one */
    static Choice of(Cluster cluster, String asked) {
        ClusterView view = ClusterInternals.running(cluster).view();
        List<PartitionState> all = view.partitions().stream()
                .filter(partition -> !partition.topic().startsWith("__"))
                .toList();
        return new Choice(
                view, all, asked.isEmpty() && !all.isEmpty() ? all.getFirst().name() : asked);
    }

    /** Returns false if no node tells which partitions exist. */
    boolean isKnown() {
        return view.metadata() != null;
    }

    /** Returns the chosen partition; null if it is not among {@link #all}. */
    @Nullable
    PartitionState partition() {
        return all.stream()
                .filter(partition -> partition.name().equals(name))
                .findFirst()
                .orElse(null);
    }
}
