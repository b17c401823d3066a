package io.tidemark.broker.log.remote;

import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.Uuid;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of one attempt to copy a segment to remote storage.
 *
 * @param id differs for each attempt
 * @param endOffset exclusive
 * @param epochStarts the first offset of each leader epoch in the segment
 * @param hasAborts whether the segment has a transaction index
 * @param status the last change
 */
public record RemoteSegment(
        TopicIdPartition partition,
        Uuid id,
        long startOffset,
        long endOffset,
        long maxTimestampMs,
        int sizeInBytes,
        SortedMap<Integer, Long> epochStarts,
        boolean hasAborts,
        Status status) {

    /** The states of a segment in the order in which it passes them. */
    public enum State {
        COPY_STARTED(0),
        COPY_FINISHED(1),
        DELETE_STARTED(2),
        DELETE_FINISHED(3);

        private final byte id;

        State(int id) {
            this.id = (byte) id;
        }

        /** Returns the number in {@code __remote_log_metadata}. */
        public byte id() {
            return id;
        }

        static State of(byte id) {
            if (id < 0 || id >= values().length) {
                throw new InvalidMessageException("Unknown state [" + id + "] of a remote segment; expected 0 to 3");
            }
            return values()[id];
        }
    }

    /**
     * A state, with the broker that has set it and the time.
     *
     * @param customMetadata the bytes that the store has returned for the copy, or null
     */
    public record Status(State state, int brokerId, long timestampMs, byte @Nullable [] customMetadata) {}

    public State state() {
        return status.state();
    }

    public RemoteSegment with(Status changed) {
        return new RemoteSegment(
                partition, id, startOffset, endOffset, maxTimestampMs, sizeInBytes, epochStarts, hasAborts, changed);
    }

    /**
     * Returns the offset up to which this segment has the records of a log, or -1. After an unclean election it may have
     * others. Two logs with the same leader epoch at an offset are equal up to there (KIP-101).
     */
    public long commonEndOffset(Map<Integer, Long> logEpochStarts, long logEndOffset) {
        long common = -1;
        for (Map.Entry<Integer, Long> own : epochStarts.entrySet()) {
            Long start = logEpochStarts.get(own.getKey());
            long end = Math.min(
                    endOf(own.getKey(), epochStarts, endOffset), endOf(own.getKey(), logEpochStarts, logEndOffset));
            if (start != null && end > Math.max(start, own.getValue())) {
                common = end;
            }
        }
        return common;
    }

    private static long endOf(int leaderEpoch, Map<Integer, Long> starts, long endOffset) {
        long end = endOffset;
        for (Map.Entry<Integer, Long> start : starts.entrySet()) {
            if (start.getKey() > leaderEpoch) {
                end = Math.min(end, start.getValue());
            }
        }
        return end;
    }

    @Override
    public String toString() {
        return "segment " + id + " of " + partition.topicPartition() + " with the offsets " + startOffset + " to "
                + (endOffset - 1);
    }
}
