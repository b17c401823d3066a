package io.tidemark.broker.network;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.PreferHeapByteBufAllocator;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.transport.ConnectionLimits;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.HostPort;
import io.tidemark.broker.types.SecurityProtocol;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The network door on Netty's NIO transport. Channels are registered without Netty's bootstraps, which would load a
 * resolver and other classes at startup.
 */
final class NettyNetwork implements Network {
    private static final NodeLog LOG = NodeLog.of(NettyNetwork.class);

    /**
     * Allocates on the heap and without a pool: no leaks, no setup cost, and small enough for tests. Without the wrapper,
     * Netty would allocate and free native memory for each read.
     */
    private static final ByteBufAllocator ALLOCATOR =
            new PreferHeapByteBufAllocator(new UnpooledByteBufAllocator(false, true));

    private final NettyLoop loop;
    private final SocketSettings settings;
    private final Map<SecurityProtocol, ChannelSetup> setups;
    private final Set<Channel> channels = new LinkedHashSet<>();
    private final Map<AcceptedLinks, String> accepted = new LinkedHashMap<>();
    private ConnectionLimits limits;

    NettyNetwork(NettyLoop loop, SocketSettings settings) {
        this.loop = loop;
        this.settings = settings;
        this.limits = settings.connections();
        FrameMemory memory = new FrameMemory(loop, settings.maxFrameBytes(), settings.maxFramesBytes());
        ChannelSetup plaintext = new PlaintextSetup(loop, memory);
        this.setups = new EnumMap<>(
                Map.of(SecurityProtocol.PLAINTEXT, plaintext, SecurityProtocol.SASL_PLAINTEXT, plaintext));
        if (!settings.tls().isEmpty()) {
            // Created only if needed, because it loads many classes.
            ChannelSetup tls = new TlsSetup(loop, memory, settings.tls());
            setups.put(SecurityProtocol.SSL, tls);
            setups.put(SecurityProtocol.SASL_SSL, tls);
        }
        loop.closeChannelsAtEnd(this::closeAll);
    }

    @Override
    public Listener listen(Endpoint address, FrameHandler handler) throws IOException {
        BoundListener listener = bind(address, socketAddress(address), handler);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        // In a JVM that prefers IPv6, Kafka's clients try only ::1 for the name localhost.
        if (loopback instanceof Inet6Address && address.host().equals("127.0.0.1")) {
            try {
                BoundListener second = bind(address, new InetSocketAddress(loopback, listener.port()), handler);
                listener.second = second;
            } catch (IOException e) {
                LOG.warn(
                        "Listener {} is not reachable at [::1]:{}; connect to 127.0.0.1",
                        address.listener(),
                        listener.port(),
                        e.getCause());
            }
        }
        return listener;
    }

    private BoundListener bind(Endpoint address, InetSocketAddress local, FrameHandler handler) throws IOException {
        ChannelSetup setup = setup(address);
        NodeServerChannel server = new NodeServerChannel();
        server.config().setAllocator(ALLOCATOR);
        server.config().setOption(ChannelOption.SO_REUSEADDR, true);
        server.config().setOption(ChannelOption.SO_BACKLOG, settings.backlog());
        if (settings.receiveBufferBytes() != SocketSettings.SYSTEM_DEFAULT) {
            // Must be set before the bind, because accepted sockets inherit it and TCP derives its window from it.
            server.config().setOption(ChannelOption.SO_RCVBUF, settings.receiveBufferBytes());
        }
        AcceptedLinks links = new AcceptedLinks(loop, server, settings, limits.of(address.listener()));
        BoundListener listener = new BoundListener(server, links);
        server.pipeline().addLast(new Acceptor(address, setup, handler, links));
        loop.eventLoop().register(server);
        ChannelFuture bound = server.bind(local);
        if (!bound.isSuccess()) {
            server.close();
            throw new IOException(
                    "Listener " + address.listener() + " cannot bind ["
                            + new HostPort(address.host().isEmpty() ? "*" : address.host(), address.port()) + "]: "
                            + reason(bound) + ". " + remedy(bound),
                    bound.cause());
        }
        track(server);
        accepted.put(links, address.listener());
        server.closeFuture().addListener(closed -> accepted.remove(links));
        return listener;
    }

