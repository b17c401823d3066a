package io.tidemark.broker.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.socket.SocketChannelConfig;
import io.netty.handler.ssl.SslHandler;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.OutboundFrame.Bytes;
import io.tidemark.broker.protocol.OutboundFrame.Part;
import io.tidemark.broker.protocol.OutboundFrame.RecordBytes;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.transport.Authentication;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.KafkaPrincipal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection, and the last handler in its Netty pipeline.
 *
 * <pre>
 *   connecting --onOpen--> open --close, lost, or a malformed frame--> closed
 *        \---------------- refused, timed out, or closed -----------/
 * </pre>
 *
 * <p>Frames sent while the link is connecting are sent when it is open. {@code onClosed} is called once, on either
 * path.
 *
 * <p>The socket is read only if the handler wants to read, there is memory for the incoming frame and, on an accepted
 * link, all earlier responses have been written to the socket. So a client that sends requests without reading
 * responses occupies the memory of at most one response. A link to a peer is read even while it sends; otherwise two
 * nodes that send to each other could block forever.
 */
final class NettyLink extends ChannelInboundHandlerAdapter implements Link, FrameClaim.Holder {
    private static final NodeLog LOG = NodeLog.of(NettyLink.class);

    /**
     * The maximum size of one write. At each attempt to write a heap buffer, the JDK copies all of it, even if the
     * socket accepts only a few bytes.
     */
    private static final int WRITE_BYTES = 64 * 1024;

    private final NettyLoop loop;
    private final Channel channel;
    private final String listenerName;
    private final Supplier<KafkaPrincipal> principal;
    private final FrameHandler handler;
    private final FrameAssembler frames;
    private final List<OutboundFrame> beforeOpen = new ArrayList<>();
    private boolean open;
    private boolean closed;
    private boolean isClosedHere;
    private boolean readable = true;
    private boolean answering;

    /** Whether Netty calls {@link #checkBeforeRead} before each read of the socket. */
    private boolean checksBeforeRead;

    private boolean delivering;
    private boolean deliveryQueued;
    private boolean hasReadSinceCheck = true;
    private long unsentAtCheck;
    private @Nullable Throwable closeCause;
    /** Receives the next frame when it arrives while the link is not readable. */
    private @Nullable Consumer<ByteBuf> lookout;
    /** The next frame, if the lookout has seen it but it is not delivered yet. */
    private @Nullable ByteBuf seen;

    /**
     * Creates a link.
     *
     * @param listenerName the listener that accepted the link; empty for a link that this node opened
     * @param principal returns the principal of the other end. Asked only after the first frame has arrived
     * @param memory provides the memory for incoming frames
     */
    NettyLink(
            NettyLoop loop,
            Channel channel,
            String listenerName,
            Supplier<KafkaPrincipal> principal,
            FrameHandler handler,
            FrameMemory memory) {
        this.loop = loop;
        this.channel = channel;
        this.listenerName = listenerName;
        this.principal = principal;
        this.handler = handler;
        int maxFrameBytes = isAccepted() ? memory.maxRequestBytes() : memory.maxResponseBytes();
        this.frames = new FrameAssembler(channel.alloc(), maxFrameBytes, bytes -> claim(memory, bytes));
    }

    /**
     * Makes Netty read the socket directly into the memory of a large frame, which saves a copy. Only for a pipeline
     * whose other handlers do not change the bytes, as decryption does.
     *
     * @param sizes allocates the read buffers while there is no incomplete frame
     */
    void readDirectly(RecvByteBufAllocator sizes) {
        checksBeforeRead = true;
        channel.config().setRecvByteBufAllocator(frames.readingInto(sizes, this::checkBeforeRead));
    }

    private boolean checkBeforeRead() {
        boolean isWanted = wantsBytes();
        if (!isWanted) {
            channel.config().setAutoRead(false);
        }
        return isWanted;
    }

    private FrameClaim claim(FrameMemory memory, int frameBytes) {
        return isAccepted() ? memory.claim(frameBytes, this) : memory.claimForPeer(frameBytes, this);
    }

