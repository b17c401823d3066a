package io.tidemark.broker.network;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.tidemark.broker.time.Loop;

/**
 * Limits the heap memory for incoming frames of a node's clients ({@code queued.max.request.bytes}). A link whose
 * frame does not fit is not read until other frames are released.
 *
 * <p>Requests of ordinary size do not wait for large ones, because a quarter of the memory is reserved for them.
 * Small frames never wait.
 */
final class FrameMemory {
    /** Frames up to this size need no limit; the number of links limits them. */
    static final int SMALL_BYTES = 16 * 1024;

    /**
     * The maximum size of an ordinary frame. By default a producer's requests have at most 1 MiB
     * ({@code max.request.size}).
     */
    static final int ORDINARY_BYTES = 2 * 1024 * 1024;

    /** A node reads responses of this size from its peers: the default of {@code socket.request.max.bytes}. */
    private static final int RESPONSE_BYTES = 100 * 1024 * 1024;

    /** An eighth of the heap, because several nodes and the test itself may share it. */
    private static final int PART_OF_HEAP = 8;

    private static final int LEAST_READ_BYTES = 64;
    private static final int FIRST_READ_BYTES = 2 * 1024;

    /** Each read allocates a buffer, also if it then gets only a few bytes or none. */
    private static final int MOST_READ_BYTES = 4 * 1024;

    /** One read for the start of a frame and one for its rest, without a turn of the loop between them. */
    private static final int READS_PER_FRAME = 2;

    private final int maxRequestBytes;
    private final FrameBudget unbounded;
    private final FrameBudget ordinary;
    private final FrameBudget large;

    /**
     * Creates the limits.
     *
     * @param maxRequestBytes the maximum size of a request
     * @param wantedBytes the maximum memory for the frames of clients; below 1 for an eighth of the heap
     */
    FrameMemory(Loop loop, int maxRequestBytes, long wantedBytes) {
        long limitBytes = wantedBytes > 0 ? wantedBytes : Runtime.getRuntime().maxMemory() / PART_OF_HEAP;
        this.maxRequestBytes = maxRequestBytes;
        this.unbounded = new FrameBudget(loop, Long.MAX_VALUE);
        this.ordinary = new FrameBudget(loop, limitBytes / 4);
        this.large = new FrameBudget(loop, limitBytes - limitBytes / 4);
    }

    int maxRequestBytes() {
        return maxRequestBytes;
    }

    /** A low limit for requests must not keep a follower from reading the response to its fetch. */
    int maxResponseBytes() {
        return Math.max(maxRequestBytes, RESPONSE_BYTES);
    }

    /**
     * Returns the sizes of read buffers. Most frames fit into one; larger ones are read directly into their own memory.
     *
     * @param frames how many large frames a link may read before other links get their turn
     */
    static RecvByteBufAllocator readSizes(int frames) {
        return new AdaptiveRecvByteBufAllocator(LEAST_READ_BYTES, FIRST_READ_BYTES, MOST_READ_BYTES)
                .maxMessagesPerRead(frames * READS_PER_FRAME);
    }

    FrameClaim claim(int frameBytes, FrameClaim.Holder holder) {
        FrameBudget budget = frameBytes <= SMALL_BYTES ? unbounded : frameBytes <= ORDINARY_BYTES ? ordinary : large;
        return budget.claim(frameBytes, holder);
    }

    /**
     * Claims memory for a response that this node requested. It never waits, because requests in progress may depend
     * on it.
     */
    FrameClaim claimForPeer(int frameBytes, FrameClaim.Holder holder) {
        return unbounded.claim(frameBytes, holder);
    }
}
