package io.tidemark.broker.network.memory;

import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Listener;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.SecurityProtocol;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A plaintext listener that accepts links in memory beside those of its socket. */
final class MemoryListener implements Listener {
    /** The open listeners of this JVM. Each has bound its address, so no two have the same. */
    private static final Map<Endpoint, MemoryListener> OPEN = new ConcurrentHashMap<>();

    private final MemoryNetwork network;
    private final Listener socket;
    private final String name;
    private final Endpoint bound;
    private final InetSocketAddress address;
    private final FrameHandler handler;

    // Guarded by this.
    private final Set<MemoryLink> accepted = new LinkedHashSet<>();
    private boolean isClosed;

    private MemoryListener(MemoryNetwork network, Listener socket, Endpoint address, FrameHandler handler) {
        this.network = network;
        this.socket = socket;
        this.name = address.listener();
        this.bound = Endpoint.plaintext(address.host(), socket.port());
        this.address = new InetSocketAddress(bound.host(), bound.port());
        this.handler = handler;
    }

    /** @param socket listens at the address already */
    static MemoryListener open(MemoryNetwork network, Listener socket, Endpoint address, FrameHandler handler) {
        MemoryListener listener = new MemoryListener(network, socket, address, handler);
        OPEN.put(listener.bound, listener);
        return listener;
    }

    /** Returns the listener that has bound exactly this host and port, or null. From any thread. */
    static @Nullable MemoryListener at(Endpoint to) {
        return to.securityProtocol() == SecurityProtocol.PLAINTEXT
                ? OPEN.get(Endpoint.plaintext(to.host(), to.port()))
                : null;
    }

    InetSocketAddress address() {
        return address;
    }

    /** Opens a link to this listener. Returns false if the listener is closed. On the loop of that link. */
    synchronized boolean accept(MemoryLink client) {
        if (isClosed) {
            return false;
        }
        MemoryLink link =
                new MemoryLink(network, name, new InetSocketAddress(address.getAddress(), 0), handler, this::forget);
        accepted.add(link);
        MemoryLink.join(client, link);
        return true;
    }

    private synchronized void forget(MemoryLink link) {
        accepted.remove(link);
    }

    @Override
    public int port() {
        return bound.port();
    }

    @Override
    public void close() {
        OPEN.remove(bound, this);
        network.forget(this);
        socket.close();
        stopAccepting().forEach(MemoryLink::close);
    }

    private synchronized List<MemoryLink> stopAccepting() {
        isClosed = true;
        return List.copyOf(accepted);
    }
}
