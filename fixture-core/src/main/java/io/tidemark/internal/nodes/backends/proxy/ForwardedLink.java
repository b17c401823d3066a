package io.tidemark.internal.nodes.backends.proxy;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.RequestHeader;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An accepted connection, and the connection to the node to which its requests are forwarded. That one is opened with the
 * first request, which says who the sender is. On the loop of the proxy only.
 */
final class ForwardedLink implements FrameHandler {
    private final Link sender;
    private final Opener opener;
    private String purpose = "";
    private @Nullable Link node;

    /** Opens connections to the node. */
    @FunctionalInterface
    interface Opener {
        /**
         * Opens a connection.
         *
         * @param clientId the client id of the first request; empty if it has none
         * @return null if the node cannot be reached
         */
        @Nullable
        Link open(String clientId, ForwardedLink responses);
    }

    ForwardedLink(Link sender, Opener opener) {
        this.sender = sender;
        this.opener = opener;
    }

    /** Sets the purpose of the connection to the node, before it is opened. */
    void purpose(String newPurpose) {
        this.purpose = newPurpose;
    }

    @Override
    public String purpose() {
        return purpose;
    }

    void onRequest(ByteBuf request) {
        if (node == null) {
            node = opener.open(clientIdOf(request), this);
        }
        Link open = node;
        if (open == null) {
            sender.close();
            return;
        }
        sender.readable(false);
        open.send(toFrame(request));
        if (!hasResponse(request)) {
            sender.readable(true);
        }
    }

    /** Passes a response of the node on. */
    @Override
    public void onFrame(Link from, ByteBuf response) {
        sender.send(toFrame(response));
        sender.readable(true);
    }

    private static OutboundFrame toFrame(ByteBuf bytes) {
        return new OutboundFrame(List.of(new OutboundFrame.Bytes(bytes.retainedSlice())));
    }

    /** The node has closed the connection, or cannot be reached. */
    @Override
    public void onClosed(Link closed, @Nullable Throwable cause) {
        sender.close();
    }

    void onSenderClosed() {
        if (node != null) {
            node.close();
        }
    }

    private static String clientIdOf(ByteBuf request) {
        try {
            String clientId =
                    RequestFrames.readHeader(new MessageReader(request.slice())).clientId();
            return clientId == null ? "" : clientId;
        } catch (InvalidMessageException e) {
            return "";
        }
    }

    /** Returns false for a Produce request with acks=0, the only request without a response. */
    private static boolean hasResponse(ByteBuf request) {
        try {
            if (RequestFrames.apiKey(request) != ApiKey.PRODUCE) {
                return true;
            }
            MessageReader in = new MessageReader(request.slice());
            RequestHeader header = RequestFrames.readHeader(in);
            return !(RequestFrames.readBody(in, ApiKey.PRODUCE, header.requestApiVersion())
                            instanceof ProduceRequest produce
                    && produce.acks() == 0);
        } catch (InvalidMessageException e) {
            // The node closes the connection.
            return true;
        }
    }
}
