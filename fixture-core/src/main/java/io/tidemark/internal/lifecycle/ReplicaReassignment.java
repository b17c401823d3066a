package io.tidemark.internal.lifecycle;

import io.tidemark.internal.lifecycle.LeaderElection.Assignment;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.HashMap;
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
        List<Assignment> plan = plan(held());
        new LeaderElection(nodes).assign(plan);
        Readiness.awaitNothing(
                nodes, () -> unfinished(plan), "Broker " + brokerId + " still holds replicas", nodes.timeoutMs());
    }

    private List<Unfinished> unfinished(List<Assignment> plan) {
        ClusterView view = nodes.view();
        Map<List<Integer>, List<Integer>> remaining = new HashMap<>();
        List<Unfinished> unfinished = new ArrayList<>();
        for (Assignment move : plan) {
            List<Integer> replicas = move.replicas();
            PartitionState now =
                    view.partitionOrNull(move.state().topic(), move.state().partition());
            List<Integer> awaited = remaining.computeIfAbsent(replicas, nodes.connectivity()::remainingOf);
            if (now != null && !(now.replicaIds().equals(replicas) && now.isr().containsAll(awaited))) {
                unfinished.add(new Unfinished(replicas, now));
            }
        }
        return unfinished;
    }

    private record Unfinished(List<Integer> replicas, PartitionState now) {
        @Override
        public String toString() {
            return "of " + replicas + " for " + now;
        }
    }

    private List<Assignment> plan(List<PartitionState> moving) {
        Map<Integer, Integer> loads = new TreeMap<>();
        nodes.runningBrokerIds().stream().filter(id -> id != brokerId).forEach(id -> loads.put(id, 0));
        nodes.view()
                .partitions()
                .forEach(state ->
                        state.replicaIds().forEach(id -> loads.computeIfPresent(id, (key, count) -> count + 1)));
        List<Assignment> plan = new ArrayList<>();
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
            plan.add(new Assignment(state, replicas));
        }
        return plan;
    }
}
