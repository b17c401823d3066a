package io.tidemark.conformance.cluster;

import io.tidemark.Cluster;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.faults.control.BrokerCommand;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.settings.BackendType;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import kafka.server.SharedServer;
import org.jspecify.annotations.Nullable;

/** The nodes of one cluster of the test kit. The system property {@code tidemark.backend} says what runs them. */
public final class SuiteCluster {
    /** The kit creates each server by itself, so they find each other by the id of their cluster. */
    private static final Map<String, SuiteCluster> OPEN = new ConcurrentHashMap<>();

    private static volatile Set<String> defaultsOff = Set.of();

    private final String id;
    private final NodeRunner backend = BackendType.DEFAULT.create().unwrap(NodeRunner.class);
    private final Map<Integer, SuiteNode> nodes = new ConcurrentSkipListMap<>();
    private @Nullable Cluster withHabits;

    private SuiteCluster(String id) {
        this.id = id;
    }

    /** Returns the node of a server. The broker and the controller of a combined node get the same. */
    public static SuiteNode nodeOf(SharedServer server) {
        SuiteCluster cluster = OPEN.computeIfAbsent(server.clusterId(), SuiteCluster::new);
        return cluster.nodes.computeIfAbsent(server.nodeId(), nodeId -> new SuiteNode(cluster, server));
    }

    /** Runs cases whose nodes lack some of the fixture's defaults, and closes the clusters that they leave open. */
    public static void runWithout(Set<String> defaults, Runnable cases) {
        defaultsOff = defaults;
        try {
            cases.run();
        } finally {
            OPEN.values().forEach(SuiteCluster::close);
        }
    }

    public String id() {
        return id;
    }

    public SuiteNode node(int nodeId) {
        return nodes.get(nodeId);
    }

    /** Creates a run of a node from the settings that the case has for it. */
    BackendNode create(int nodeId, Map<String, String> ofCase, NodeListener listener) {
        int brokers = (int) nodes.values().stream().filter(SuiteNode::isBroker).count();
        Map<String, String> settings = NodeSettings.withDefaults(ofCase, brokers, defaultsOff);
        settings.put(BrokerConfigs.CLUSTER_ID, id);
        return backend.create(NodeSpec.of(nodeId, NodeSettings.accepted(settings), id.hashCode()), listener);
    }

    /** If the run has habits, starts all nodes unless they run, and returns true. */
    synchronized boolean startWithHabits() {
        if (withHabits == null && HabitCluster.isWanted()) {
            withHabits = new HabitCluster(id, nodes, backend.capabilities()).start();
        }
        return withHabits != null;
    }

    void reportCrash(int nodeId) {
        nodes.values().forEach(node -> node.tell(new BrokerCommand.NoticeCrash(nodeId)));
    }

    synchronized void close() {
        if (OPEN.remove(id, this)) {
            Closing closing = new Closing();
            if (withHabits != null) {
                closing.run(withHabits);
            }
            nodes.values().forEach(node -> closing.run(node::close));
            closing.run(backend::releaseCluster);
            closing.run(SuiteCluster::awaitIdleThreads);
            closing.rethrow("close cluster " + id);
        }
    }

    /** These threads of the fixture end a second after their last task. The kit would report them as leaked. */
    private static void awaitIdleThreads() throws InterruptedException {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (Set.of("tidemark-observer", "tidemark-kafka-request").contains(thread.getName())) {
                thread.join(TimeUnit.SECONDS.toMillis(10));
            }
        }
    }
}
