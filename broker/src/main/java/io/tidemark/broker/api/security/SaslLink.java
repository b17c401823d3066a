package io.tidemark.broker.api.security;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.security.sasl.SaslSession;
import io.tidemark.broker.transport.Authentication;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.KafkaPrincipal;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A link whose principal is that of its SASL login. */
final class SaslLink implements Link {
    private final Link real;
    private final SaslSession session;

    SaslLink(Link real, SaslSession session) {
        this.real = real;
        this.session = session;
    }

    SaslSession session() {
        return session;
    }

    @Override
    public KafkaPrincipal principal() {
        return session.principal();
    }

    @Override
    public Authentication authentication() {
        return session.authentication(real.authentication().tls());
    }

    @Override
    public void send(OutboundFrame frame) {
        real.send(frame);
    }

    @Override
    public void readable(boolean readable) {
        real.readable(readable);
    }

    @Override
    public void onNextFrame(Consumer<ByteBuf> arrived) {
        real.onNextFrame(arrived);
    }

    @Override
    public void maxFrameBytes(int bytes) {
        real.maxFrameBytes(bytes);
    }

    @Override
    public void close() {
        real.close();
    }

    @Override
    public void reset() {
        real.reset();
    }

    @Override
    public boolean isOpen() {
        return real.isOpen();
    }

    @Override
    public boolean isClosedByPeer() {
        return real.isClosedByPeer();
    }

    @Override
    public boolean isReachable() {
        return real.isReachable();
    }

    @Override
    public String listenerName() {
        return real.listenerName();
    }

    @Override
    public @Nullable InetSocketAddress remoteAddress() {
        return real.remoteAddress();
    }

    @Override
    public String toString() {
        return real.toString();
    }
}
