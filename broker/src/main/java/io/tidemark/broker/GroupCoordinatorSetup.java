package io.tidemark.broker;

import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.group.GroupRecordTypes;
import io.tidemark.broker.quorum.BrokerQuorum;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.types.InternalTopics;

/** Creates a broker's group coordinator. */
final class GroupCoordinatorSetup {
    private GroupCoordinatorSetup() {}

    static CoordinatorAccess<GroupCoordinator> add(
            NodeContext context, HostedPartitions partitions, BrokerQuorum quorum) {
        ConfigValues values = context.values();
        CoordinatorSetup setup = new CoordinatorSetup(
                InternalTopics.CONSUMER_OFFSETS,
                GroupRecordTypes.INSTANCE,
                values.intValue(BrokerConfigs.OFFSETS_TOPIC_NUM_PARTITIONS),
                values.longValue(BrokerConfigs.OFFSETS_COMMIT_TIMEOUT_MS),
                values.intValue(BrokerConfigs.OFFSETS_LOAD_BUFFER_SIZE),
                values.intValue(BrokerConfigs.OFFSETS_TOPIC_COMPRESSION_CODEC));
        return setup.create(
                context,
                partitions,
                quorum.metadata(),
                partition -> new GroupCoordinator(values, context.plugins().assignors(), context.random()));
    }
}
