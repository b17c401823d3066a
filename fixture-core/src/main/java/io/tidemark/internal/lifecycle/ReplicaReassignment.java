package io.tidemark.internal.lifecycle;

import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Moves the replicas of a broker to the running brokers that hold the fewest. */
final class ReplicaReassignment {
    private final ClusterNodes nodes;
    private final int brokerId;

    ReplicaReassignment(ClusterNodes nodes, int brokerId) {
        this.nodes = nodes;
        this.brokerId = brokerId;
    }

    /** Returns the partitions whose assignment contains the broker. */
    List<PartitionState> held() {
        return nodes.view().partitions().stream()
                .filter(state -> state.replicaIds().contains(brokerId))
                .toList();
    }

    /** Returns for example {@code orders-0, orders-2}. */
    static String names(List<PartitionState> partitions) {
        return partitions.stream().map(PartitionState::name).collect(Collectors.joining(", "));
    }

    /** Moves all replicas. On return the broker holds none, and every moved replica is in sync. */
    void run() {
        List<PartitionState> moving = held();
        Map<PartitionState, List<Integer>> plan = plan(moving);
        LeaderElection election = new LeaderElection(nodes);
        plan.forEach((state, replicas) -> election.assign(state.topic(), state.partition(), replicas));
        Readiness.awaitNothing(
                nodes,
                () -> plan.entrySet().stream()
                        .map(move -> unfinished(move.getKey(), move.getValue()))
                        .filter(text -> !text.isEmpty())
                        .toList(),
                "Broker " + brokerId + " still holds replicas",
                nodes.timeoutMs());
    }

    private String unfinished(PartitionState before, List<Integer> replicas) {
        PartitionState now = nodes.view().partitionOrNull(before.topic(), before.partition());
        return now == null
                        || (now.replicaIds().equals(replicas)
                                && now.isr().containsAll(nodes.connectivity().remainingOf(replicas)))
                ? ""
                : "of " + replicas + " for " + now;
    }

    private Map<PartitionState, List<Integer>> plan(List<PartitionState> moving) {
        Map<Integer, Integer> loads = new TreeMap<>();
        nodes.runningBrokerIds().stream().filter(id -> id != brokerId).forEach(id -> loads.put(id, 0));
        nodes.view().partitions().forEach(state -> state.replicaIds()
                .forEach(id -> loads.computeIfPresent(id, (key, count) -> count + 1)));
        Map<PartitionState, List<Integer>> plan =
                new TreeMap<>(Comparator.comparing(PartitionState::topic).thenComparing(PartitionState::partition));
        for (PartitionState state : moving) {
            List<Integer> replicas = new ArrayList<>(state.replicaIds());
            int target = loads.entrySet().stream()
                    .filter(load -> !replicas.contains(load.getKey()))
                    .min(Map.Entry.comparingByValue())
                    .orElseThrow(() -> new IllegalStateException("Broker [" + brokerId + "] cannot be removed: no other"
                            + " broker that runs is free to take its replica of " + names(List.of(state))
                            + "; add a broker first.\n" + state))
                    .getKey();
            loads.merge(target, 1, Integer::sum);
            replicas.set(replicas.indexOf(brokerId), target);
            plan.put(state, replicas);
        }
        return plan;
    }
}
