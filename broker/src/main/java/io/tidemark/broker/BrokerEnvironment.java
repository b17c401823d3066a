package io.tidemark.broker;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.RemoteAccess;
import io.tidemark.broker.network.SocketSettings;
import io.tidemark.broker.replication.ReplicaWatch;
import io.tidemark.broker.telemetry.TelemetryReceiver;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Stalls;
import io.tidemark.broker.transport.NodeHost;
import java.util.function.Consumer;

/**
 * The four doors of a node (clock, loop, network, disk) and the seed of its randomness. {@link SystemEnvironment} is
 * the real implementation.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public interface BrokerEnvironment {
    Clock clock();

    /** Returns the seed for all randomness in the nodes. Each node adds its id to it. */
    long seed();

    /**
     * Creates the loop and the network for one start of a node.
     *
     * @param threadName the name of the loop's thread
     * @param onFault called on the loop with an exception that a task did not catch; the host is already halted then
     */
    NodeHost newHost(String threadName, HostLimits limits, Consumer<Throwable> onFault);

    /** Returns the disk of one node. */
    Disk disk(int nodeId);

    /** Returns the disk on which a node finds the default store of tiered storage. All brokers share its files. */
    default Disk remoteDisk(int nodeId) {
        return disk(nodeId);
    }

    /** Returns the way from a node to the store of tiered storage. */
    default RemoteAccess remoteAccess(int nodeId) {
        return RemoteAccess.OPEN;
    }

    /** Returns the listener for the progress of a node's replicas. */
    default ReplicaWatch replicaWatch(int nodeId) {
        return ReplicaWatch.NONE;
    }

    /** Returns the receiver of the metrics that clients push to a node. */
    default TelemetryReceiver telemetryReceiver(int nodeId) {
        return TelemetryReceiver.NONE;
    }

    /** Returns for how long each node in this process was stalled because the machine was busy. */
    default Stalls stalls() {
        return Stalls.NONE;
    }

    /**
     * Limits of a node's network.
     *
     * @param connectTimeoutMs the maximum time for establishing a connection
     * @param sockets socket settings, for a network that has sockets
     */
    record HostLimits(int connectTimeoutMs, SocketSettings sockets) {
        /** Creates limits for hosts other than nodes: default socket settings with a given maximum frame size. */
        public HostLimits(int maxFrameBytes, int connectTimeoutMs) {
            this(connectTimeoutMs, SocketSettings.ofFrames(maxFrameBytes));
        }
    }
}
