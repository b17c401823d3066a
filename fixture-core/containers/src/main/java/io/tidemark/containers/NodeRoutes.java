package io.tidemark.containers;

import io.tidemark.broker.faults.control.FaultCommand.RouteLinks;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.node.ClusterListeners;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tells each node of a cluster the addresses of the other containers. A node knows the others by their addresses on the
 * machine of the test, which are addresses of the loopback interface and lead nowhere in its own container.
 */
final class NodeRoutes {
    /** The latest run of each node, by its id. */
    private final Map<Integer, BackendNode> nodes = new HashMap<>();
    /** The route to the container of each node. */
    private final Map<Integer, RouteLinks> routes = new HashMap<>();

    /** Adds a node before it starts. */
    synchronized void add(int nodeId, BackendNode node) {
        nodes.put(nodeId, node);
        routes.forEach((id, route) -> {
            if (id != nodeId) {
                node.send(route);
            }
        });
    }

    synchronized void remove(int nodeId) {
        nodes.remove(nodeId);
        routes.remove(nodeId);
    }

    /** Makes a node reachable for the others. */
    void open(int nodeId, Set<Integer> ports, String containerAddress) {
        route(nodeId, new RouteLinks(ports, containerAddress));
    }

    /** Ends the route to a node that has ended, so that connections to it are refused at once. */
    void close(int nodeId, Set<Integer> ports) {
        route(nodeId, new RouteLinks(ports, ClusterListeners.HOST));
    }

    private synchronized void route(int nodeId, RouteLinks route) {
        routes.put(nodeId, route);
        nodes.forEach((id, node) -> {
            if (id != nodeId) {
                node.send(route);
            }
        });
    }
}
