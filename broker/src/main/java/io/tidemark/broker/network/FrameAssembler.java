package io.tidemark.broker.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.RecvByteBufAllocator;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes that arrive on a link into frames. A frame is a length of four bytes, big-endian, followed by as
 * many bytes.
 *
 * <p>A frame that arrives in one read is a slice of the read buffer. For any other frame, memory is claimed, and the
 * socket is read directly into it. A length that is negative or above the limit is refused before anything else is
 * read.
 */
final class FrameAssembler {
    private static final int LENGTH_BYTES = 4;

    private final ByteBufAllocator allocator;
    private final int configuredMaxBytes;
    private final IntFunction<FrameClaim> memory;
    private int maxFrameBytes;
    private @Nullable ByteBuf received;
    private @Nullable IncomingFrame incoming;

    /** @param memory claims memory for a frame of the given number of bytes */
    FrameAssembler(ByteBufAllocator allocator, int maxFrameBytes, IntFunction<FrameClaim> memory) {
        this.allocator = allocator;
        this.configuredMaxBytes = maxFrameBytes;
        this.maxFrameBytes = maxFrameBytes;
        this.memory = memory;
    }

    /** Sets the limit for the following frames, up to the one that this assembler was created with. */
    void maxFrameBytes(int bytes) {
        maxFrameBytes = Math.min(bytes, configuredMaxBytes);
    }

    /** Adds received bytes and takes ownership of the buffer. */
    void add(ByteBuf bytes) {
        IncomingFrame frame = incoming;
        if (frame != null && frame.isPart(bytes)) {
            bytes.release();
            frame.onPartRead(bytes);
            return;
        }
        ByteBuf before = received;
        if (before == null) {
            received = bytes;
            return;
        }
        // The earlier bytes are an incomplete length, or were read before the link stopped reading.
        received = allocator
                .buffer(before.readableBytes() + bytes.readableBytes())
                .writeBytes(before)
                .writeBytes(bytes);
        before.release();
        bytes.release();
    }

    /**
     * Returns the next complete frame without its length, or null if more bytes are needed. The caller owns the frame.
     *
     * @throws MalformedFrameException if the received length is negative or above the limit
     */
    @Nullable
    ByteBuf next() throws MalformedFrameException {
        if (incoming == null) {
            ByteBuf buffer = received;
            if (buffer == null || buffer.readableBytes() < LENGTH_BYTES) {
                return null;
            }
            int length = checkedLength(buffer);
            if (buffer.readableBytes() - LENGTH_BYTES >= length) {
                ByteBuf frame = buffer.skipBytes(LENGTH_BYTES).readRetainedSlice(length);
                if (!buffer.isReadable()) {
                    releaseReceived();
                }
                return frame;
            }
            buffer.skipBytes(LENGTH_BYTES);
            incoming = new IncomingFrame(allocator, length, memory.apply(length));
        }
        return nextOf(incoming);
    }

    /**
     * Returns whether there are received bytes that {@link #next()} has not processed. They must be processed before
     * the socket is read again.
     */
    boolean hasMore() {
        return incoming == null && received != null && received.readableBytes() >= LENGTH_BYTES;
    }

    private @Nullable ByteBuf nextOf(IncomingFrame frame) {
        ByteBuf begun = received;
        if (begun != null) {
            frame.add(begun);
            if (!begun.isReadable()) {
                releaseReceived();
            }
        }
        ByteBuf whole = frame.whole();
        if (whole != null) {
            incoming = null;
        }
        return whole;
    }

    private int checkedLength(ByteBuf buffer) throws MalformedFrameException {
        int length = buffer.getInt(buffer.readerIndex());
        if (length < 0 || length > maxFrameBytes) {
            throw new MalformedFrameException("The length of a frame is [" + length + "] bytes; expected 0 to "
                    + maxFrameBytes + " (" + limitName() + "). Either the peer does not speak Kafka's protocol, or"
                    + " the limit is too low");
        }
        return length;
    }

    private String limitName() {
        return maxFrameBytes == configuredMaxBytes ? "socket.request.max.bytes" : "sasl.server.max.receive.size";
    }

    /** Returns whether the incoming frame waits for memory. The link must not be read in that case. */
    boolean waitsForMemory() {
        return incoming != null && incoming.waitsForMemory();
    }

    /** Releases all buffers. */
    void release() {
        releaseReceived();
        if (incoming != null) {
            incoming.release();
            incoming = null;
        }
    }

    private void releaseReceived() {
        if (received != null) {
            received.release();
            received = null;
        }
    }

    /**
     * Makes Netty read directly into the incoming frame.
     *
     * @param sizes allocates the read buffers while there is no incomplete frame
     * @param mayRead asked before each read; if it returns false, nothing is read
     */
    @SuppressWarnings("deprecation") // The type that Netty 4.1 and 4.2 share.
    RecvByteBufAllocator readingInto(RecvByteBufAllocator sizes, BooleanSupplier mayRead) {
        return () -> new RecvByteBufAllocator.DelegatingHandle(sizes.newHandle()) {
            @Override
            public ByteBuf allocate(ByteBufAllocator ofChannel) {
                if (!mayRead.getAsBoolean()) {
                    return Unpooled.EMPTY_BUFFER;
                }
                ByteBuf target = incoming == null ? null : incoming.readTarget();
                return target == null ? super.allocate(ofChannel) : target.retain();
            }
        };
    }
}
