package io.tidemark.broker;

import io.tidemark.broker.api.RequestRouter;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.api.group.GroupHandlers;
import io.tidemark.broker.api.group.RebalanceProtocols;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.group.GroupRecordTypes;
import io.tidemark.broker.quorum.BrokerQuorum;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.types.InternalTopics;

/** Creates a broker's group coordinator and registers its request handlers. */
final class GroupCoordinatorSetup {
    private GroupCoordinatorSetup() {}

    static CoordinatorAccess<GroupCoordinator> add(
            NodeContext context, HostedPartitions partitions, BrokerQuorum quorum, RequestRouter router) {
        ConfigValues values = context.values();
        CoordinatorSetup setup = new CoordinatorSetup(
                InternalTopics.CONSUMER_OFFSETS,
                GroupRecordTypes.INSTANCE,
                values.intValue(BrokerConfigs.OFFSETS_TOPIC_NUM_PARTITIONS),
                values.longValue(BrokerConfigs.OFFSETS_COMMIT_TIMEOUT_MS),
                values.intValue(BrokerConfigs.OFFSETS_LOAD_BUFFER_SIZE));
        CoordinatorAccess<GroupCoordinator> groups = setup.create(
                context,
                partitions,
                quorum.metadata(),
                partition -> new GroupCoordinator(values, context.plugins().assignors(), context.random()));
        RebalanceProtocols protocols = RebalanceProtocols.of(values);
        GroupHandlers.of(groups).forEach(handler -> router.add(protocols.guard(handler)));
        return groups;
    }
}
