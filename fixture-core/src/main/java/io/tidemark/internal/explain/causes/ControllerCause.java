package io.tidemark.internal.explain.causes;

import io.tidemark.internal.nodes.account.When;
import io.tidemark.state.ClusterState;
import io.tidemark.state.NodeState;
import java.util.List;

/** Finds a cluster that has lost its quorum of controllers. */
final class ControllerCause {
    private ControllerCause() {}

    static List<Cause> of(ClusterState cluster, When now) {
        if (cluster.controller().isPresent()) {
            return List.of();
        }
        String down = Words.listed(cluster.nodes().stream()
                .filter(node -> node.state() != NodeState.RUNNING)
                .map(node -> "node " + node.nodeId() + " is " + node.state()));
        return List.of(Cause.harm(
                now,
                "The cluster has no active controller" + (down.isEmpty() ? "" : ": " + down)
                        + ". Until a majority of the controllers is back, no topic is created, no leader is elected, and no ISR changes."
                        + " To survive the loss of one, start three controllers"));
    }
}
