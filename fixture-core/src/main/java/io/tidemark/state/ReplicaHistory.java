package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import java.util.List;

/**
 * The offsets of a replica over time. Immutable.
 *
 * <pre>{@code
 * cluster.replicaHistories().get(0).moments().forEach(System.out::println);
 * }</pre>
 *
 * @param topic the topic's name
 * @param partition the partition's number
 * @param brokerId the id of the broker that has the replica
 * @param moments the states of the replica in chronological order; each one holds until the next
 */
@ApiStatus.Stable
public record ReplicaHistory(String topic, int partition, int brokerId, List<Moment> moments) {
    public ReplicaHistory {
        moments = List.copyOf(moments);
    }

    /** Returns the name of the partition as Kafka writes it, for example {@code orders-0}. */
    public String name() {
        return topic + "-" + partition;
    }

    /**
     * The state of a replica at one moment.
     *
     * @param timestampMs the time in milliseconds since 1970, by the cluster's clock
     * @param leads true if the replica acts as the leader
     * @param logEndOffset the offset after the last record
     * @param highWatermark the high watermark that this replica knows: the offset after the last committed record
     * @param lastStableOffset the offset up to which read_committed consumers can read, exclusive
     */
    public record Moment(
            long timestampMs, boolean leads, long logEndOffset, long highWatermark, long lastStableOffset) {}
}
