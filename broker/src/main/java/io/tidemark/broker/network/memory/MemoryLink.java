package io.tidemark.broker.network.memory;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.KafkaPrincipal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One end of a link in memory. It copies each frame that it sends, and hands the copy to the loop of the other end.
 *
 * <p>As on a socket, frames wait while this end is not readable, and it notices that the other end has closed only after
 * the last of them. Nothing limits the waiting frames, because a follower sends its next request after the response.
 */
final class MemoryLink implements Link {
    private final MemoryNetwork network;
    private final String listenerName;
    private final InetSocketAddress remoteAddress;
    private final FrameHandler handler;
    private final Consumer<MemoryLink> onClose;
    private final Queue<byte[]> arrived = new ArrayDeque<>();
    private @Nullable MemoryLink otherEnd;
    private boolean isReadable = true;
    private boolean isOtherEndClosed;
    private boolean isClosed;

    /**
     * Creates an end, which is usable after {@link #join}.
     *
     * @param listenerName the listener that accepted the link; empty for the end that opened it
     * @param onClose called on the loop as soon as this end is closed, also if the loop is halted
     */
    MemoryLink(
            MemoryNetwork network,
            String listenerName,
            InetSocketAddress remoteAddress,
            FrameHandler handler,
            Consumer<MemoryLink> onClose) {
        this.network = network;
        this.listenerName = listenerName;
        this.remoteAddress = remoteAddress;
        this.handler = handler;
        this.onClose = onClose;
    }

    /** Connects two new ends, and opens each on its loop. */
    static void join(MemoryLink client, MemoryLink accepted) {
        client.otherEnd = accepted;
        accepted.otherEnd = client;
        client.onLoop(client::onOpen);
        accepted.onLoop(accepted::onOpen);
    }

    private void onLoop(Runnable task) {
        network.loop().execute(task);
    }

    private void onOpen() {
        if (!isClosed) {
            handler.onOpen(this);
        }
    }

    @Override
    public void send(OutboundFrame frame) {
        try {
            if (!isClosed && network.mayRun()) {
                byte[] bytes = frame.toByteArray();
                MemoryLink receiver = Objects.requireNonNull(otherEnd);
                receiver.onLoop(() -> receiver.onArrived(bytes));
            }
        } catch (IOException e) {
            close(e);
        } finally {
            frame.release();
        }
    }

    private void onArrived(byte[] frame) {
        if (isClosed) {
            return;
        }
        arrived.add(frame);
        deliver();
    }

    private void onOtherEndClosed() {
        isOtherEndClosed = true;
        deliver();
    }

    private void deliver() {
        while (isReadable && !isClosed && network.mayRun() && hasEvent()) {
            byte[] frame = arrived.poll();
            if (frame == null) {
                close();
            } else {
                deliver(Unpooled.wrappedBuffer(frame));
            }
        }
    }

    private void deliver(ByteBuf frame) {
        try {
            if (listenerName.isEmpty() || frame.readableBytes() <= network.maxRequestBytes()) {
                handler.onFrame(this, frame);
            } else {
                close(new IOException("The length of a frame is [" + frame.readableBytes() + "] bytes; expected 0 to "
                        + network.maxRequestBytes() + " (socket.request.max.bytes)"));
            }
        } finally {
            frame.release();
        }
    }

    private boolean hasEvent() {
        return !arrived.isEmpty() || isOtherEndClosed;
    }

    @Override
    public void readable(boolean readable) {
        isReadable = readable;
        if (readable && hasEvent()) {
            // On a later turn, because the caller may be in the middle of sending a response.
            onLoop(this::deliver);
        }
    }

    @Override
    public void close() {
        close(null);
    }

    private void close(@Nullable IOException cause) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        arrived.clear();
        onClose.accept(this);
        MemoryLink other = Objects.requireNonNull(otherEnd);
        other.onLoop(other::onOtherEndClosed);
        onLoop(() -> handler.onClosed(this, cause));
    }

    @Override
    public boolean isOpen() {
        return !isClosed;
    }

    @Override
    public String listenerName() {
        return listenerName;
    }

    @Override
    public KafkaPrincipal principal() {
        return KafkaPrincipal.ANONYMOUS;
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return remoteAddress;
    }

    @Override
    public String toString() {
        return listenerName + "[in memory, " + remoteAddress + "]";
    }
}
