package io.tidemark.internal.nodes.node;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.protocol.message.BrokerHeartbeatRequest;
import io.tidemark.broker.protocol.message.BrokerHeartbeatResponse;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.Objects;

/** Has the controller fence a running broker, without a wait for the end of its session (KIP-631). */
public record BrokerFencing(ClusterNodes nodes, int brokerId, long brokerEpoch) {
    /** @throws IllegalStateException if the broker does not run, or is fenced already */
    public static BrokerFencing of(ClusterNodes nodes, int brokerId) {
        Node broker = nodes.broker(brokerId);
        MetadataReport metadata = metadata(nodes);
        if (broker.state() != NodeState.RUNNING || !metadata.isActive(brokerId)) {
            throw new IllegalStateException("Cannot fence " + broker + ": it is ["
                    + (broker.state() == NodeState.RUNNING ? "fenced" : broker.state())
                    + "]; expected a running broker that is not fenced. Heal its faults first");
        }
        return new BrokerFencing(
                nodes, brokerId, Objects.requireNonNull(metadata.brokerEpochs().get(brokerId)));
    }

    /** Asks for the fencing in the name of the broker, whose own next heartbeat would undo it. On return the nodes know of it. */
    public void run() {
        BrokerHeartbeatRequest request = new BrokerHeartbeatRequest()
                .setBrokerId(brokerId)
                .setBrokerEpoch(brokerEpoch)
                .setCurrentMetadataOffset(metadata(nodes).lastOffset())
                .setWantFence(true);
        boolean isFenced = Wait.upTo(nodes.timeoutMs(), "the fencing of broker " + brokerId)
                .backingOff(Duration.ofMillis(5))
                .failingOn(nodes::requireNoHalt)
                .until(() -> {
                    nodes.callController(request, BrokerHeartbeatResponse.class, "fence broker " + brokerId);
                    return !metadata(nodes).isActive(brokerId);
                });
        if (!isFenced) {
            throw new ClusterException("The controller has not fenced broker " + brokerId + " within "
                    + nodes.timeoutMs() + " ms; check that a majority of the controllers runs");
        }
        Readiness.awaitNewestMetadata(nodes);
    }

    private static MetadataReport metadata(ClusterNodes nodes) {
        return Objects.requireNonNullElse(nodes.viewOfMetadata().metadata(), MetadataReport.EMPTY);
    }
}
