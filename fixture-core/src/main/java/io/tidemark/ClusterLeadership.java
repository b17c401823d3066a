package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.lifecycle.LeaderElection;
import io.tidemark.state.PartitionState;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Changes the leaders of partitions. The controller elects them, as for an operator's tools. On return the new leader
 * has taken over, and the former one has stepped down unless a fault keeps it from learning of that. Thread-safe.
 *
 * <p>In a test, prefer {@code chaos.leadership()}, which is built on this class.
 *
 * <pre>{@code
 * cluster.leadership().elect("orders", 0, 3);
 * cluster.leadership().shuffle(42);
 * cluster.leadership().electPreferred();
 * }</pre>
 */
@ApiStatus.Stable
public final class ClusterLeadership {
    private final Cluster cluster;
    private final LeaderElection election;

    ClusterLeadership(Cluster cluster) {
        this.cluster = cluster;
        this.election = cluster.running().election();
    }

    /**
     * Elects a replica from the ISR as the leader of a partition. The assignment, and with it the preferred leader,
     * stays the same.
     *
     * @throws IllegalStateException if the broker is not in the ISR
     * @throws ClusterException if the broker is not elected in time
     */
    public void elect(String topic, int partition, int brokerId) {
        PartitionState state = cluster.view().partition(topic, partition);
        if (state.leader().isPresent() && state.leader().getAsInt() == brokerId) {
            return;
        }
        if (!state.isr().contains(brokerId)) {
            throw new IllegalStateException("Broker [" + brokerId + "] cannot be elected to lead " + topic + "-"
                    + partition + ": it is not in the ISR " + state.isr()
                    + "; wait for it, or electUnclean where there is no leader.\n" + state);
        }
        election.elect(state, brokerId);
        cluster.running().failover().afterElection(cluster.view().partition(topic, partition));
        cluster.faultLog()
                .add(
                        topic + "-" + partition,
                        "broker " + brokerId + " elected on purpose",
                        "Broker " + brokerId + " was made the leader of " + topic + "-" + partition + ".");
    }

    /**
     * Elects a replica that is not in the ISR, for a partition that has no leader. Records that this replica lacks are
     * lost.
     *
     * @return the new leader
     * @throws ClusterException if no replica is elected, for example because the partition has a leader
     */
    public int electUnclean(String topic, int partition) {
        int leader = election.electUnclean(topic, partition);
        cluster.running().failover().afterElection(cluster.view().partition(topic, partition));
        cluster.faultLog()
                .add(
                        topic + "-" + partition,
                        "broker " + leader + " elected unclean on purpose",
                        "Broker " + leader + " was made the leader of " + topic + "-" + partition
                                + " by an unclean election.");
        return leader;
    }

    /**
     * Elects the preferred leader of every partition, which is the first replica of its assignment, if that replica is
     * in the ISR.
     */
    public void electPreferred() {
        for (PartitionState state : cluster.view().partitions()) {
            int preferred = state.replicas().get(0).brokerId();
            if (state.isr().contains(preferred)
                    && !cluster.members().connectivity().isCutOff(preferred)) {
                electAny(state, List.of(preferred), 0);
            }
        }
    }

    /**
     * Elects a different leader from the ISR for every partition whose ISR has more than one replica, including
     * internal topics.
     *
     * @param seed determines which replicas are elected
     * @return the number of partitions that have another leader now
     */
    public int shuffle(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int moved = 0;
        for (PartitionState state : cluster.view().partitions()) {
            List<Integer> others = othersInSync(state);
            if (!others.isEmpty()
                    && electAny(state, others, random.nextInt(others.size())).isPresent()) {
                moved++;
            }
        }
        return moved;
    }

    /**
     * Changes the leader of a partition several times in a row, each time to the next broker in the ISR.
     *
     * @throws IllegalStateException if the ISR has no other replica
     */
    public void flap(String topic, int partition, int times) {
        for (int i = 0; i < times; i++) {
            move(topic, partition);
        }
    }

    /**
     * Elects another replica from the ISR as the leader: the one with the next higher broker id, or the lowest.
     *
     * @return the new leader
     * @throws IllegalStateException if the ISR has no other replica
     */
    public int move(String topic, int partition) {
        PartitionState state = cluster.view().partition(topic, partition);
        List<Integer> others = othersInSync(state);
        int now = state.leader().orElse(-1);
        int next = others.stream()
                .filter(id -> id > now)
                .findFirst()
                .map(others::indexOf)
                .orElse(0);
        return electAny(state, others, next)
                .orElseThrow(() -> new IllegalStateException("No other broker can lead " + topic + "-" + partition
                        + ": the ISR has no other one.\n" + state));
    }

    /** Elects the candidate at an index, or the next one if a fault ends it first. Returns the one that was elected. */
    private Optional<Integer> electAny(PartitionState state, List<Integer> candidates, int first) {
        for (int i = 0; i < candidates.size(); i++) {
            int id = candidates.get((first + i) % candidates.size());
            Optional<Integer> elected = !cluster.members().has(id)
                    ? Optional.empty()
                    : cluster.members().broker(id).unlessEnded(() -> {
                        elect(state.topic(), state.partition(), id);
                        return id;
                    });
            if (elected.isPresent()) {
                return elected;
            }
        }
        return Optional.empty();
    }

    private static List<Integer> othersInSync(PartitionState state) {
        return state.isr().stream()
                .filter(id -> state.leader().isEmpty() || state.leader().getAsInt() != id)
                .toList();
    }

    @Override
    public String toString() {
        return "leadership of " + cluster;
    }
}
