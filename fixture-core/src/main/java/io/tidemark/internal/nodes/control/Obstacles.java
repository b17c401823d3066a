package io.tidemark.internal.nodes.control;

import io.tidemark.broker.faults.control.FaultCommand;
import io.tidemark.broker.faults.control.FaultCommand.DeclareRequestFault;
import io.tidemark.broker.faults.control.FaultCommand.HoldLinks;
import io.tidemark.broker.faults.control.FaultCommand.InjectDiskFault;
import io.tidemark.broker.faults.control.FaultCommand.RefuseConnections;
import io.tidemark.broker.faults.control.FaultCommand.YieldPorts;
import io.tidemark.broker.faults.disk.DiskFault;
import io.tidemark.broker.faults.request.ObserveAction;
import io.tidemark.broker.faults.request.RequestFaultSpec;
import io.tidemark.broker.faults.request.RequestScope;
import io.tidemark.broker.faults.request.TimingAction;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.backends.ClusterCommands;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tells which faults may keep nodes from working together, so that nobody waits for what cannot happen. A fault counts if it
 * can have that effect, whatever its trigger or its delay. Thread-safe.
 *
 * <pre>{@code
 * boolean learnsOfElections = !control.obstacles().mayBlockMetadata(2, 1001);
 * }</pre>
 */
public final class Obstacles {
    private final ClusterCommands commands;
    private final AtomicBoolean mayHaveLostHeartbeats = new AtomicBoolean();

    Obstacles(ClusterCommands commands) {
        this.commands = commands;
    }

    /** Returns true if a node may be unable to copy the metadata log from a controller, or to vote with it. */
    public boolean mayBlockMetadata(int nodeId, int controllerId) {
        return hasDiskFault(nodeId)
                || hasDiskFault(controllerId)
                || (nodeId != controllerId
                        && commands.lastingOn(controllerId).stream()
                                .anyMatch(fault -> mayBlockMetadata(fault, nodeId, controllerId)));
    }

    private static boolean mayBlockMetadata(FaultCommand fault, int from, int to) {
        if (fault instanceof HoldLinks hold) {
            return hold.scope().covers(from, to, from, "") || hold.scope().covers(to, from, from, "");
        }
        if (fault instanceof DeclareRequestFault declared && disturbsNodes(declared.fault())) {
            RequestScope scope = declared.fault().scope();
            return (scope.topic().isEmpty() || scope.topic().equals(InternalTopics.CLUSTER_METADATA))
                    && (scope.senders().isEmpty() || scope.senders().contains(from))
                    && (scope.receivers().isEmpty() || scope.receivers().contains(to));
        }
        return fault instanceof RefuseConnections;
    }

    /** Returns true if a node has a fault that affects more than its clients and its clock. */
    public boolean mayDisturb(int nodeId) {
        return commands.lastingOn(nodeId).stream()
                .anyMatch(fault -> fault instanceof HoldLinks
                        || fault instanceof RefuseConnections
                        || fault instanceof YieldPorts
                        || fault instanceof InjectDiskFault
                        || (fault instanceof DeclareRequestFault declared && disturbsNodes(declared.fault())));
    }

    /**
     * Returns true if a node is sure to get no answers from another one.
     *
     * @param purpose that of the link; empty for links that only a cut of all traffic holds
     */
    public boolean blocks(int from, int to, String purpose) {
        return commands.lastingOn(to).stream()
                .anyMatch(fault -> fault instanceof RefuseConnections
                        || (fault instanceof HoldLinks hold
                                && (hold.scope().covers(from, to, from, purpose)
                                        || hold.scope().covers(to, from, from, purpose))));
    }

    /** Returns true if a node has a fault that may block its work with other nodes, or may only slow it down. */
    public boolean hasUncertainEffect(int nodeId) {
        return commands.lastingOn(nodeId).stream().anyMatch(Obstacles::hasUncertainEffect);
    }

    private static boolean hasUncertainEffect(FaultCommand fault) {
        // Other brokers keep their links to a port that drops connects, but cannot open new ones.
        return fault instanceof InjectDiskFault
                || fault instanceof YieldPorts
                || (fault instanceof DeclareRequestFault declared && disturbsNodes(declared.fault()));
    }

    /** Returns true if a fault with an uncertain effect does more than delay, so that no time may be enough. */
    public boolean mayPreventRecovery(int nodeId) {
        return commands.lastingOn(nodeId).stream().anyMatch(fault -> hasUncertainEffect(fault) && !onlyDelays(fault));
    }

    private static boolean onlyDelays(FaultCommand fault) {
        return fault instanceof DeclareRequestFault declared
                ? declared.fault().action() instanceof TimingAction timing && !(timing instanceof TimingAction.Hold)
                : fault instanceof InjectDiskFault disk && disk.fault() instanceof DiskFault.SlowWrites;
    }

    void onBegin(FaultCommand fault) {
        if (mayBlockHeartbeats(fault)) {
            noteLostHeartbeats();
        }
    }

    /** Records that heartbeats of a broker may not have reached the controller. */
    public void noteLostHeartbeats() {
        mayHaveLostHeartbeats.set(true);
    }

    /** Returns true if heartbeats may have been lost since the last call. */
    public boolean takeLostHeartbeats() {
        return mayHaveLostHeartbeats.getAndSet(false);
    }

    private static boolean mayBlockHeartbeats(FaultCommand fault) {
        if (fault instanceof HoldLinks hold) {
            return hold.scope().purpose().isEmpty();
        }
        if (fault instanceof DeclareRequestFault declared && disturbsNodes(declared.fault())) {
            Set<ApiKey> apis = declared.fault().scope().apis();
            return apis.isEmpty() || apis.contains(ApiKey.BROKER_HEARTBEAT);
        }
        return fault instanceof RefuseConnections || fault instanceof InjectDiskFault;
    }

    public boolean refusesConnections(int nodeId) {
        return commands.lastingOn(nodeId).stream().anyMatch(RefuseConnections.class::isInstance);
    }

    public boolean hasDiskFault(int nodeId) {
        return commands.lastingOn(nodeId).stream().anyMatch(InjectDiskFault.class::isInstance);
    }

    private static boolean disturbsNodes(RequestFaultSpec fault) {
        return fault.scope().kind() != RequestScope.Senders.CLIENTS
                && !(fault.action() instanceof ObserveAction observer && !observer.holds());
    }
}
