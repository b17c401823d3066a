package io.tidemark.broker.partition;

/**
 * The settings of a partition's leader.
 *
 * @param minInsyncReplicas the topic's {@code min.insync.replicas}
 * @param replicaLagTimeMaxMs the broker's {@code replica.lag.time.max.ms}
 * @param capsMinIsr whether all replicas always suffice for a write, as since Kafka 3.7 (KIP-966)
 */
public record LeaderSettings(int minInsyncReplicas, long replicaLagTimeMaxMs, boolean capsMinIsr) {
    public LeaderSettings(int minInsyncReplicas, long replicaLagTimeMaxMs) {
        this(minInsyncReplicas, replicaLagTimeMaxMs, true);
    }
}
