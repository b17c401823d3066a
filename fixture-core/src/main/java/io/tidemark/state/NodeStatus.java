package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The status of a node at one moment. All values belong to the same moment. Immutable.
 *
 * <pre>{@code
 * NodeStatus second = cluster.broker(2).snapshot();
 * System.out.println(second.state() + " leads " + second.leads());
 * }</pre>
 *
 * @param nodeId the id of the node
 * @param state the state of the node
 * @param metadataOffset the offset up to which the node has applied the metadata log; empty if the node does not answer
 * @param controllerEpoch the epoch in which the node is the active controller; empty if it does not consider itself
 *     active
 * @param leads the partitions that the node leads, as in {@code orders-0}, sorted
 * @param follows the partitions of which the node has a follower replica, as in {@code orders-0}, sorted
 */
@ApiStatus.Stable
public record NodeStatus(
        int nodeId,
        NodeState state,
        OptionalLong metadataOffset,
        OptionalInt controllerEpoch,
        List<String> leads,
        List<String> follows) {
    public NodeStatus {
        leads = List.copyOf(leads);
        follows = List.copyOf(follows);
    }

    /** Returns for example {@code node 2: running, metadata up to 41, leads [orders-1], follows [orders-0]}. */
    @Override
    public String toString() {
        return "node " + nodeId + ": " + state
                + (metadataOffset.isPresent() ? ", metadata up to " + metadataOffset.getAsLong() : "")
                + (controllerEpoch.isPresent() ? ", active controller of epoch " + controllerEpoch.getAsInt() : "")
                + (leads.isEmpty() ? "" : ", leads " + leads)
                + (follows.isEmpty() ? "" : ", follows " + follows);
    }
}
