package io.tidemark.broker.faults.network;

import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.ConnectionLimits;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.transport.Network.Listener;
import io.tidemark.broker.types.Endpoint;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/** The network of one node, whose links to other nodes {@link LinkFaults} can cut. */
final class FaultyNetwork implements Network {
    private final int nodeId;
    private final Network real;
    private final Loop loop;
    private final LinkFaults faults;
    private final int connectTimeoutMs;
    private final Set<FaultyLink> links = new CopyOnWriteArraySet<>();

    FaultyNetwork(int nodeId, Network real, Loop loop, LinkFaults faults, int connectTimeoutMs) {
        this.nodeId = nodeId;
        this.real = real;
        this.loop = loop;
        this.faults = faults;
        this.connectTimeoutMs = connectTimeoutMs;
        faults.attach(this);
    }

    /** Called when a hold was released. From any thread. */
    void onRelease() {
        loop.execute(() -> links.forEach(FaultyLink::passWhatMay));
    }

    /** Does not use the loop, because a paused node may run again only after the hold is released. From any thread. */
    void dropHeldTraffic(int senderId) {
        for (FaultyLink link : links) {
            // A proxy has the links that other nodes have opened, so the sender can be at either end.
            if (senderId == nodeId ? link.isHeldTo() : (senderId == link.peerId() && link.isHeldFrom())) {
                link.lose();
            }
        }
    }

    /** Stops listening for released holds. From any thread. */
    void detach() {
        faults.detach(this);
    }

    @Override
    public Listener listen(Endpoint address, FrameHandler handler) throws IOException {
        Listener listener = real.listen(address, handler);
        faults.nodeListens(listener.port(), nodeId);
        return listener;
    }

    @Override
    public void limitConnections(ConnectionLimits limits) {
        real.limitConnections(limits);
    }

    @Override
    public Link connect(Endpoint to, FrameHandler handler) {
        FaultyLink link = new FaultyLink(this, to.port(), handler, toLink -> real.connect(faults.routed(to), toLink));
        links.add(link);
        link.connect(connectTimeoutMs);
        return link;
    }

    /** Returns the node that listens on a port, or -1 if no node of the cluster ever did. */
    int nodeAt(int port) {
        return faults.nodeAt(port);
    }

    /** Returns whether traffic to a peer is held back. It never is if the peer is not a node of the cluster. */
    boolean isHeldTo(int peerId, String purpose) {
        return peerId >= 0 && faults.isHeld(nodeId, peerId, nodeId, purpose);
    }

    boolean isHeldFrom(int peerId, String purpose) {
        return peerId >= 0 && faults.isHeld(peerId, nodeId, nodeId, purpose);
    }

    void recordTriggerTo(int peerId, String purpose) {
        faults.recordTrigger(nodeId, peerId, nodeId, purpose);
    }

    void recordTriggerFrom(int peerId, String purpose) {
        faults.recordTrigger(peerId, nodeId, nodeId, purpose);
    }

    Loop loop() {
        return loop;
    }

    void forget(FaultyLink link) {
        links.remove(link);
    }
}