    @Override
    public void limitConnections(ConnectionLimits newLimits) {
        limits = newLimits;
        accepted.forEach((links, listener) -> links.limit(newLimits.of(listener)));
    }

    private static String reason(ChannelFuture future) {
        Throwable cause = future.cause();
        return cause == null ? "no reason given" : String.valueOf(cause.getMessage());
    }

    /** Java has one exception for all causes of a refused bind, and the text of the system may be in any language. */
    private static String remedy(ChannelFuture bound) {
        return reason(bound).contains("in use")
                ? "Another process has taken the port, or another socket of this one. End it, or let it use another port"
                : "Has another process taken the port, or is the host not an address of this machine?";
    }

    private ChannelSetup setup(Endpoint endpoint) {
        ChannelSetup setup = setups.get(endpoint.securityProtocol());
        if (setup == null) {
            throw new IllegalArgumentException("Listener [" + endpoint + "] needs security protocol ["
                    + endpoint.securityProtocol() + "]; supported are " + setups.keySet());
        }
        return setup;
    }

    private static InetSocketAddress socketAddress(Endpoint endpoint) throws UnknownHostException {
        return endpoint.host().isEmpty()
                ? new InetSocketAddress(endpoint.port())
                : new InetSocketAddress(InetAddress.getByName(endpoint.host()), endpoint.port());
    }

    @Override
    public Link connect(Endpoint to, FrameHandler handler) {
        ChannelSetup setup = setup(to);
        NodeSocketChannel channel = new NodeSocketChannel();
        configure(channel);
        channel.config().setConnectTimeoutMillis(settings.connectTimeoutMs());
        NettyLink link = setup.connect(channel, to, handler);
        loop.eventLoop().register(channel);
        track(channel);
        // Connects on a later turn of the loop, so that no callback runs before this method has returned.
        loop.execute(() -> startConnect(channel, to, link));
        return link;
    }

    private static void startConnect(Channel channel, Endpoint to, NettyLink link) {
        try {
            channel.connect(socketAddress(to)).addListener((ChannelFutureListener) link::onConnectDone);
        } catch (UnknownHostException e) {
            link.onConnectFailed(e);
        }
    }

    private static void configure(Channel channel) {
        channel.config().setAllocator(ALLOCATOR);
        channel.config().setOption(ChannelOption.TCP_NODELAY, true);
    }

    private void track(Channel channel) {
        channels.add(channel);
        channel.closeFuture().addListener(future -> channels.remove(channel));
    }

    /** Closes every listener and link. On the loop. */
    private void closeAll() {
        new ArrayList<>(channels).forEach(Channel::close);
    }

    private static final class BoundListener implements Listener {
        private final NodeServerChannel server;
        private final AcceptedLinks links;
        /** The listener at the same port of ::1, if there is one. */
        private @Nullable BoundListener second;

        BoundListener(NodeServerChannel server, AcceptedLinks links) {
            this.server = server;
            this.links = links;
        }

        @Override
        public int port() {
            return server.localAddress().getPort();
        }

        @Override
        public void stopAccepting() {
            server.close();
            if (second != null) {
                second.stopAccepting();
            }
        }

        @Override
        public void close() {
            server.close();
            links.close();
            if (second != null) {
                second.close();
            }
        }
    }

    /** Creates a link for each accepted connection. */
    private final class Acceptor extends ChannelInboundHandlerAdapter {
        private final Endpoint address;
        private final ChannelSetup setup;
        private final FrameHandler handler;
        private final AcceptedLinks links;

        Acceptor(Endpoint address, ChannelSetup setup, FrameHandler handler, AcceptedLinks links) {
            this.address = address;
            this.setup = setup;
            this.handler = handler;
            this.links = links;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            NodeSocketChannel channel = (NodeSocketChannel) message;
            if (!loop.mayRun() || !links.admit(channel)) {
                channel.unsafe().closeForcibly();
                return;
            }
            configure(channel);
            channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
            if (settings.sendBufferBytes() != SocketSettings.SYSTEM_DEFAULT) {
                channel.config().setOption(ChannelOption.SO_SNDBUF, settings.sendBufferBytes());
            }
            NettyLink link = setup.accept(channel, address, handler);
            track(channel);
            links.add(channel, link);
            loop.eventLoop().register(channel);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // Accepting can fail for lack of file descriptors; the listener continues.
            context.fireExceptionCaught(cause);
        }
    }
}
