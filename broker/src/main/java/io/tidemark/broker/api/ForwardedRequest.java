package io.tidemark.broker.api;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.RequestHeader;
import io.tidemark.broker.types.KafkaPrincipal;
import java.net.InetSocketAddress;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A request that a broker has received and forwarded to this controller inside an Envelope request (KIP-590). */
public final class ForwardedRequest extends PendingRequest {
    private final RequestHeader header;
    private final Sender sender;
    private final RequestContext envelope;
    private final BiConsumer<RequestContext, @Nullable ApiMessage> done;

    ForwardedRequest(
            ApiKey apiKey,
            RequestHeader header,
            Sender sender,
            RequestContext envelope,
            BiConsumer<RequestContext, @Nullable ApiMessage> done) {
        super(apiKey, header.requestApiVersion());
        this.header = header;
        this.sender = sender;
        this.envelope = envelope;
        this.done = done;
    }

    /**
     * The client that has sent the request to the broker.
     *
     * @param address null if the broker itself has created the request
     * @param built null if the broker has no principal builder for the client
     */
    public record Sender(
            KafkaPrincipal principal,
            @Nullable InetSocketAddress address,
            @Nullable BuiltPrincipal built) {}

    @Override
    public int correlationId() {
        return header.correlationId();
    }

    @Override
    public @Nullable String clientId() {
        return header.clientId();
    }

    @Override
    public KafkaPrincipal principal() {
        return sender.principal();
    }

    @Override
    public @Nullable BuiltPrincipal builtPrincipal() {
        return sender.built();
    }

    @Override
    public boolean isForwarded() {
        return true;
    }

    /** Returns the listener of this controller, not that of the broker. */
    @Override
    public String listenerName() {
        return envelope.listenerName();
    }

    @Override
    public @Nullable InetSocketAddress clientAddress() {
        return sender.address();
    }

    @Override
    public boolean isConnectionOpen() {
        return envelope.isConnectionOpen();
    }

    @Override
    void onResponse(@Nullable ApiMessage response) {
        done.accept(this, response);
    }

    @Override
    void onClose() {
        done.accept(this, null);
    }
}
