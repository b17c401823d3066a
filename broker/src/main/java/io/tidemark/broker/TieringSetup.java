package io.tidemark.broker;

import io.tidemark.broker.api.metadata.TopicAutoCreation;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.controller.EffectiveConfigs;
import io.tidemark.broker.log.remote.DiskRemoteStore;
import io.tidemark.broker.log.remote.RemoteStore;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.tidemark.broker.quorum.BrokerQuorum;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.tiering.StoreCalls;
import io.tidemark.broker.tiering.Tiering;
import io.tidemark.broker.tiering.TieringContext;
import io.tidemark.broker.tiering.TieringSettings;

/** Creates the tiered storage of a broker (KIP-405). */
final class TieringSetup {
    private TieringSetup() {}

    static Tiering add(
            NodeContext context, HostedPartitions partitions, BrokerQuorum quorum, TopicAutoCreation topics) {
        int nodeId = context.config().nodeId();
        StoreCalls calls = new StoreCalls(
                store(context), context.environment().remoteAccess(nodeId), context.loop(), context.clock());
        EffectiveConfigs configs = new EffectiveConfigs(nodeId, context.values());
        TieringContext shared = new TieringContext(
                partitions,
                context.towardsBrokers(),
                calls,
                () -> TieringSettings.of(configs.nodeValues(partitions.image())),
                context.random());
        CreatableTopic topic = TieringSettings.metadataTopic(context.values());
        Tiering tiering = new Tiering(
                shared, context.config().interBrokerListenerName(), topic.numPartitions(), () -> topics.create(topic));
        quorum.metadata().addListener(tiering);
        return tiering;
    }

    private static RemoteStore store(NodeContext context) {
        RemoteStore plugin = context.plugins().remoteStore();
        if (plugin != null) {
            return plugin;
        }
        int nodeId = context.config().nodeId();
        String folder = TieringSettings.ofStore(context.values(), nodeId)
                .getOrDefault("dir", TieringConfigs.DEFAULT_FOLDER)
                .toString();
        return new DiskRemoteStore(
                context.disk(),
                context.environment().remoteDisk(nodeId),
                context.config().logDirs().getFirst().toAbsolutePath().resolveSibling(folder));
    }
}
