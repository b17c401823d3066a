package io.tidemark.broker.replication;

import io.tidemark.broker.log.TimestampedOffset;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The records of a replica that are in remote storage (KIP-405). No method blocks. All are called on the node's loop,
 * and their callbacks run there.
 */
public interface RemoteTier {
    /** Returns whether the broker has read the partition's remote metadata. The other methods require it. */
    boolean isReady();

    /** Returns the offset after the last record in remote storage, or -1 if there is none. */
    long endOffset();

    /**
     * Returns whether {@link #take} has records or an error for an offset. If not, they are loaded, and the requests that
     * wait for the partition are checked afterwards.
     */
    boolean load(Reader.Consumer reader, long offset);

    /** Returns the outcome of {@link #load}, or no records while it is in progress. */
    PartitionRead take(Reader.Consumer reader, long offset, int maxBytes, boolean minOneBatch);

    /**
     * Finds the first record with a timestamp or a later one, in both tiers.
     *
     * @param timeoutMs 0 for {@code remote.list.offsets.request.timeout.ms}
     * @param done called once, with an error or NONE, and with the record if there is one
     */
    void offsetForTimestamp(long timestamp, long timeoutMs, BiConsumer<ErrorCode, Optional<TimestampedOffset>> done);

    /**
     * Starts to rebuild the log of a follower whose next records have left the leader's disk, unless that is in progress.
     * If it fails, the log stays as it is.
     */
    void rebuild(LeaderTiers leader);

    /**
     * The places of the records of a leader.
     *
     * @param lastTieredEpoch the leader epoch of the record at {@code lastTieredOffset}
     */
    record LeaderTiers(long logStartOffset, long localStartOffset, long lastTieredOffset, int lastTieredEpoch) {}
}
