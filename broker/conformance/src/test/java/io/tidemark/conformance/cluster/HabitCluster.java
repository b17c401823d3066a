package io.tidemark.conformance.cluster;

import io.tidemark.Cluster;
import io.tidemark.ClusterHabits;
import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.ExistingCluster;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.settings.Habit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Hands the nodes of the test kit to a {@link Cluster} of the fixture, which gives them the habits of {@code tidemark.manners}. */
record HabitCluster(String clusterId, Map<Integer, SuiteNode> nodes, Set<Capability> capabilities)
        implements NodeRunner {
    private static final Set<Habit> HABITS = Habit.parse(System.getProperty(Habit.PROPERTY, ""));

    static boolean isWanted() {
        return !HABITS.isEmpty();
    }

    /** Starts all nodes. The habits end with the cluster. */
    Cluster start() {
        Cluster cluster = Cluster.builder().brokers(1).start(this);
        ClusterHabits.on(cluster, HABITS);
        return cluster;
    }

    @Override
    public String name() {
        return "test kit";
    }

    @Override
    public Optional<ExistingCluster> existing() {
        SortedMap<Integer, String> brokers = new TreeMap<>();
        nodes.values().stream()
                .filter(SuiteNode::isBroker)
                .forEach(node -> brokers.put(node.id(), "localhost:" + node.port("EXTERNAL")));
        List<Integer> voters = nodes.values().stream()
                .filter(SuiteNode::isController)
                .map(SuiteNode::id)
                .toList();
        return Optional.of(new ExistingCluster(clusterId, brokers, voters, Map.of()));
    }

    @Override
    public BackendNode create(NodeSpec spec, NodeListener listener) {
        return nodes.get(spec.nodeId()).newRun(listener);
    }
}
