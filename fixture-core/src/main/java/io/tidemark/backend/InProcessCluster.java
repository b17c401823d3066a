package io.tidemark.backend;

import io.tidemark.broker.faults.time.ClusterSleep;
import io.tidemark.broker.faults.time.NodeStalls;
import io.tidemark.broker.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The state that the nodes of one cluster in this JVM share: their health, their sleep and their stalls. Thread-safe. */
final class InProcessCluster {
    private final Map<Integer, InProcessNode> nodes = new ConcurrentHashMap<>();
    private final boolean hasAllNodes;
    private final ClusterSleep sleep;
    private final NodeStalls stalls;

    /** @param hasAllNodes false if other nodes run in other processes, so that their health is unknown */
    InProcessCluster(Clock clock, boolean hasAllNodes) {
        this.hasAllNodes = hasAllNodes;
        this.sleep = new ClusterSleep(clock, this::isBusy);
        this.stalls = new NodeStalls(sleep);
    }

    /** Adds a node, or replaces its previous run. */
    void add(int nodeId, InProcessNode node) {
        nodes.put(nodeId, node);
        sleep.keepAwake();
    }

    /** Removes a node that has left the cluster. */
    void remove(int nodeId) {
        sleep.keepAwake();
        nodes.remove(nodeId);
    }

    /** Returns whether all nodes run and no fault is in force. */
    boolean isHealthy() {
        for (InProcessNode node : nodes.values()) {
            if (!node.isHealthy()) {
                return false;
            }
        }
        return hasAllNodes;
    }

    private boolean isBusy() {
        return !isHealthy() || nodes.values().stream().anyMatch(InProcessNode::hasClients);
    }

    ClusterSleep sleep() {
        return sleep;
    }

    NodeStalls stalls() {
        return stalls;
    }
}
