package io.tidemark.broker.api;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.metrics.RequestCounter;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.ResponseFrames;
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
    private @Nullable ProducePipeline pipeline;
    private @Nullable ApiMessage response;
    private boolean closesLink;
    private boolean respondsWithNext;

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
    public boolean isClientReachable() {
        return link.isReachable();
    }

    @Override
    public void onNextRequest(Consumer<ByteBuf> arrived) {
        link.onNextFrame(arrived);
    }

    @Override
    public void onDisconnect(Runnable action) {
        services.endings().add(link, action);
    }

    @Override
    public void throttle(long timeMs) {
        throttleTimeMs = Math.max(throttleTimeMs, timeMs);
    }

    /** Joins the unanswered requests of its link, if there are any. */
    void onArrival() {
        pipeline = services.pipelines().get(link);
        if (pipeline != null) {
            pipeline.add(this);
        }
    }

    @Override
    public void admitNextProduce(int mostInProgress) {
        if (pipeline == null) {
            pipeline = new ProducePipeline(link);
            pipeline.add(this);
            services.pipelines().put(link, pipeline);
        }
        pipeline.admitNext(mostInProgress);
    }

    @Override
    public void respondWithNext() {
        respondsWithNext = true;
    }

    @Override
    void onResponse(@Nullable ApiMessage given) {
        counter.onAnswered(apiVersion(), services.clock().elapsedMs() - startMs);
        response = given;
        end();
    }

    @Override
    void onClose() {
        closesLink = true;
        end();
    }

    private void end() {
        if (pipeline == null) {
            sendOutcome(true);
        } else if (pipeline.sendDone()) {
            services.pipelines().remove(link);
        }
    }

    /** @param isLast false if the link has a later request in progress */
    void sendOutcome(boolean isLast) {
        if (closesLink || (response != null && link.isOpen() && !send(response))) {
            link.close();
        } else if (isLast && throttleTimeMs > 0) {
            services.loop().schedule(throttleTimeMs, () -> link.readable(true));
        } else if (isLast) {
            link.readable(true);
        }
    }

    /**
     * Sends a response. Returns false if it cannot be encoded in the request's version, which is a bug of this node.
     */
    private boolean send(ApiMessage message) {
        try {
            OutboundFrame frame = ResponseFrames.encode(apiKey(), apiVersion(), correlationId, message);
            if (respondsWithNext) {
                link.sendWithNext(frame);
            } else {
                link.send(frame);
            }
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
}
