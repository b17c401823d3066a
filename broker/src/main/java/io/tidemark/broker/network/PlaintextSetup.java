package io.tidemark.broker.network;

import io.netty.channel.Channel;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.KafkaPrincipal;

/** Builds pipelines without encryption and authentication: they contain only the link. */
final class PlaintextSetup implements ChannelSetup {
    /** A producer sends up to five requests without waiting for a response. */
    private static final int REQUESTS_IN_ROW = 5;

    private final NettyLoop loop;
    private final FrameMemory memory;

    PlaintextSetup(NettyLoop loop, FrameMemory memory) {
        this.loop = loop;
        this.memory = memory;
    }

    @Override
    public NettyLink accept(Channel channel, Endpoint listener, FrameHandler handler) {
        return link(channel, listener.listener(), handler);
    }

    @Override
    public NettyLink connect(Channel channel, Endpoint to, FrameHandler handler) {
        return link(channel, "", handler);
    }

    private NettyLink link(Channel channel, String listenerName, FrameHandler handler) {
        NettyLink link = new NettyLink(loop, channel, listenerName, () -> KafkaPrincipal.ANONYMOUS, handler, memory);
        link.readDirectly(FrameMemory.readSizes(listenerName.isEmpty() ? 1 : REQUESTS_IN_ROW));
        channel.pipeline().addLast(link);
        return link;
    }
}
