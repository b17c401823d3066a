package io.tidemark.broker.api;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.metrics.RequestCounter;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.transport.Authentication;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.KafkaPrincipal;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request that arrived over a link. */
final class LinkRequest extends PendingRequest {
    private static final NodeLog LOG = NodeLog.of(LinkRequest.class);

    private final LinkServices services;
    private final Link link;
    private final RequestCounter counter;
    private final long startMs;
    private final int correlationId;
    private final @Nullable String clientId;
    private long throttleTimeMs;

    /** The time until the handler returned, or until a later wait for the disk ended; -1 while the handler runs. */
    private long localMs = -1;

    /** @param counter counts the request when it is answered */
    LinkRequest(
            LinkServices services,
            Link link,
            RequestCounter counter,
            ApiKey apiKey,
            short apiVersion,
            int correlationId,
            @Nullable String clientId) {
        super(apiKey, apiVersion);
        this.services = services;
        this.link = link;
        this.counter = counter;
        this.startMs = services.clock().elapsedMs();
        this.correlationId = correlationId;
        this.clientId = clientId;
    }

    @Override
    public int correlationId() {
        return correlationId;
    }

    @Override
    public @Nullable String clientId() {
        return clientId;
    }

    @Override
    public KafkaPrincipal principal() {
        return link.principal();
    }

    @Override
    public Authentication authentication() {
        return link.authentication();
    }

    @Override
    public String listenerName() {
        return link.listenerName();
    }

    @Override
    public @Nullable InetSocketAddress clientAddress() {
        return link.remoteAddress();
    }

    @Override
    public ClientSoftware clientSoftware() {
        return services.software().of(link);
    }

    @Override
    public void identify(ClientSoftware named) {
        services.software().set(link, named);
    }

    @Override
    public boolean isConnectionOpen() {
        return link.isOpen();
    }

    @Override
    public boolean isClosedByClient() {
        return link.isClosedByPeer();
    }

    @Override
    public boolean isClientReachable() {
        return link.isReachable();
    }

    @Override
    public void onNextRequest(Consumer<ByteBuf> arrived) {
        if (services.looksAhead()) {
            link.onNextFrame(arrived);
        }
    }

    @Override
    public void onDisconnect(Runnable action) {
        services.endings().add(link, action);
    }

    @Override
    public void throttle(long timeMs) {
        throttleTimeMs = Math.max(throttleTimeMs, timeMs);
    }

    /** Reports that the handler has returned. What the request waits for from now on is not local work. */
    void onDispatched() {
        if (!isDone()) {
            localMs = services.clock().elapsedMs() - startMs;
        }
    }

    @Override
    public void onDiskWaitEnded() {
        localMs = services.clock().elapsedMs() - startMs;
    }

    @Override
    void onResponse(@Nullable ApiMessage response) {
        long totalMs = services.clock().elapsedMs() - startMs;
        counter.onAnswered(apiVersion(), totalMs, localMs < 0 ? totalMs : localMs);
        if (response != null && link.isOpen() && !send(response)) {
            link.close();
            return;
        }
        if (throttleTimeMs > 0) {
            services.loop().schedule(throttleTimeMs, () -> link.readable(true));
        } else {
            link.readable(true);
        }
    }

    /**
     * Sends a response. Returns false if it cannot be encoded in the request's version, which is a bug of this node.
     */
    private boolean send(ApiMessage response) {
        try {
            link.send(ResponseFrames.encode(apiKey(), apiVersion(), correlationId, response));
            return true;
        } catch (RuntimeException e) {
            LOG.error(
                    "Cannot encode the response to {} version {}; closing the connection from {}",
                    apiKey(),
                    apiVersion(),
                    link.remoteAddress(),
                    e);
            return false;
        }
    }

    @Override
    void onClose() {
        link.close();
    }
}
