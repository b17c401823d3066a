package io.tidemark.broker;

import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.api.metadata.TopicAutoCreation;
import io.tidemark.broker.api.share.ShareHandlers;
import io.tidemark.broker.api.share.ShareStatePruning;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.controller.EffectiveConfigs;
import io.tidemark.broker.protocol.share.ShareRecordTypes;
import io.tidemark.broker.quorum.BrokerQuorum;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.share.deadletter.DeadLetterQueues;
import io.tidemark.broker.share.persister.SharePersister;
import io.tidemark.broker.share.state.ShareCoordinator;
import io.tidemark.broker.share.state.ShareCoordinatorSettings;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.ShareDeliveries;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the parts of a broker that serve the members of share groups, and its share coordinator (KIP-932). */
final class ShareGroupSetup {
    private final CoordinatorAccess<ShareCoordinator> coordinators;
    private final SharePersister persister;
    private final NodeContext context;
    private final HostedPartitions partitions;
    private final BrokerQuorum quorum;
    private final TopicAutoCreation topics;
    private @Nullable DeadLetterQueues deadLetterQueues;
    private @Nullable ShareHandlers members;

    ShareGroupSetup(NodeContext context, HostedPartitions partitions, BrokerQuorum quorum, TopicAutoCreation topics) {
        this.context = context;
        this.partitions = partitions;
        this.quorum = quorum;
        this.topics = topics;
        ConfigValues values = context.values();
        CoordinatorSetup setup = new CoordinatorSetup(
                InternalTopics.SHARE_GROUP_STATE,
                ShareRecordTypes.INSTANCE,
                values.intValue("share.coordinator.state.topic.num.partitions"),
                values.intValue("share.coordinator.write.timeout.ms"),
                values.intValue("share.coordinator.load.buffer.size"),
                values.intValue("share.coordinator.state.topic.compression.codec"));
        ShareCoordinatorSettings settings = ShareCoordinatorSettings.of(values);
        this.coordinators =
                setup.create(context, partitions, quorum.metadata(), partition -> new ShareCoordinator(settings));
        coordinators.runtime().start();
        new ShareStatePruning(
                        coordinators.runtime(),
                        partitions,
                        context.loop(),
                        values.intValue("share.coordinator.state.topic.prune.interval.ms"))
                .start();
        this.persister = new SharePersister(
                quorum.metadata()::image,
                context.peers().brokers(),
                context.loop(),
                context.config().interBrokerListenerName(),
                values.intValue("share.coordinator.write.timeout.ms"),
                () -> topics.create(List.of(InternalTopics.SHARE_GROUP_STATE)));
    }

    /** Returns what serves the members of share groups, which the first call creates. */
    ShareHandlers members() {
        if (members != null) {
            return members;
        }
        ConfigValues values = context.values();
        deadLetterQueues = new DeadLetterQueues(
                quorum.metadata()::image,
                new EffectiveConfigs(context.config().nodeId(), values),
                topics::createDeadLetterQueue,
                context.peers().brokers(),
                context.config().interBrokerListenerName(),
                context.loop(),
                context.clock());
        members = new ShareHandlers(partitions, persister, deadLetterQueues, values, context.loop(), context.clock());
        quorum.metadata().addListener(members);
        return members;
    }

    CoordinatorAccess<ShareCoordinator> coordinators() {
        return coordinators;
    }

    SharePersister persister() {
        return persister;
    }

    List<ShareDeliveries> deliveries(String groupId, boolean endLocks) {
        return members == null ? List.of() : members.deliveries(groupId, endLocks);
    }

    /** Returns what the broker has to run before it stops, which then calls {@code done}; see {@link ShareHandlers#beginStop}. */
    Runnable beginStop(Runnable done) {
        return members == null ? done : members.beginStop(done);
    }

    void close() {
        if (members != null) {
            members.close();
        }
        persister.close();
        if (deadLetterQueues != null) {
            deadLetterQueues.close();
        }
    }
}
