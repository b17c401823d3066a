package io.tidemark.broker.api;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.fetch.FetchSessions;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.metrics.RequestCounter;
import io.tidemark.broker.metrics.RequestMetrics;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.ListenerType;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.RequestHeader;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.KafkaPrincipal;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Passes the requests of one kind of listener to the handlers of their API keys, and sends the responses back.
 *
 * <p>A link has one request in progress. The frames behind it stay unread until it is answered, so responses keep the
 * order of requests. A malformed frame, or an API or version that is not served, closes the link and logs one warning.
 * The exception is an ApiVersions request with a newer version: the response is UNSUPPORTED_VERSION in the format of
 * version 0 and tells the client which versions to use. If a handler throws, the client receives an error response and
 * the node continues.
 *
 * <p>Until {@link #serve} is called, links are accepted but not read, so clients of a node that is still starting wait
 * instead of receiving incomplete answers.
 *
 * <p>On the node's loop only.
 */
public final class RequestRouter implements FrameHandler {
    private static final NodeLog LOG = NodeLog.of(RequestRouter.class);
    private static final int FIXED_HEADER_BYTES = 8;

    private final Map<ApiKey, ApiHandler<?>> handlers = new EnumMap<>(ApiKey.class);
    private final Set<Link> held = new LinkedHashSet<>();
    private final RequestGate gate;
    private final LinkServices services;
    private UnaryOperator<ApiHandler<?>> guard = UnaryOperator.identity();
    private boolean isServing;

    /**
     * @param gate decides on every request before its handler does
     * @param clock measures how long the requests take
     * @param metrics counts the answered requests
     */
    public RequestRouter(RequestGate gate, Loop loop, Clock clock, RequestMetrics metrics) {
        this(gate, loop, clock, metrics, true);
    }

    /** @param looksAhead whether a waiting request {@linkplain RequestContext#onNextRequest learns of the next one} */
    public RequestRouter(RequestGate gate, Loop loop, Clock clock, RequestMetrics metrics, boolean looksAhead) {
        this.gate = gate;
        this.services = new LinkServices(loop, clock, metrics, looksAhead);
    }

    /** Wraps every handler that is added from now on, for example in one that checks the client's rights. */
    public void guardWith(UnaryOperator<ApiHandler<?>> newGuard) {
        guard = newGuard;
    }

    /** Adds a handler. An API without a handler is not served. */
    public RequestRouter add(ApiHandler<?> handler) {
        if (handlers.put(handler.apiKey(), guard.apply(handler)) != null) {
            throw new IllegalArgumentException("Two handlers serve " + handler.apiKey());
        }
        return this;
    }

    /**
     * Serves each API that Kafka's specs give to this kind of listener and that has no handler yet, in its stable versions.
     *
     * @param factory creates a handler when its first request arrives
     */
    public void addOthers(ListenerType listener, Function<ApiKey, ApiHandler<?>> factory) {
        for (ApiKey api : ApiKey.values()) {
            if (api.isServedBy(listener) && api.minVersion() <= api.maxStableVersion() && !handlers.containsKey(api)) {
                add(new LazyHandler<>(api, factory));
            }
        }
    }

    /** Returns a view of the handlers, in the order of their API keys. */
    public Collection<ApiHandler<?>> handlers() {
        return handlers.values();
    }

    /** Starts to serve requests: reads the links accepted so far and, from now on, every new link immediately. */
    public void serve() {
        isServing = true;
        held.forEach(link -> link.readable(true));
        held.clear();
    }

    @Override
    public void onOpen(Link link) {
        if (!isServing) {
            link.readable(false);
            held.add(link);
        }
    }

    @Override
    public void onFrame(Link link, ByteBuf frame) {
        onFrame(link, frame, ErrorCode.NONE);
    }

    /** Answers a request with an error instead of serving it. The caller has to close the link. */
    public void refuse(Link link, ByteBuf frame, ErrorCode error) {
        onFrame(link, frame, error);
    }

    private void onFrame(Link link, ByteBuf frame, ErrorCode refusal) {
        if (frame.readableBytes() < FIXED_HEADER_BYTES) {
            refuse(link, "a request of " + frame.readableBytes() + " bytes is too short to have a header");
            return;
        }
        int start = frame.readerIndex();
        short id = frame.getShort(start);
        short version = frame.getShort(start + 2);
        int correlationId = frame.getInt(start + 4);
        ApiKey apiKey = ApiKey.forId(id);
        ApiHandler<?> handler = apiKey == null ? null : handlers.get(apiKey);
        if (apiKey == null || handler == null) {
            refuse(link, "API [" + (apiKey == null ? id : apiKey) + "] is not served on this listener");
        } else if (version >= handler.minVersion() && version <= handler.maxVersion()) {
            handle(link, frame, handler, version, refusal);
        } else if (apiKey == ApiKey.API_VERSIONS && version > handler.maxVersion()) {
            answerInVersionZero(link, handler, correlationId);
        } else {
            refuse(
                    link,
                    "version [" + version + "] of " + apiKey + " is not served; expected " + handler.minVersion()
                            + " to " + handler.maxVersion());
        }
    }

    private <Q extends ApiMessage> void handle(
            Link link, ByteBuf frame, ApiHandler<Q> handler, short version, ErrorCode refusal) {
        ApiKey apiKey = handler.apiKey();
        RequestHeader header;
        Q request = newRequest(handler);
        try {
            MessageReader in = new MessageReader(frame);
            header = RequestFrames.readHeader(in);
            request.read(in, version);
        } catch (InvalidMessageException e) {
            refuse(link, "a request of " + apiKey + " version " + version + " is malformed: " + e.getMessage());
            return;
        } catch (RuntimeException e) {
            // Bytes from outside must not stop the node, even if they make the reader throw.
            LOG.error("Cannot read a request of {} version {}", apiKey, version, e);
            refuse(link, "a request of " + apiKey + " version " + version + " could not be read");
            return;
        }
        LinkRequest context = new LinkRequest(
                services, link, counterOf(apiKey, request), apiKey, version, header.correlationId(), header.clientId());
        link.readable(false);
        dispatch(
                refusal == ErrorCode.NONE ? gate : (of, refused) -> RequestGate.Decision.refuse(refusal),
                handler,
                request,
                context);
        context.onDispatched();
    }

    private RequestCounter counterOf(ApiKey apiKey, ApiMessage request) {
        return request instanceof FetchRequest fetch
                ? services.metrics().ofFetches(FetchSessions.isOfFollower(fetch))
                : services.metrics().of(apiKey);
    }

    /** Creates the request of a handler. The cast is safe because the handler's type matches its API key. */
    @SuppressWarnings("unchecked")
    private static <Q extends ApiMessage> Q newRequest(ApiHandler<Q> handler) {
        return (Q) handler.apiKey().newRequest();
    }

    private static <Q extends ApiMessage> void dispatch(
            RequestGate gate, ApiHandler<Q> handler, Q request, PendingRequest context) {
        try {
            RequestGate.Decision decision = gate.decide(context, request);
            context.throttle(decision.throttleTimeMs());
            if (decision.error() == ErrorCode.NONE) {
                handler.handle(context, request);
            } else if (handler.hasResponse(request)) {
                context.respond(handler.errorResponse(request, context.apiVersion(), decision.error()));
            } else {
                context.closeConnection();
            }
        } catch (RuntimeException e) {
            LOG.error(
                    "{} version {} failed unexpectedly; it is answered UNKNOWN_SERVER_ERROR",
                    context.apiKey(),
                    context.apiVersion(),
                    e);
            if (!context.isDone()) {
                context.respond(handler.errorResponse(request, context.apiVersion(), ErrorCode.UNKNOWN_SERVER_ERROR));
            }
        }
    }

    private <Q extends ApiMessage> void answerInVersionZero(Link link, ApiHandler<Q> handler, int correlationId) {
        ApiKey apiKey = handler.apiKey();
        LinkRequest context =
                new LinkRequest(services, link, services.metrics().of(apiKey), apiKey, (short) 0, correlationId, null);
        Q nothingRead = newRequest(handler);
        context.respond(handler.errorResponse(nothingRead, (short) 0, ErrorCode.UNSUPPORTED_VERSION));
    }

    /**
     * Serves a request that did not arrive over a link, with the newest version served.
     *
     * @param principal the principal that the request is attributed to
     * @param listenerName the listener on which the request is treated as received
     * @param done receives the response, or null if the handler gives none; called once
     * @throws IllegalArgumentException if the API is not served
     */
    public void call(
            ApiMessage request, KafkaPrincipal principal, String listenerName, Consumer<@Nullable ApiMessage> done) {
        ApiKey apiKey = ApiKey.forId(request.apiKey());
        ApiHandler<?> handler = apiKey == null ? null : handlers.get(apiKey);
        if (handler == null) {
            throw new IllegalArgumentException("API [" + (apiKey == null ? request.apiKey() : apiKey)
                    + "] is not served by this node; served are " + handlers.keySet());
        }
        dispatchCall(handler, request, new InProcessRequest(handler, principal, listenerName, done));
    }

    /**
     * Serves a request that a broker has received and forwarded (KIP-590).
     *
     * @param envelope the request that contains it
     * @param frame the request as its sender has sent it
     * @param done receives the request and the response, or null if the handler gives none; called once
     * @throws InvalidMessageException if the request is malformed, or its API or version is not served
     */
    public void serveForwarded(
            RequestContext envelope,
            ByteBuf frame,
            ForwardedRequest.Sender sender,
            BiConsumer<RequestContext, @Nullable ApiMessage> done) {
        MessageReader in = new MessageReader(frame);
        RequestHeader header = RequestFrames.readHeader(in);
        ApiKey apiKey = ApiKey.forId(header.requestApiKey());
        ApiHandler<?> handler = apiKey == null ? null : handlers.get(apiKey);
        short version = header.requestApiVersion();
        if (handler == null || version < handler.minVersion() || version > handler.maxVersion()) {
            throw new InvalidMessageException(
                    "Version [" + version + "] of " + apiKey + " is not served by this node, and cannot be forwarded");
        }
        ApiMessage request = RequestFrames.readBody(in, handler.apiKey(), version);
        dispatchCall(handler, request, new ForwardedRequest(handler.apiKey(), header, sender, envelope, done));
    }

    /** Calls the handler. The cast is safe because the handler was looked up by the request's API key. */
    @SuppressWarnings("unchecked")
    private <Q extends ApiMessage> void dispatchCall(
            ApiHandler<Q> handler, ApiMessage request, PendingRequest context) {
        dispatch(gate, handler, (Q) request, context);
    }

    @Override
    public void onClosed(Link link, @Nullable Throwable cause) {
        held.remove(link);
        services.endings().onClosed(link);
        services.software().onClosed(link);
        if (cause != null) {
            LOG.debug("Lost the connection from {}: {}", link.remoteAddress(), cause.toString());
        }
    }

    private static void refuse(Link link, String why) {
        LOG.warn("Closing the connection from {} on {}: {}", link.remoteAddress(), link.listenerName(), why);
        link.close();
    }
}
