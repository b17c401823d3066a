package io.tidemark.broker.network;

import io.netty.channel.Channel;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.transport.ConnectionLimits;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * Tracks the connections that a listener has accepted: refuses those above the limits and closes idle ones. On the
 * loop only.
 */
final class AcceptedLinks {
    private static final NodeLog LOG = NodeLog.of(AcceptedLinks.class);

    /**
     * The number of checks in one idle period. A connection may therefore be idle for up to a tenth longer than its
     * limit.
     */
    private static final int CHECKS = 10;

    private final Channel server;
    private final long maxIdleMs;
    private final ConnectionCounts counts;
    private final Map<Channel, Entry> links = new LinkedHashMap<>();

    AcceptedLinks(NettyLoop loop, Channel server, SocketSettings settings, ConnectionLimits limits) {
        this.server = server;
        this.maxIdleMs = settings.maxIdleMs();
        this.counts = new ConnectionCounts(limits);
        limit(limits);
        if (maxIdleMs > 0) {
            Future<?> checks = loop.repeat(Math.max(1, maxIdleMs / CHECKS), this::closeIdle);
            server.closeFuture().addListener(closed -> checks.cancel(false));
        }
    }

    /** Changes the limits for further connections. Open ones stay. */
    void limit(ConnectionLimits limits) {
        counts.limit(limits);
        if (limits.maxConnections() < Integer.MAX_VALUE) {
            // Accepts one connection at a time, so that the limit is never exceeded.
            server.config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(1).maxMessagesPerRead(1));
        }
        server.config().setAutoRead(!counts.isFull());
    }

    /** Returns false if the client's address has reached its limit. */
    boolean admit(NodeSocketChannel channel) {
        InetSocketAddress client = channel.remoteAddress();
        if (client == null) {
            // The client closed the connection before it was accepted.
            return false;
        }
        if (!counts.admit(client.getAddress())) {
            LOG.info("Closing a connection from {}: its address has reached max.connections.per.ip", client);
            return false;
        }
        server.config().setAutoRead(!counts.isFull());
        channel.closeFuture().addListener(closed -> {
            counts.remove(client.getAddress());
            links.remove(channel);
            if (server.isOpen()) {
                server.config().setAutoRead(!counts.isFull());
            }
        });
        return true;
    }

    void add(Channel channel, NettyLink link) {
        links.put(channel, new Entry(link));
    }

    private void closeIdle() {
        for (Entry entry : new ArrayList<>(links.values())) {
            entry.idleChecks = entry.link.isIdleSinceCheck() ? entry.idleChecks + 1 : 0;
            if (entry.idleChecks > CHECKS) {
                LOG.debug("Closing {}: idle for {} ms", entry.link, maxIdleMs);
                entry.link.close();
            }
        }
    }

    void close() {
        new ArrayList<>(links.values()).forEach(entry -> entry.link.close());
    }

    private static final class Entry {
        final NettyLink link;
        int idleChecks;

        Entry(NettyLink link) {
            this.link = link;
        }
    }
}