    private boolean isAccepted() {
        return !listenerName.isEmpty();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        loop.run(() -> {
            if (closed) {
                return;
            }
            open = true;
            handler.onOpen(this);
            List<OutboundFrame> waiting = new ArrayList<>(beforeOpen);
            beforeOpen.clear();
            waiting.forEach(this::send);
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (closed || !loop.mayRun()) {
            bytes.release();
            return;
        }
        hasReadSinceCheck = true;
        frames.add(bytes);
        loop.run(this::deliver);
    }

    private void deliver() {
        if (delivering) {
            return;
        }
        delivering = true;
        try {
            // A lookout may answer the current request, which makes the link readable.
            for (lookAhead(); readable && !answering && !closed && loop.mayRun(); lookAhead()) {
                ByteBuf frame = next();
                if (frame == null) {
                    break;
                }
                try {
                    handler.onFrame(this, frame);
                } finally {
                    frame.release();
                }
                if (frames.hasMore()) {
                    // Other links get their turn first, however much this client has sent.
                    deliverLater();
                    break;
                }
            }
        } catch (MalformedFrameException e) {
            LOG.refusal(
                    "A client on {} has sent no valid request: check its security.protocol. {}",
                    listenerName(),
                    e.getMessage());
            close(e);
        } finally {
            delivering = false;
        }
        updateReading();
    }

    private @Nullable ByteBuf next() throws MalformedFrameException {
        ByteBuf frame = seen;
        seen = null;
        return frame != null ? frame : frames.next();
    }

    @Override
    public void onNextFrame(Consumer<ByteBuf> arrived) {
        lookout = arrived;
        if (!delivering) {
            deliverLater();
        }
    }

    private void lookAhead() throws MalformedFrameException {
        Consumer<ByteBuf> told = lookout;
        if (told == null || readable || closed) {
            return;
        }
        seen = next();
        if (seen != null) {
            lookout = null;
            told.accept(seen);
        }
    }

    /**
     * Starts or stops reading. If possible, it stops only when bytes arrive. A client that waits for its response sends
     * none, so this saves two system calls for each request.
     */
    private void updateReading() {
        boolean isWanted = wantsBytes();
        if (isWanted || !checksBeforeRead) {
            channel.config().setAutoRead(isWanted);
        }
    }

    private boolean wantsBytes() {
        return (readable || lookout != null) && !answering && !frames.hasMore() && !frames.waitsForMemory();
    }

    @Override
    public void readable(boolean wanted) {
        if (readable == wanted) {
            return;
        }
        readable = wanted;
        lookout = null;
        if (!delivering) {
            updateReading();
            if (wanted) {
                deliverLater();
            }
        }
    }

    /** Delivers on a later turn of the loop, because the caller may be in the middle of sending a response. */
    private void deliverLater() {
        if (!deliveryQueued) {
            deliveryQueued = true;
            loop.execute(() -> {
                deliveryQueued = false;
                deliver();
            });
        }
    }

    @Override
    public void onRoom() {
        deliverLater();
    }

    @Override
    public void onTimeout(FrameClaim claim) {
        LOG.warn(
                "Closing the connection from {} on {}: it started a request of {} bytes but stopped sending, while"
                        + " others wait for memory (queued.max.request.bytes)",
                remoteAddress(),
                listenerName,
                claim.frameBytes());
        close();
    }

    @Override
    public void send(OutboundFrame frame) {
        if (closed || !loop.mayRun()) {
            frame.release();
            return;
        }
        if (!open) {
            beforeOpen.add(frame);
            return;
        }
        channel.write(channel.alloc().buffer(4, 4).writeInt(frame.sizeInBytes()), channel.voidPromise());
        for (Part part : frame.parts()) {
            write(part);
        }
        channel.flush();
        if (isAccepted() && !answering && hasUnsent()) {
            awaitSent();
        }
    }

    private void write(Part part) {
        if (part instanceof Bytes bytes) {
            write(bytes.buffer());
        } else if (part instanceof RecordBytes recordBytes) {
            Records records = recordBytes.records();
            if (records instanceof BufferRecords) {
                write(bytesOf(records));
            } else {
                channel.write(new RecordsRegion(records), channel.voidPromise());
            }
        }
    }

    /** Writes a buffer and takes ownership of it. */
    private void write(ByteBuf buffer) {
        while (buffer.readableBytes() > WRITE_BYTES) {
            channel.write(buffer.readRetainedSlice(WRITE_BYTES), channel.voidPromise());
        }
        channel.write(buffer, channel.voidPromise());
    }

    private static ByteBuf bytesOf(Records records) {
        try {
            return records.toByteBuf().retainedSlice();
        } catch (IOException e) {
            throw new IllegalStateException("Cannot read records that are in memory", e);
        }
    }

    private boolean hasUnsent() {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        return unsent != null && !unsent.isEmpty();
    }

    /** Stops reading until the socket has accepted everything that was written. */
    private void awaitSent() {
        answering = true;
        updateReading();
        // The empty write completes when everything written before it has been sent.
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> {
            answering = false;
            if (sent.isSuccess()) {
                deliverLater();
            }
        });
    }

    /** Returns whether no data has moved over the link since the last call, in either direction. On the loop. */
    boolean isIdleSinceCheck() {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        long unsentNow = unsent == null ? 0 : unsent.totalPendingWriteBytes() - unsent.currentProgress();
        boolean isIdle = !hasReadSinceCheck && unsentNow == unsentAtCheck;
        hasReadSinceCheck = false;
        unsentAtCheck = unsentNow;
        return isIdle;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException || closed) {
            // The other end has reset the connection, as its system does for a killed process with unread data.
            closeCause = closeCause == null ? cause : closeCause;
            channel.close();
        } else {
            loop.fault(cause);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        closedFor(closeCause);
    }

    /** Handles the outcome of a connection attempt. */
    void onConnectDone(ChannelFuture future) {
        if (!future.isSuccess()) {
            closedFor(closeCause != null ? closeCause : future.cause());
        }
    }

    /** Handles a connection attempt whose host name could not be resolved. */
    void onConnectFailed(Throwable cause) {
        close(cause);
        closedFor(cause);
    }

    private void close(Throwable cause) {
        if (closeCause == null) {
            closeCause = cause;
        }
        close();
    }

    @Override
    public void maxFrameBytes(int bytes) {
        frames.maxFrameBytes(bytes);
    }

    @Override
    public void close() {
        isClosedHere |= isOpen();
        channel.close();
    }

    /** Closes the link with a TCP reset, by disabling linger. */
    @Override
    public void reset() {
        if (channel.config() instanceof SocketChannelConfig socket && channel.isOpen()) {
            try {
                socket.setSoLinger(0);
            } catch (ChannelException e) {
                // The other end has already closed the connection.
            }
        }
        close();
    }

    private void closedFor(@Nullable Throwable cause) {
        if (closed) {
            return;
        }
        closed = true;
        open = false;
        frames.release();
        if (seen != null) {
            seen.release();
            seen = null;
        }
        beforeOpen.forEach(OutboundFrame::release);
        beforeOpen.clear();
        loop.run(() -> handler.onClosed(this, cause));
    }

    @Override
    public boolean isOpen() {
        return !closed && channel.isOpen();
    }

    @Override
    public boolean isClosedByPeer() {
        return !isOpen() && !isClosedHere;
    }

    @Override
    public String listenerName() {
        return listenerName;
    }

    @Override
    public KafkaPrincipal principal() {
        return principal.get();
    }

    @Override
    public Authentication authentication() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null
                ? Authentication.NONE
                : new Authentication(tls.engine().getSession(), null, null);
    }

    @Override
    public @Nullable InetSocketAddress remoteAddress() {
        return channel.remoteAddress() instanceof InetSocketAddress address ? address : null;
    }

    @Override
    public String toString() {
        return listenerName + channel;
    }
}
