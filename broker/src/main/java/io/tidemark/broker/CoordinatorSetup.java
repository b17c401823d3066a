package io.tidemark.broker;

import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.coordinator.CoordinatorShard;
import io.tidemark.broker.coordinator.runtime.CoordinatorRuntime;
import io.tidemark.broker.protocol.CoordinatorRecordTypes;
import io.tidemark.broker.quorum.MetadataSource;
import io.tidemark.broker.record.CompressionType;
import io.tidemark.broker.replication.HostedCoordinatorLog;
import io.tidemark.broker.replication.HostedPartitions;
import java.util.Objects;
import java.util.function.IntFunction;

/**
 * Creates a broker's coordinators of one kind.
 *
 * @param topic the internal topic that stores their records
 * @param recordTypes the types of these records
 * @param configuredPartitions the number of partitions that the topic will have, used until it exists
 * @param commitTimeoutMs how long to wait until records are committed
 * @param loadBufferBytes the number of bytes to read at a time while a coordinator loads
 * @param codecId the id of the compression type that is configured for the records
 */
record CoordinatorSetup(
        String topic,
        CoordinatorRecordTypes recordTypes,
        int configuredPartitions,
        long commitTimeoutMs,
        int loadBufferBytes,
        int codecId) {
    /**
     * Creates the runtime, which has to be started, and the access to it.
     *
     * @param shards creates the empty coordinator of a partition
     */
    <S extends CoordinatorShard> CoordinatorAccess<S> create(
            NodeContext context, HostedPartitions partitions, MetadataSource metadata, IntFunction<S> shards) {
        CoordinatorRuntime<S> runtime = new CoordinatorRuntime<>(
                new CoordinatorRuntime.Topic(
                        topic,
                        recordTypes,
                        commitTimeoutMs,
                        loadBufferBytes,
                        Objects.requireNonNull(CompressionType.forId(codecId))),
                shards,
                new HostedCoordinatorLog(partitions),
                context.loop(),
                context.clock(),
                context::runningTimeMs);
        metadata.addListener(runtime);
        return new CoordinatorAccess<>(runtime, metadata::image, configuredPartitions, commitTimeoutMs);
    }
}
