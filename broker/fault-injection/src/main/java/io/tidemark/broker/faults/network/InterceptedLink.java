package io.tidemark.broker.faults.network;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.faults.network.ClientActivity.Connection;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.Authentication;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.KafkaPrincipal;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An accepted link whose requests and responses pass through {@link RequestFaults}. It has one request at a time.
 * While a fault delays that request, the link is not read.
 *
 * <pre>
 *   idle --frame--> waiting --pass--> handled by the node --response--> responding --sent--> idle
 * </pre>
 */
final class InterceptedLink implements Link {
    private final InterceptingHost host;
    private final Link real;
    private final FrameHandler handler;
    private final RequestFaults faults;
    private final LinkActivity activity = new LinkActivity();
    private final long id;
    private final LinkReport report;
    private @Nullable InterceptedRequest current;
    private @Nullable Object attachment;
    private boolean isWanted = true;
    private boolean isMute;
    private long lastFrameMs;
    private long idleMs;

    InterceptedLink(InterceptingHost host, Link real, FrameHandler handler, RequestFaults faults) {
        this.host = host;
        this.real = real;
        this.handler = handler;
        this.faults = faults;
        this.id = host.nextLinkId();
        this.report = new LinkReport(id, faults::onMessage);
        this.lastFrameMs = faults.elapsedMs();
    }

    long id() {
        return id;
    }

    /** Returns for how long the link was idle before its latest request or response. */
    long idleMs() {
        return idleMs;
    }

    void endIdleTime() {
        long nowMs = faults.elapsedMs();
        idleMs = nowMs - lastFrameMs;
        lastFrameMs = nowMs;
    }

    void onFrame(ByteBuf frame) {
        InterceptedRequest request = isMute ? null : InterceptedRequest.of(this, frame);
        if (request == null) {
            if (!isMute) {
                handler.onFrame(this, frame);
            }
            return;
        }
        current = request;
        endIdleTime();
        if (activity.onRequest(request)) {
            host.changes.add(request);
        }
        if (!activity.isOfNode()) {
            report.onRequest(request, frame);
        }
        if (!faults.isActive()) {
            request.pass();
            return;
        }
        faults.onRequest(request);
        request.keepIfWaiting();
        apply();
    }

    /** Passes a request to the node. */
    void handle(ByteBuf frame) {
        handler.onFrame(this, frame);
        apply();
    }

    @Override
    public void send(OutboundFrame frame) {
        InterceptedRequest request = current;
        if (request == null || !request.isInHand()) {
            real.send(frame);
        } else {
            request.answered(frame);
        }
    }

    @Override
    public void readable(boolean wanted) {
        isWanted = wanted;
        InterceptedRequest request = current;
        if (wanted && request != null && request.isInHand()) {
            request.answered(null);
        }
        apply();
    }

    @Override
    public void onNextFrame(Consumer<ByteBuf> arrived) {
        if (!isMute) {
            real.onNextFrame(arrived);
        }
    }

    @Override
    public void maxFrameBytes(int bytes) {
        real.maxFrameBytes(bytes);
    }

    private void apply() {
        real.readable(isWanted && !isMute && (current == null || current.isInHand()));
    }

    /** Ends the current request, so that the next one can be read. */
    void finish(@Nullable OutboundFrame answer) {
        if (current != null) {
            activity.onAnswer(current, answer);
            if (answer != null) {
                report.onAnswer(current, answer);
            }
        }
        current = null;
        if (answer != null) {
            lastFrameMs = faults.elapsedMs();
            real.send(answer);
        }
        apply();
    }

    /** Returns what the client of this link does, or null if it is not a client. */
    @Nullable
    Connection toConnection() {
        return activity.toConnection(current);
    }

    /** Stops reading and sending on this link, which stays open. */
    void mute() {
        isMute = true;
        current = null;
        apply();
    }

    @Override
    public void reset() {
        real.reset();
    }

    void onClosed() {
        current = null;
    }

    @Nullable
    Object attachment() {
        return attachment;
    }

    void attach(Object newAttachment) {
        this.attachment = newAttachment;
    }

    boolean isCurrent(InterceptedRequest request) {
        return current == request && real.isOpen();
    }

    String senderOf(String clientId) {
        return host.senderOf(real, clientId);
    }

    RequestFaults faults() {
        return faults;
    }

    int nodeId() {
        return host.nodeId();
    }

    Loop loop() {
        return host.loop();
    }

    @Override
    public void close() {
        real.close();
    }

    @Override
    public boolean isOpen() {
        return real.isOpen();
    }

    @Override
    public boolean isClosedByPeer() {
        return real.isClosedByPeer();
    }

    /** Returns false while a fault delays the current request or its response. */
    @Override
    public boolean isReachable() {
        InterceptedRequest request = current;
        return real.isReachable() && !isMute && (request == null || request.isInHand());
    }

    @Override
    public String listenerName() {
        return real.listenerName();
    }

    @Override
    public KafkaPrincipal principal() {
        return real.principal();
    }

    @Override
    public Authentication authentication() {
        return real.authentication();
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
