package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.lifecycle.LeaderElection;
import io.tidemark.internal.lifecycle.LeaderElection.NewLeader;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.state.EventDetail.Action;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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
        NewLeader wanted = new NewLeader(stateOf(topic, partition), brokerId);
        elect(List.of(wanted));
        record(wanted);
    }

    private void elect(List<NewLeader> wanted) {
        List<NewLeader> changes =
                wanted.stream().filter(ClusterLeadership::isChange).toList();
        if (changes.isEmpty()) {
            return;
        }
        for (NewLeader change : changes) {
            PartitionState state = change.state();
            if (!state.isr().contains(change.brokerId())) {
                throw new IllegalStateException("Broker [" + change.brokerId() + "] cannot be elected to lead "
                        + state.name() + ": it is not in the ISR " + state.isr()
                        + "; wait for it, or electUnclean where there is no leader.\n" + state);
            }
        }
        election.elect(changes);
        ClusterView after = election.viewOf(changes);
        cluster.running()
                .failover()
                .afterElections(changes.stream().map(change -> change.in(after)).toList());
    }

    private static boolean isChange(NewLeader wanted) {
        return !wanted.state().leader().equals(OptionalInt.of(wanted.brokerId()));
    }

    private void record(NewLeader elected) {
        if (isChange(elected)) {
            String name = elected.state().name();
            cluster.faultLog()
                    .add(
                            name,
                            "broker " + elected.brokerId() + " elected on purpose",
                            "Broker " + elected.brokerId() + " was made the leader of " + name + ".");
        }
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
        cluster.running().failover().afterElections(List.of(stateOf(topic, partition)));
        cluster.faultLog()
                .add(
                        Action.UNCLEAN_ELECTION,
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
        List<Integer> reachable = cluster.members().brokerIds().stream()
                .filter(id -> !cluster.members().connectivity().isCutOff(id))
                .toList();
        List<Ballot> ballots = new ArrayList<>();
        for (PartitionState state : cluster.view().partitions()) {
            int preferred = state.replicas().getFirst().brokerId();
            if (state.isr().contains(preferred) && reachable.contains(preferred)) {
                ballots.add(new Ballot(state, List.of(preferred), 0));
            }
        }
        electAny(ballots);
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
        List<Ballot> ballots = new ArrayList<>();
        for (PartitionState state : cluster.view().partitions()) {
            List<Integer> others = othersInSync(state);
            if (!others.isEmpty()) {
                ballots.add(new Ballot(state, others, random.nextInt(others.size())));
            }
        }
        return electAny(ballots).size();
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
        PartitionState state = stateOf(topic, partition);
        List<Integer> others = othersInSync(state);
        int now = state.leader().orElse(-1);
        int next = others.stream()
                .filter(id -> id > now)
                .findFirst()
                .map(others::indexOf)
                .orElse(0);
        return electAny(List.of(new Ballot(state, others, next))).stream()
                .map(NewLeader::brokerId)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No other broker can lead " + topic + "-" + partition
                        + ": the ISR has no other one.\n" + state));
    }

    /** @param first the index of the candidate that is tried first */
    private record Ballot(PartitionState state, List<Integer> candidates, int first) {
        Optional<NewLeader> choose(Set<Integer> available) {
            return IntStream.range(0, candidates.size())
                    .mapToObj(i -> candidates.get((first + i) % candidates.size()))
                    .filter(available::contains)
                    .findFirst()
                    .map(id -> new NewLeader(state, id));
        }
    }

    /** Elects the first candidate of each ballot, or the next one if a fault ends it first. Returns those that were elected. */
    private List<NewLeader> electAny(List<Ballot> ballots) {
        Map<Node, BackendNode> runs = new HashMap<>();
        cluster.members().brokers().forEach(broker -> runs.put(broker, broker.current()));
        for (boolean isRepeated = false; ; isRepeated = true) {
            runs.entrySet().removeIf(run -> run.getKey().hasEnded(run.getValue()));
            Set<Integer> available = runs.keySet().stream().map(Node::id).collect(Collectors.toSet());
            List<NewLeader> chosen = ballots.stream()
                    .flatMap(ballot -> ballot.choose(available).stream())
                    .toList();
            try {
                elect(isRepeated ? withCurrentStates(chosen) : chosen);
                chosen.forEach(this::record);
                return chosen;
            } catch (ClusterException | IllegalStateException e) {
                List<Node> ended = runs.entrySet().stream()
                        .filter(run -> run.getKey().hasEnded(run.getValue()))
                        .map(Map.Entry::getKey)
                        .filter(broker -> chosen.stream().anyMatch(leader -> leader.brokerId() == broker.id()))
                        .toList();
                if (ended.isEmpty() || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                ended.forEach(Node::requireNoHalt);
            }
        }
    }

    private List<NewLeader> withCurrentStates(List<NewLeader> leaders) {
        ClusterView view = election.viewOf(leaders);
        return leaders.stream()
                .map(leader -> new NewLeader(leader.in(view), leader.brokerId()))
                .toList();
    }

    private PartitionState stateOf(String topic, int partition) {
        return cluster.members().view(topic, partition).partition(topic, partition);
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
