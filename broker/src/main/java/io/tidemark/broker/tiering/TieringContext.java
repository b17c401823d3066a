package io.tidemark.broker.tiering;

import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.HostedPartitions;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The objects that all tiered replicas of a broker share.
 *
 * @param settings returns the current broker configs
 * @param random the source of the ids of segments
 */
public record TieringContext(
        HostedPartitions partitions,
        NodeDoors doors,
        StoreCalls calls,
        Supplier<TieringSettings> settings,
        RandomGenerator random) {
    long nowMs() {
        return doors.clock().wallTimeMs();
    }

    /** Returns whether a replica is still on this broker, in a log directory that is online. */
    boolean hosts(HostedPartition partition) {
        return partitions.partition(partition.topicPartition()) == partition
                && partition.checkReplica() == ErrorCode.NONE;
    }
}
