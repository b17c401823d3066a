package io.tidemark.broker.faults.control;

import io.tidemark.broker.disk.RemoteAccess;
import io.tidemark.broker.faults.disk.DiskFaults;
import io.tidemark.broker.faults.disk.RemoteFault;
import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.event.NodeEvent.ClientRefused;
import io.tidemark.broker.faults.event.NodeEvent.DiskFaultTriggered;
import io.tidemark.broker.faults.event.NodeEvent.LineLogged;
import io.tidemark.broker.faults.event.NodeEvent.LinkFaultTriggered;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.faults.network.InterceptingHost;
import io.tidemark.broker.faults.network.LinkFaults;
import io.tidemark.broker.faults.network.LinkScope;
import io.tidemark.broker.faults.network.SenderNames;
import io.tidemark.broker.faults.network.WatchedHost;
import io.tidemark.broker.faults.request.NodeRequestFaults;
import io.tidemark.broker.faults.time.SkewedClock;
import io.tidemark.broker.journal.NodeJournal;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.transport.NodeHost;
import io.tidemark.broker.types.Uuid;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The faults at the doors of one node, from its start to its end: of its clock, its disk, its links and the requests
 * that it receives. {@link FaultCommand}s change them. Thread-safe.
 */
public final class NodeFaults {
    private final int nodeId;
    private final SystemClock clusterClock;
    private final AtomicLong skewMs = new AtomicLong();
    private final Clock clock;
    private final DiskFaults disk;
    private final LinkFaults links = new LinkFaults();
    private final Map<Long, LinkFaults.Hold> holds = new ConcurrentHashMap<>();
    private final Map<Long, RemoteFault> remote = new ConcurrentSkipListMap<>();
    private final NodeRequestFaults requests;
    private final NodeListener listener;

    /**
     * @param clusterClock the clock of the cluster, which nodes in the same process may share
     * @param disk the faults of the node's disk, which stay the same when the node is restarted
     * @param topicNameOf returns the name of a topic that the node knows, or null; called on the node's loop
     */
    public NodeFaults(
            int nodeId,
            SystemClock clusterClock,
            DiskFaults disk,
            NodeListener listener,
            Function<Uuid, @Nullable String> topicNameOf) {
        this.nodeId = nodeId;
        this.clusterClock = clusterClock;
        this.clock = new SkewedClock(clusterClock, skewMs);
        this.disk = disk;
        this.listener = listener;
        this.requests = new NodeRequestFaults(clock, listener, topicNameOf);
        disk.onTriggered((how, operation) -> listener.onEvent(new DiskFaultTriggered(how, operation)));
    }

    public int nodeId() {
        return nodeId;
    }

    /** Returns the clock that the node reads. */
    public Clock clock() {
        return clock;
    }

    /** Returns the listener for the lines that the node logs. */
    public NodeJournal journal() {
        return new NodeJournal() {
            @Override
            public void line(String level, String source, String message) {
                listener.onEvent(new LineLogged(level, source, message));
            }

            @Override
            public void refusal(String source, String message) {
                listener.onEvent(new ClientRefused(source, message));
            }
        };
    }

    /** Wraps the node's host so that faults apply to its links and requests. */
    public NodeHost wrap(NodeHost real, int connectTimeoutMs) {
        return links.on(nodeId, wrapDoor(real, SenderNames.CLIENT_IDS), connectTimeoutMs);
    }

    /**
     * Wraps the host of a proxy, so that faults apply to the requests that it receives for the node.
     *
     * @param names recognizes the requests of other nodes
     */
    public NodeHost wrapDoor(NodeHost real, SenderNames names) {
        return new InterceptingHost(nodeId, new WatchedHost(real, listener, names), requests, names);
    }

    /**
     * Returns a network whose links to this node count as opened by another node, so that they can be held.
     *
     * @param real the host of a proxy
     */
    public Network linksFrom(int otherId, NodeHost real, int connectTimeoutMs) {
        return links.on(otherId, real, connectTimeoutMs).network();
    }

    /** Applies the faults of the remote store to a call, in the order of their ids; see {@link RemoteAccess#decide}. */
    public RemoteAccess.Decision decideRemote(RemoteAccess.Call call, long waitedMs) {
        for (Map.Entry<Long, RemoteFault> fault : remote.entrySet()) {
            RemoteAccess.Decision decision = fault.getValue().decide(call, waitedMs);
            if (decision != RemoteAccess.Decision.PASS) {
                if (waitedMs == 0 || decision != RemoteAccess.Decision.HOLD) {
                    listener.onEvent(new NodeEvent.RemoteFaultTriggered(fault.getKey()));
                }
                return decision;
            }
        }
        return RemoteAccess.Decision.PASS;
    }

    /** Returns the faults of the remote store by their ids. */
    Map<Long, RemoteFault> remote() {
        return remote;
    }

    NodeRequestFaults requests() {
        return requests;
    }

    DiskFaults disk() {
        return disk;
    }

    void introduce(int otherId, Set<Integer> ports) {
        ports.forEach(port -> links.nodeListens(port, otherId));
    }

    void routeLinks(Set<Integer> ports, String host) {
        ports.forEach(port -> links.route(port, host));
    }

    void holdLinks(long holdId, LinkScope scope) {
        holds.put(
                holdId,
                links.hold(
                        scope,
                        (from, to, purpose) -> listener.onEvent(new LinkFaultTriggered(holdId, from, to, purpose))));
    }

    void releaseLinks(long holdId) {
        LinkFaults.Hold hold = holds.remove(holdId);
        if (hold != null) {
            hold.release();
        }
    }

    void dropHeldTraffic(int senderId) {
        links.dropHeldTraffic(senderId);
    }

    void skewClock(long aheadMs) {
        skewMs.set(aheadMs);
    }

    void setClock(long wallOffsetMs, long pushedMs) {
        clusterClock.follow(wallOffsetMs, pushedMs);
    }
}
