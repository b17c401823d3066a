package io.tidemark.broker.faults.network;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.transport.ConnectionLimits;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.transport.NodeHost;
import io.tidemark.broker.types.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A host that passes every incoming request and every response through {@link RequestFaults}, for clients and other
 * nodes alike. It can also refuse connections.
 *
 * <pre>{@code
 * NodeHost host = new InterceptingHost(1, real, faults, SenderNames.CLIENT_IDS);
 * }</pre>
 */
public final class InterceptingHost extends ForwardingHost implements Network {
    private static final long TRY_EVERY_MS = 5;
    private static final int MOST_TRIES = 200;

    private final int nodeId;
    private final RequestFaults faults;
    private final SenderNames names;
    private final List<InterceptedListener> listeners = new ArrayList<>();
    final ClientChanges changes = new ClientChanges();
    private final AtomicLong lastLinkId = new AtomicLong();
    private boolean isRefusing;

    public InterceptingHost(int nodeId, NodeHost real, RequestFaults faults, SenderNames names) {
        super(real);
        this.nodeId = nodeId;
        this.faults = faults;
        this.names = names;
        faults.attach(this);
    }

    public int nodeId() {
        return nodeId;
    }

    long nextLinkId() {
        return lastLinkId.incrementAndGet();
    }

    /** Returns the id of the link that was accepted last. Later links have greater ids. From any thread. */
    public long lastLinkId() {
        return lastLinkId.get();
    }

    /** Returns the client id by which faults select the requests of a link. */
    String senderOf(Link link, String clientId) {
        return names.of(link.listenerName(), clientId);
    }

    /** Returns what the clients of the node do now. On the loop only. */
    public ClientActivity clientActivity() {
        return changes.with(listeners.stream().flatMap(listener -> listener.links.values().stream()));
    }

    @Override
    public Network network() {
        return this;
    }

    @Override
    public Listener listen(Endpoint address, FrameHandler handler) throws IOException {
        InterceptedListener listener = new InterceptedListener(address, handler);
        if (!faults.isYielded(address.port())) {
            listener.open();
        }
        listeners.add(listener);
        if (isRefusing) {
            listener.shut();
        }
        return listener;
    }

    @Override
    public void limitConnections(ConnectionLimits limits) {
        real.network().limitConnections(limits);
    }

    @Override
    public Link connect(Endpoint to, FrameHandler handler) {
        return real.network().connect(to, handler);
    }

    /**
     * Closes every listener and its accepted links, so that new connections are refused while the node keeps running.
     * On the loop only.
     */
    public void refuseConnections() {
        isRefusing = true;
        listeners.forEach(InterceptedListener::shut);
    }

    /**
     * Listens again on the same ports. On the loop only. Retries for a second, because a closed listener releases its
     * port only on a later turn of the loop.
     *
     * @return completes on the loop when all listeners listen, or with an {@link UncheckedIOException} if a port is in
     *     use
     */
    public CompletableFuture<Void> acceptConnections() {
        isRefusing = false;
        return updateListeners();
    }

    /**
     * Stops listening on the ports that are {@linkplain RequestFaults#isYielded yielded}, whose accepted links stay open, and
     * listens on the others like {@link #acceptConnections}, unless the node refuses connections. On the loop only.
     */
    public CompletableFuture<Void> updateListeners() {
        listeners.stream()
                .filter(listener -> faults.isYielded(listener.port()))
                .forEach(InterceptedListener::stopAccepting);
        CompletableFuture<Void> done = new CompletableFuture<>();
        openAgain(done, MOST_TRIES);
        return done;
    }

    private void openAgain(CompletableFuture<Void> done, int triesLeft) {
        if (isRefusing) {
            done.complete(null);
            return;
        }
        try {
            listeners.forEach(InterceptedListener::openAgain);
            done.complete(null);
        } catch (UncheckedIOException e) {
            if (triesLeft > 1) {
                loop().schedule(TRY_EVERY_MS, () -> openAgain(done, triesLeft - 1));
            } else {
                done.completeExceptionally(e);
            }
        }
    }

    @Override
    public void halt() {
        faults.detach(this);
        super.halt();
    }

    @Override
    public void close(Runnable whenEnded) {
        faults.detach(this);
        super.close(whenEnded);
    }

    @Override
    public String toString() {
        return "host of node " + nodeId;
    }

    /** A listener of the node, with the links that it has accepted. */
    private final class InterceptedListener implements Listener, FrameHandler {
        final Map<Link, InterceptedLink> links = new LinkedHashMap<>();
        private final FrameHandler handler;
        /** The listeners that accept no more, and whose links are still open. */
        private final List<Listener> former = new ArrayList<>();

        private Endpoint address;
        private @Nullable Listener listening;
        private boolean isClosed;

        InterceptedListener(Endpoint address, FrameHandler handler) {
            this.address = address;
            this.handler = handler;
        }

        /** Listens, and keeps the bound port for the next time. */
        void open() throws IOException {
            Listener opened = real.network().listen(address, this);
            listening = opened;
            address = new Endpoint(address.listener(), address.host(), opened.port(), address.securityProtocol());
        }

        @Override
        public void stopAccepting() {
            if (listening != null) {
                listening.stopAccepting();
                former.add(listening);
                listening = null;
            }
        }

        void shut() {
            if (listening != null) {
                listening.close();
                listening = null;
            }
            former.forEach(Listener::close);
            former.clear();
        }

        void openAgain() {
            if (listening == null && !isClosed && !faults.isYielded(port())) {
                try {
                    open();
                } catch (IOException e) {
                    throw new UncheckedIOException("Node " + nodeId + " cannot listen on port " + port() + " again", e);
                }
            }
        }

        @Override
        public int port() {
            return address.port();
        }

        @Override
        public void close() {
            isClosed = true;
            shut();
        }

        @Override
        public String purpose() {
            return handler.purpose();
        }

        @Override
        public void onOpen(Link link) {
            InterceptedLink intercepted = new InterceptedLink(InterceptingHost.this, link, handler, faults);
            links.put(link, intercepted);
            handler.onOpen(intercepted);
        }

        @Override
        public void onFrame(Link link, ByteBuf frame) {
            InterceptedLink intercepted = links.get(link);
            if (intercepted != null) {
                intercepted.onFrame(frame);
            }
        }

        @Override
        public void onClosed(Link link, @Nullable Throwable cause) {
            InterceptedLink intercepted = links.remove(link);
            if (intercepted != null) {
                intercepted.onClosed();
                handler.onClosed(intercepted, cause);
            }
        }
    }
}
