package io.tidemark.broker.faults.network;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.Authentication;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.KafkaPrincipal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A link from this node to another one that faults can hold up. It wraps the real link and queues what may not pass,
 * in both directions and in order, until the fault ends.
 */
final class FaultyLink implements Link, FrameHandler {
    private final FaultyNetwork network;
    private final int peerPort;
    private final FrameHandler handler;
    private final Function<FrameHandler, Link> opener;
    private final Queue<OutboundFrame> outbound = new ArrayDeque<>();
    private final Queue<ByteBuf> inbound = new ArrayDeque<>();
    private @Nullable Link real;
    private Loop.@Nullable Timer connectTimer;
    private boolean isOpenHeld;
    private boolean isCloseHeld;
    private @Nullable Throwable closeCause;
    private boolean isReadable = true;
    private boolean isClosed;
    private volatile boolean isLost;

    /**
     * Creates a link.
     *
     * @param peerPort the port of the other node, which may not be listening yet
     */
    FaultyLink(FaultyNetwork network, int peerPort, FrameHandler handler, Function<FrameHandler, Link> opener) {
        this.network = network;
        this.peerPort = peerPort;
        this.handler = handler;
        this.opener = opener;
    }

    /**
     * Connects, unless a fault holds back traffic in either direction, because a TCP connect needs a packet each way.
     */
    void connect(int connectTimeoutMs) {
        boolean isThere = isHeldTo();
        boolean isBack = isHeldFrom();
        if (!isThere && !isBack) {
            real = opener.apply(this);
            return;
        }
        if (isThere) {
            network.recordTriggerTo(peerId(), handler.purpose());
        } else {
            network.recordTriggerFrom(peerId(), handler.purpose());
        }
        connectTimer = network.loop()
                .schedule(
                        connectTimeoutMs,
                        () -> end(new IOException("Connecting to node " + peerId() + " took longer than "
                                + connectTimeoutMs + " ms: the link to it is cut on purpose")));
    }

    @Override
    public void send(OutboundFrame frame) {
        Link open = real;
        if (isClosed) {
            frame.release();
        } else if (open == null) {
            outbound.add(frame);
        } else if (isHeldTo() || isLost || !outbound.isEmpty()) {
            network.recordTriggerTo(peerId(), handler.purpose());
            outbound.add(frame);
        } else {
            open.send(frame);
        }
    }

    @Override
    public void onOpen(Link opened) {
        if (isHeldFrom()) {
            isOpenHeld = true;
        } else {
            handler.onOpen(this);
        }
    }

    @Override
    public void onFrame(Link from, ByteBuf frame) {
        if (isClosed || isLost) {
            return;
        }
        if (isHeldFrom() || isSomethingHeld()) {
            network.recordTriggerFrom(peerId(), handler.purpose());
            inbound.add(frame.retain());
        } else {
            handler.onFrame(this, frame);
        }
    }

    private boolean isSomethingHeld() {
        return isOpenHeld || !inbound.isEmpty();
    }

    @Override
    public void onClosed(Link closed, @Nullable Throwable cause) {
        if (!isClosed && (isHeldFrom() || isSomethingHeld())) {
            isCloseHeld = true;
            closeCause = cause;
        } else {
            end(cause);
        }
    }

    /** Lets nothing pass any more. The link is closed when its holds are released. From any thread. */
    void lose() {
        isLost = true;
    }

    /** Sends and delivers what no hold covers any more. Called when a hold was released. */
    void passWhatMay() {
        if (isClosed) {
            return;
        }
        if (isLost) {
            if (!isHeldTo() && !isHeldFrom()) {
                close();
            }
            return;
        }
        if (real == null) {
            if (isHeldTo() || isHeldFrom()) {
                return;
            }
            cancelConnectTimer();
            real = opener.apply(this);
        }
        while (!outbound.isEmpty() && !isClosed && !isHeldTo()) {
            real.send(outbound.remove());
        }
        deliver();
    }

    private void deliver() {
        if (isHeldFrom()) {
            return;
        }
        if (isOpenHeld) {
            isOpenHeld = false;
            handler.onOpen(this);
        }
        while (!inbound.isEmpty() && isReadable && !isClosed) {
            ByteBuf frame = inbound.remove();
            try {
                handler.onFrame(this, frame);
            } finally {
                frame.release();
            }
        }
        if (isCloseHeld && inbound.isEmpty() && !isClosed) {
            end(closeCause);
        }
    }

    @Override
    public void readable(boolean wanted) {
        isReadable = wanted;
        if (real != null) {
            real.readable(wanted);
        }
        if (wanted && isSomethingHeld()) {
            // On a later turn of the loop, because the caller may be in the middle of sending a response.
            network.loop().execute(this::passWhatMay);
        }
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        boolean isToldByReal = real != null && !isCloseHeld;
        drop();
        if (real != null) {
            real.close();
        }
        if (!isToldByReal) {
            network.loop().execute(() -> handler.onClosed(this, null));
        }
    }

    private void end(@Nullable Throwable cause) {
        drop();
        handler.onClosed(this, cause);
    }

    /** Closes the link for both directions and releases the queued frames. */
    private void drop() {
        isClosed = true;
        cancelConnectTimer();
        outbound.forEach(OutboundFrame::release);
        outbound.clear();
        inbound.forEach(ByteBuf::release);
        inbound.clear();
        network.forget(this);
    }

    private void cancelConnectTimer() {
        if (connectTimer != null) {
            connectTimer.cancel();
            connectTimer = null;
        }
    }

    int peerId() {
        return network.nodeAt(peerPort);
    }

    boolean isHeldTo() {
        return network.isHeldTo(peerId(), handler.purpose());
    }

    boolean isHeldFrom() {
        return network.isHeldFrom(peerId(), handler.purpose());
    }

    @Override
    public boolean isOpen() {
        return !isClosed && (real == null || isCloseHeld || real.isOpen());
    }

    @Override
    public String listenerName() {
        return "";
    }

    @Override
    public KafkaPrincipal principal() {
        return real == null ? KafkaPrincipal.ANONYMOUS : real.principal();
    }

    @Override
    public Authentication authentication() {
        return real == null ? Authentication.NONE : real.authentication();
    }

    @Override
    public @Nullable InetSocketAddress remoteAddress() {
        return real == null ? null : real.remoteAddress();
    }

    @Override
    public String toString() {
        return "link to node " + peerId() + (real == null ? ", cut" : " by " + real);
    }
}
