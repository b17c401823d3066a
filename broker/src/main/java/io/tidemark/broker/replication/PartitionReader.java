package io.tidemark.broker.replication;

import io.tidemark.broker.fetch.FetchItem;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.LogReader;
import io.tidemark.broker.log.LogSlice;
import io.tidemark.broker.log.OffsetOutOfRangeException;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.partition.LeaderEpochEnd;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.CorruptBatchException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a replica for followers and consumers, each up to the offset that it may see.
 */
public final class PartitionReader {
    private static final NodeLog LOG = NodeLog.of(PartitionReader.class);

    private final HostedPartition partition;
    private final PartitionEvents events;

    PartitionReader(HostedPartition partition, PartitionEvents events) {
        this.partition = partition;
        this.events = events;
    }

    /**
     * Reads records.
     *
     * @param maxBytes the maximum number of bytes to read
     * @param minOneBatch whether to return the first batch even if it is larger than {@code maxBytes}
     */
    public PartitionRead read(Reader reader, FetchItem item, int maxBytes, boolean minOneBatch) {
        ErrorCode error = partition.check(item.currentLeaderEpoch(), reader.needsLeader());
        if (error != ErrorCode.NONE) {
            return PartitionRead.failed(error);
        }
        long logStartOffset = partition.logStartOffset();
        if (item.fetchOffset() < logStartOffset) {
            return PartitionRead.failed(ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        try {
            LeaderEpochEnd divergence = divergence(item);
            if (divergence != null && !divergence.isDefined()) {
                return PartitionRead.failed(ErrorCode.OFFSET_OUT_OF_RANGE);
            }
            if (isRemote(item)) {
                return readRemote(reader, item, maxBytes, minOneBatch);
            }
            long localStartOffset = partition.log().localStartOffset();
            long bound = divergence != null ? localStartOffset : endOffset(reader);
            long start = divergence != null ? localStartOffset : item.fetchOffset();
            LogReader log = partition.log().reader();
            LogSlice records = log.read(start, maxBytes, bound, minOneBatch);
            boolean isReadCommitted = reader instanceof Reader.Consumer consumer && consumer.isReadCommitted();
            return new PartitionRead(
                    ErrorCode.NONE,
                    partition.highWatermark(),
                    partition.lastStableOffset(),
                    logStartOffset,
                    records,
                    isReadCommitted ? log.abortedTransactions(start, records) : List.of(),
                    divergence);
        } catch (OffsetOutOfRangeException e) {
            return PartitionRead.failed(ErrorCode.OFFSET_OUT_OF_RANGE);
        } catch (CorruptBatchException e) {
            LOG.error(
                    "Cannot read {} at offset {}, because the log is corrupt: {}",
                    partition.topicPartition(),
                    item.fetchOffset(),
                    e.getMessage());
            return PartitionRead.failed(ErrorCode.CORRUPT_MESSAGE);
        } catch (IOException e) {
            // Like Kafka, a failed read does not take the log directory offline. Only failed writes do.
            LOG.error(
                    "Cannot read {} at offset {}: {}", partition.topicPartition(), item.fetchOffset(), e.getMessage());
            return PartitionRead.failed(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }

    /** Returns whether a fetch needs records that are only in remote storage. */
    public boolean isRemote(FetchItem item) {
        return item.fetchOffset() < partition.log().localStartOffset() && isPrefix(item);
    }

    /** Starts to load the remote records that a fetch needs, and returns whether they are still missing. */
    public boolean awaitsRemote(Reader reader, FetchItem item) {
        return isRemote(item) && item.fetchOffset() < endOffset(reader) && !hasUpdateWithoutRecords(reader, item);
    }

    private PartitionRead readRemote(Reader reader, FetchItem item, int maxBytes, boolean minOneBatch) {
        if (!(reader instanceof Reader.Consumer consumer)) {
            return PartitionRead.failed(ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE);
        }
        RemoteTier remote = partition.remote();
        // OFFSET_OUT_OF_RANGE would make the consumer reset its position (KAFKA-19599).
        return remote == null
                ? PartitionRead.failed(ErrorCode.REPLICA_NOT_AVAILABLE)
                : remote.take(consumer, item.fetchOffset(), maxBytes, minOneBatch);
    }

    /** Returns whether {@link #readRemote} has records or an error. If not, the records are loaded. */
    private boolean loadRemote(Reader reader, FetchItem item) {
        RemoteTier remote = partition.remote();
        return remote == null
                || !(reader instanceof Reader.Consumer consumer)
                || remote.load(consumer, item.fetchOffset());
    }

    /** Returns a result without records, for a consumer that has to read from another replica. */
    public PartitionRead readNothing() {
        return new PartitionRead(
                ErrorCode.NONE,
                partition.highWatermark(),
                partition.lastStableOffset(),
                partition.logStartOffset(),
                null,
                List.of(),
                null);
    }

    /** Returns the offset up to which a reader can read, exclusive. */
    public long endOffset(Reader reader) {
        if (reader instanceof Reader.Consumer consumer) {
            return consumer.isReadCommitted() ? partition.lastStableOffset() : partition.highWatermark();
        }
        return partition.logEndOffset();
    }

    /**
     * Returns true if there are records for the reader. Compaction leaves gaps between offsets, and such a gap may
     * reach up to the end of what the reader can see, for example to an open transaction. If a gap is possible, this
     * method therefore tries to read.
     */
    public boolean hasRecordsFor(Reader reader, FetchItem item) {
        long bound = endOffset(reader);
        boolean isBelow = partition.check(item.currentLeaderEpoch(), reader.needsLeader()) == ErrorCode.NONE
                && item.fetchOffset() >= partition.logStartOffset()
                && item.fetchOffset() < bound
                && divergence(item) == null;
        if (isBelow && isRemote(item)) {
            return loadRemote(reader, item);
        }
        PartitionLog log = partition.log();
        boolean mayBeHole = bound < log.logEndOffset() || log.config().compact();
        return isBelow && (!mayBeHole || read(reader, item, 1, true).sizeInBytes() > 0);
    }

    /**
     * Returns true if a waiting fetch has to be answered even without records: because of an error, a divergence
     * or a new high watermark.
     */
    public boolean hasUpdateWithoutRecords(Reader reader, FetchItem item) {
        if (partition.check(item.currentLeaderEpoch(), reader.needsLeader()) != ErrorCode.NONE || !isWithinLog(item)) {
            return true;
        }
        if (isRemote(item)) {
            return loadRemote(reader, item);
        }
        boolean isFollower = reader instanceof Reader.Follower;
        // A follower that sends its high watermark is told about a higher one, up to its log end (KIP-1166).
        return (isFollower
                        && item.highWatermark() < Math.min(partition.highWatermark(), item.fetchOffset())
                        && events.announcesHighWatermark(partition))
                || divergence(item) != null;
    }

    /** Returns true if the reader's log is a prefix of this one, as far as its fetch shows. */
    boolean isPrefix(FetchItem item) {
        return isWithinLog(item) && divergence(item) == null;
    }

    private boolean isWithinLog(FetchItem item) {
        return item.fetchOffset() >= partition.logStartOffset() && item.fetchOffset() <= partition.logEndOffset();
    }

    /**
     * Returns the offset at which the reader's log diverges from this one, or null if it does not. The result is
     * undefined if this log does not know the reader's last epoch.
     */
    private @Nullable LeaderEpochEnd divergence(FetchItem item) {
        if (item.lastFetchedEpoch() < 0) {
            return null;
        }
        LeaderEpochEnd end = partition.endOffsetForEpoch(item.lastFetchedEpoch());
        boolean fits = end.isDefined()
                && end.leaderEpoch() >= item.lastFetchedEpoch()
                && end.endOffset() >= item.fetchOffset();
        return fits ? null : end;
    }
}
