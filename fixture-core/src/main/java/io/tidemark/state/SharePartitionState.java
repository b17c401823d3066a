package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The deliveries of one partition to a share group at one moment. Immutable.
 *
 * <pre>{@code
 * SharePartitionState jobs = cluster.group("workers").sharePartitions().get("jobs-0");
 * System.out.println(jobs.acquired()); // the offsets of the records that members are working on
 * }</pre>
 *
 * @param partition the name of the partition, as in {@code jobs-0}
 * @param startOffset the first offset that the group has not finished; -1 until a member reads the partition.
 *     If all members have left before the first acknowledgement, the offset at which the next one would start
 * @param lag the number of records that the group has not finished; -1 if it is unknown
 * @param inFlight the records from the start offset to the last one that was delivered, in the order of their offsets
 */
@ApiStatus.Stable
public record SharePartitionState(String partition, long startOffset, long lag, List<InFlight> inFlight) {
    public SharePartitionState {
        inFlight = List.copyOf(inFlight);
    }

    /** The state of a record in flight, with Kafka's names. */
    public enum RecordState {
        /** The record can be delivered, for the first time or again. */
        AVAILABLE(0),
        /** A member has the record and has not acknowledged it yet. */
        ACQUIRED(1),
        /** A member has accepted the record. */
        ACKNOWLEDGED(2),
        /** The record is not delivered again: a member has rejected it, or it was delivered too often. */
        ARCHIVED(4);

        private final int id;

        RecordState(int id) {
            this.id = id;
        }

        /** Returns the state with Kafka's id. */
        public static RecordState of(int id) {
            for (RecordState state : values()) {
                if (state.id == id) {
                    return state;
                }
            }
            throw new IllegalArgumentException("Kafka has no state [" + id + "] of a record in a share group");
        }

        /** Returns whether the record is never delivered again. */
        public boolean isFinal() {
            return this == ACKNOWLEDGED || this == ARCHIVED;
        }
    }

    /**
     * Consecutive records in the same state.
     *
     * @param firstOffset the offset of the first record
     * @param lastOffset the offset of the last record
     * @param state the state of the records
     * @param deliveryCount how often the records were delivered
     * @param clientId the {@code client.id} of the member that has acquired the records; empty in all other states
     */
    public record InFlight(long firstOffset, long lastOffset, RecordState state, int deliveryCount, String clientId) {
        /** Returns for example {@code 3-5 ACQUIRED by worker-1, delivery 2}. */
        @Override
        public String toString() {
            return firstOffset + (lastOffset == firstOffset ? " " : "-" + lastOffset + " ") + state
                    + (clientId.isEmpty() ? "" : " by " + clientId) + ", delivery " + deliveryCount;
        }
    }

    /** Returns the state of one record in flight; empty if it is finished or was never delivered. */
    public Optional<InFlight> inFlight(long offset) {
        return inFlight.stream()
                .filter(records -> records.firstOffset() <= offset && offset <= records.lastOffset())
                .findFirst();
    }

    /** Returns the offsets of all records that members have acquired and not acknowledged yet. */
    public List<Long> acquired() {
        return inFlight.stream()
                .filter(records -> records.state() == RecordState.ACQUIRED)
                .flatMap(records -> LongStream.rangeClosed(records.firstOffset(), records.lastOffset())
                        .boxed())
                .toList();
    }

    /** Returns for example {@code jobs-0: start offset 3, lag 4, in flight [3-5 ACQUIRED by worker-1, delivery 2]}. */
    @Override
    public String toString() {
        return partition + ": start offset " + startOffset + ", lag " + (lag < 0 ? "unknown" : lag) + ", in flight "
                + inFlight;
    }
}
