package io.tidemark.chaos.strike;

import io.tidemark.Cluster;
import io.tidemark.errors.ClusterException;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the leaders of a run's topics to other replicas, and back. */
public final class Leaders {
    private static final Logger LOG = LoggerFactory.getLogger(Leaders.class);
    private static final int MOST_PARTITIONS_OF_A_TOPIC = 3;

    private final Cluster cluster;
    private final List<String> topics;
    private final List<PartitionState> moved = new ArrayList<>();

    public Leaders(Cluster cluster, List<String> topics) {
        this.cluster = cluster;
        this.topics = topics;
    }

    public boolean canMove() {
        return !movable().isEmpty();
    }

    private List<PartitionState> movable() {
        return cluster.partitionsNow().stream()
                .filter(partition ->
                        topics.contains(partition.topic()) && partition.partition() < MOST_PARTITIONS_OF_A_TOPIC)
                .filter(partition ->
                        partition.leader().isPresent() && partition.isr().size() > 1)
                .toList();
    }

    /** Returns the partitions that have got another leader. */
    List<String> move() {
        for (PartitionState partition : movable()) {
            attempt(() -> {
                cluster.leadership().move(partition.topic(), partition.partition());
                moved.add(partition);
            });
        }
        return moved.stream().map(PartitionState::name).toList();
    }

    void moveBack() {
        moved.forEach(before -> attempt(() -> cluster.leadership()
                .elect(before.topic(), before.partition(), before.leader().getAsInt())));
        moved.clear();
    }

    /** A fault that the test has left active may prevent an election, which is no reason to fail the test. */
    private static void attempt(Runnable election) {
        try {
            election.run();
        } catch (ClusterException | IllegalStateException | UnsupportedOperationException e) {
            LOG.warn("A leader stays where it is: {}", e.getMessage());
        }
    }
}
