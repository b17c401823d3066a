package io.tidemark.internal.nodes.node;

import io.tidemark.state.NodeState;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiPredicate;

/**
 * Tells which nodes can work together under the faults in force, so that nobody waits for the others. It counts only faults
 * that are sure to block: nodes that are down or paused, held links, and refused connections. Thread-safe.
 */
public record Connectivity(ClusterNodes nodes) {
    /** Returns true if a node reaches the active controller, or during an election one that can become active. */
    public boolean isConnected(Node node) {
        List<Node> electable = electable(Connectivity::reaches);
        List<Node> reached = electable.stream()
                .filter(leader -> reaches(node, leader) && !refusesOwnBroker(node, leader))
                .toList();
        if (reached.isEmpty() || reached.size() == electable.size()) {
            return !reached.isEmpty();
        }
        OptionalInt active = nodes.viewOfMetadata().activeController();
        return electable.stream()
                .filter(leader -> active.equals(OptionalInt.of(leader.id())))
                .allMatch(reached::contains);
    }

    /** Returns the running brokers that are {@linkplain #isConnected connected}. */
    public List<Integer> connectedBrokerIds() {
        return nodes.brokers().stream()
                .filter(broker -> broker.state() == NodeState.RUNNING && isConnected(broker))
                .map(Node::id)
                .toList();
    }

    /**
     * Returns those of some brokers that a call still waits for. It leaves out the ones that a fault has taken away since the call
     * began, unless that is all of them. A broker that has halted stays, so that it fails the wait.
     */
    public List<Integer> remainingOf(Collection<Integer> brokerIds) {
        List<Integer> remaining = nodes.brokers().stream()
                .filter(broker -> brokerIds.contains(broker.id()))
                .filter(broker -> broker.state() == NodeState.FAILED || isConnected(broker))
                .map(Node::id)
                .toList();
        return remaining.isEmpty() ? List.copyOf(brokerIds) : remaining;
    }

    /** Returns true if a node cannot learn what the controllers decide. */
    public boolean isCutOff(int nodeId) {
        return nodes.all().stream().anyMatch(node -> node.id() == nodeId && !isConnected(node));
    }

    /** Returns the controllers that can get the votes of a majority. */
    List<Node> electable(BiPredicate<Node, Node> reaches) {
        List<Node> voters = nodes.controllers();
        return voters.stream()
                .filter(leader -> voters.stream()
                                .filter(voter -> reaches.test(voter, leader) && reaches.test(leader, voter))
                                .count()
                        > voters.size() / 2)
                .toList();
    }

    private static boolean reaches(Node from, Node to) {
        return isActive(from)
                && isActive(to)
                && (from.equals(to) || !from.obstacles().blocks(from.id(), to.id(), ""));
    }

    /** The broker of a combined node connects to the controller's listener, as any other broker does. */
    private static boolean refusesOwnBroker(Node node, Node leader) {
        return node.equals(leader) && node.isBroker() && node.obstacles().refusesConnections(node.id());
    }

    private static boolean isActive(Node node) {
        NodeState state = node.state();
        return state == NodeState.RUNNING || state == NodeState.STARTING;
    }
}
