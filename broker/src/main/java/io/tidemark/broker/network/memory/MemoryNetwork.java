package io.tidemark.broker.network.memory;

import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.ConnectionLimits;
import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.SecurityProtocol;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A node's network that links a follower to its leader through memory, if the leader listens in this JVM with such a network
 * too. All other links use sockets.
 */
public final class MemoryNetwork implements Network {
    private final Network sockets;
    private final Loop loop;
    private final BooleanSupplier mayRun;
    private final int maxRequestBytes;
    private final Set<MemoryListener> listeners = new LinkedHashSet<>();
    private final Set<MemoryLink> opened = new LinkedHashSet<>();
    private boolean isClosed;

    /**
     * Creates the network.
     *
     * @param mayRun blocks while the loop is paused, and returns false if it is halted
     * @param maxRequestBytes {@code socket.request.max.bytes}
     */
    public MemoryNetwork(Network sockets, Loop loop, BooleanSupplier mayRun, int maxRequestBytes) {
        this.sockets = sockets;
        this.loop = loop;
        this.mayRun = mayRun;
        this.maxRequestBytes = maxRequestBytes;
    }

    @Override
    public Listener listen(Endpoint address, FrameHandler handler) throws IOException {
        Listener socket = sockets.listen(address, handler);
        if (isClosed || address.securityProtocol() != SecurityProtocol.PLAINTEXT) {
            return socket;
        }
        MemoryListener listener = MemoryListener.open(this, socket, address, handler);
        listeners.add(listener);
        return listener;
    }

    @Override
    public Link connect(Endpoint to, FrameHandler handler) {
        boolean isFollower = handler.purpose().equals(LinkPurpose.REPLICA_FETCHER);
        MemoryListener listener = isFollower && !isClosed ? MemoryListener.at(to) : null;
        if (listener != null) {
            MemoryLink link = new MemoryLink(this, "", listener.address(), handler, opened::remove);
            if (listener.accept(link)) {
                opened.add(link);
                return link;
            }
        }
        return sockets.connect(to, handler);
    }

    @Override
    public void limitConnections(ConnectionLimits limits) {
        sockets.limitConnections(limits);
    }

    /** Closes every listener and every link in memory. On the loop, also after it was halted. */
    public void closeAll() {
        isClosed = true;
        List.copyOf(listeners).forEach(MemoryListener::close);
        List.copyOf(opened).forEach(MemoryLink::close);
    }

    void forget(MemoryListener closed) {
        listeners.remove(closed);
    }

    Loop loop() {
        return loop;
    }

    boolean mayRun() {
        return mayRun.getAsBoolean();
    }

    int maxRequestBytes() {
        return maxRequestBytes;
    }
}
