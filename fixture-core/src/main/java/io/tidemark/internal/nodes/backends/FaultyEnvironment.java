package io.tidemark.internal.nodes.backends;

import io.tidemark.broker.BrokerEnvironment;
import io.tidemark.broker.BrokerEnvironment.HostLimits;
import io.tidemark.broker.SystemEnvironment;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.disk.RemoteAccess;
import io.tidemark.broker.faults.control.NodeFaults;
import io.tidemark.broker.faults.disk.FaultyDisk;
import io.tidemark.broker.faults.event.NodeEvent.MetricsPushed;
import io.tidemark.broker.faults.event.NodeEvent.RecordsRemoved;
import io.tidemark.broker.faults.event.NodeEvent.ReplicaChanged;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.faults.time.NodeStalls;
import io.tidemark.broker.replication.ReplicaWatch;
import io.tidemark.broker.telemetry.TelemetryReceiver;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.transport.NodeHost;
import io.tidemark.broker.types.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * The environment of a node with real clock, loop, network and disk, in which faults can be caused and whose events are
 * reported.
 */
record FaultyEnvironment(
        SystemEnvironment real, NodeFaults faults, FaultyDisk ownDisk, NodeStalls stalls, NodeListener listener)
        implements BrokerEnvironment {
    @Override
    public Clock clock() {
        return faults.clock();
    }

    @Override
    public long seed() {
        return real.seed();
    }

    @Override
    public NodeHost newHost(String threadName, HostLimits limits, Consumer<Throwable> onFault) {
        NodeHost pulsed = stalls.pulsed(
                faults.nodeId(),
                clock(),
                onFault,
                whenFailed -> real.newHost(threadName, limits, whenFailed, faults.journal()));
        ownDisk.faults().neverBlock(pulsed.loop()::inLoop);
        return faults.wrap(pulsed, limits.connectTimeoutMs());
    }

    @Override
    public ReplicaWatch replicaWatch(int nodeId) {
        return new ReplicaWatch() {
            @Override
            public void onChanged(
                    TopicIdPartition id,
                    int leaderEpoch,
                    boolean leads,
                    long logEndOffset,
                    long highWatermark,
                    long lastStableOffset) {
                listener.onEvent(new ReplicaChanged(
                        id.topicPartition(),
                        id.topicId(),
                        leaderEpoch,
                        leads,
                        logEndOffset,
                        highWatermark,
                        lastStableOffset));
            }

            @Override
            public void onRemoval(TopicIdPartition id) {
                listener.onEvent(new RecordsRemoved(id.topicPartition(), id.topicId()));
            }
        };
    }

    @Override
    public TelemetryReceiver telemetryReceiver(int id) {
        return (clientId, clientInstanceId, metrics) ->
                listener.onEvent(new MetricsPushed(clientId, ByteBuffer.wrap(metrics)));
    }

    @Override
    public Disk disk(int id) {
        return ownDisk;
    }

    /** The faults and power losses of a node's own disk do not reach the remote store. */
    @Override
    public Disk remoteDisk(int id) {
        return FileSystemDisk.withoutForces();
    }

    @Override
    public RemoteAccess remoteAccess(int id) {
        return faults::decideRemote;
    }
}
