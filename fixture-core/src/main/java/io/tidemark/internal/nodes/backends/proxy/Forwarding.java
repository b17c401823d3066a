package io.tidemark.internal.nodes.backends.proxy;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Forwards the requests that arrive at one listener. On the loop of the proxy only. */
final class Forwarding implements FrameHandler {
    private final ForwardedLink.Opener opener;
    private final Map<Link, ForwardedLink> links = new HashMap<>();

    Forwarding(ForwardedLink.Opener opener) {
        this.opener = opener;
    }

    @Override
    public void onOpen(Link link) {
        links.put(link, new ForwardedLink(link, opener));
    }

    @Override
    public void onFrame(Link link, ByteBuf frame) {
        ForwardedLink forwarded = links.get(link);
        if (forwarded != null) {
            forwarded.onRequest(frame);
        }
    }

    @Override
    public void onClosed(Link link, @Nullable Throwable cause) {
        ForwardedLink forwarded = links.remove(link);
        if (forwarded != null) {
            forwarded.onSenderClosed();
        }
    }
}
