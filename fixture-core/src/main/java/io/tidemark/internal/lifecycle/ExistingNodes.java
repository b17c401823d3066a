package io.tidemark.internal.lifecycle;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.content.files.ClusterFiles;
import io.tidemark.internal.content.layout.ListenerNames;
import io.tidemark.internal.nodes.backends.ExistingCluster;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.node.ClusterListeners;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.settings.ClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates the nodes of a cluster that already runs, to which the fixture only connects. */
final class ExistingNodes {
    private final ExistingCluster cluster;
    private final ClusterSpec spec;
    private final ClusterControl control;
    private final ClusterFiles files;

    /** @param files has a folder for each node, into which records are copied */
    ExistingNodes(ExistingCluster cluster, ClusterSpec spec, ClusterControl control, ClusterFiles files) {
        this.cluster = cluster;
        this.spec = spec;
        this.control = control;
        this.files = files;
    }

    /**
     * Returns the brokers and the separate controllers.
     *
     * @throws UnsupportedByBackendException if the cluster has fewer nodes than the test needs
     */
    List<Node> create() {
        requireNodes("brokers", spec.brokers(), cluster.brokers().size());
        requireNodes("controllers", spec.controllers(), cluster.voterIds().size());
        List<Node> nodes = new ArrayList<>();
        cluster.brokers().forEach((id, address) -> nodes.add(node(id, "broker", ListenerNames.DEFAULT, address)));
        for (int id : cluster.voterIds()) {
            if (!cluster.brokers().containsKey(id)) {
                // Clients are not told the addresses of controllers.
                nodes.add(node(id, "controller", ListenerNames.CONTROLLER, "unknown"));
            }
        }
        return nodes;
    }

    private void requireNodes(String kind, int wanted, int present) {
        if (present < wanted) {
            throw new UnsupportedByBackendException(
                    control.name(),
                    "The test needs " + wanted + " " + kind + ", but the running cluster " + cluster.clusterId()
                            + " has [" + present + "]: connect to a larger one, or run this test on another backend");
        }
    }

    private Node node(int id, String role, String listener, String address) {
        NodeSpec node = NodeSpec.of(
                id,
                Map.of(BrokerConfigs.NODE_ID, Integer.toString(id), BrokerConfigs.PROCESS_ROLES, role),
                spec.seed());
        SortedMap<String, String> addresses = new TreeMap<>(Map.of(listener, address));
        return new Node(
                control,
                () -> node,
                role.equals("broker"),
                new ClusterListeners(listener, addresses, addresses),
                files.ofNode(role + "-" + id),
                spec.startTimeout());
    }
}
