package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.Cluster;
import io.tidemark.errors.ClusterException;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers the leaders of partitions, and elects them again. The heal of a {@code Chaos} would elect the preferred ones. */
public final class Leaders {
    private static final Logger LOG = LoggerFactory.getLogger(Leaders.class);

    private final Cluster cluster;
    private final List<PartitionState> before = new ArrayList<>();

    Leaders(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the partitions of the test's topics that can get another leader. */
    public static List<PartitionState> movable(Cluster cluster) {
        return cluster.partitionsNow().stream()
                .filter(partition -> !partition.topic().startsWith("__"))
                .filter(partition ->
                        partition.leader().isPresent() && partition.isr().size() > 1)
                .toList();
    }

    void remember(PartitionState partition) {
        before.add(partition);
    }

    void restore() {
        for (PartitionState partition : before) {
            try {
                cluster.leadership()
                        .elect(
                                partition.topic(),
                                partition.partition(),
                                partition.leader().getAsInt());
            } catch (ClusterException
                    | IllegalArgumentException
                    | IllegalStateException
                    | UnsupportedOperationException e) {
                LOG.warn("The leader of {} stays where it is: {}", partition.name(), e.getMessage());
            }
        }
        before.clear();
    }
}
