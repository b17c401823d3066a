package io.tidemark.broker;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.api.metadata.AlterReplicaLogDirsHandler;
import io.tidemark.broker.api.metadata.DescribeLogDirsHandler;
import io.tidemark.broker.api.records.DeleteRecordsHandler;
import io.tidemark.broker.api.records.DescribeProducersHandler;
import io.tidemark.broker.api.records.FetchHandler;
import io.tidemark.broker.api.records.ListOffsetsHandler;
import io.tidemark.broker.api.records.OffsetForLeaderEpochHandler;
import io.tidemark.broker.api.transaction.GroupMarkers;
import io.tidemark.broker.api.transaction.TransactionVerification;
import io.tidemark.broker.api.transaction.TxnOffsetCommitHandler;
import io.tidemark.broker.api.transaction.WriteTxnMarkersHandler;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.fetch.FetchSessions;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.replication.ReadReplicas;
import org.jspecify.annotations.Nullable;

/** Creates the handlers of a broker's APIs that read or write its replicas. */
record RecordHandlers(
        NodeContext context,
        HostedPartitions partitions,
        FetchSessions sessions,
        TransactionVerification verification,
        CoordinatorAccess<GroupCoordinator> groups) {
    /** Returns a new handler, or null for another API. */
    @Nullable
    ApiHandler<?> of(ApiKey api) {
        return switch (api) {
            case FETCH ->
                new FetchHandler(
                        partitions,
                        sessions,
                        ReadReplicas.of(context.values(), partitions::image, context.clock()),
                        context.clock(),
                        context.values().intValue(BrokerConfigs.FETCH_MAX_BYTES));
            case LIST_OFFSETS -> new ListOffsetsHandler(partitions);
            case OFFSET_FOR_LEADER_EPOCH -> new OffsetForLeaderEpochHandler(partitions);
            case DELETE_RECORDS -> new DeleteRecordsHandler(partitions);
            case DESCRIBE_PRODUCERS -> new DescribeProducersHandler(partitions);
            case TXN_OFFSET_COMMIT -> new TxnOffsetCommitHandler(groups, partitions, verification);
            case WRITE_TXN_MARKERS ->
                new WriteTxnMarkersHandler(
                        partitions,
                        GroupMarkers.to(groups),
                        context.clock(),
                        context.values().intValue(BrokerConfigs.REQUEST_TIMEOUT_MS));
            case ALTER_REPLICA_LOG_DIRS -> new AlterReplicaLogDirsHandler(partitions);
            case DESCRIBE_LOG_DIRS ->
                new DescribeLogDirsHandler(partitions, context.directories().logDirectories());
            default -> null;
        };
    }
}
