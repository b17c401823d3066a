package io.tidemark.broker.api.share;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.metadata.ClusterImage;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.MetadataListener;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.share.deadletter.DeadLetterQueues;
import io.tidemark.broker.share.persister.DeleteApi;
import io.tidemark.broker.share.persister.InitializeApi;
import io.tidemark.broker.share.persister.ReadApi;
import io.tidemark.broker.share.persister.SharePersister;
import io.tidemark.broker.share.persister.SummarizeApi;
import io.tidemark.broker.share.persister.WriteApi;
import io.tidemark.broker.share.session.ShareSessions;
import io.tidemark.broker.share.state.ShareCoordinator;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.ShareDeliveries;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the handlers of the APIs for reading as a share group, and of the share coordinator. To be added to the
 * listeners of the node's metadata, after {@link HostedPartitions}.
 */
public final class ShareHandlers implements MetadataListener {
    /** How long a stopping broker waits for the share coordinators, which may have stopped before it. */
    private static final long RELEASE_TIMEOUT_MS = 1_000;

    private final ShareGroupConfigs configs;
    private final ShareContext with;
    private final ShareSessions sessions;
    private final SharePartitions partitions;
    private final int maxBytes;
    private boolean hasStopped;

    public ShareHandlers(
            HostedPartitions partitions,
            SharePersister persister,
            DeadLetterQueues deadLetterQueues,
            ConfigValues broker,
            Loop loop,
            Clock clock) {
        this.configs = new ShareGroupConfigs(broker, partitions.image());
        this.with = new ShareContext(partitions, persister, deadLetterQueues, this.configs, loop, clock);
        this.sessions = new ShareSessions(broker.intValue("group.share.max.share.sessions"));
        this.partitions = new SharePartitions(with, sessions);
        this.maxBytes = broker.intValue(BrokerConfigs.FETCH_MAX_BYTES);
    }

    /** Returns a new handler of ShareFetch or ShareAcknowledge, else null. */
    public @Nullable ApiHandler<?> ofMembers(ApiKey api) {
        return switch (api) {
            case SHARE_FETCH -> new ShareFetchHandler(partitions, sessions, with, maxBytes);
            case SHARE_ACKNOWLEDGE -> new ShareAcknowledgeHandler(partitions, sessions, with);
            default -> null;
        };
    }

    /** Returns a new handler of the share coordinator, or null for another API. */
    public static @Nullable ApiHandler<?> ofCoordinator(ApiKey api, CoordinatorAccess<ShareCoordinator> coordinators) {
        return switch (api) {
            case INITIALIZE_SHARE_GROUP_STATE -> new ShareStateHandler<>(new InitializeApi(), coordinators);
            case READ_SHARE_GROUP_STATE -> new ShareStateHandler<>(new ReadApi(), coordinators);
            case WRITE_SHARE_GROUP_STATE -> new ShareStateHandler<>(new WriteApi(), coordinators);
            case DELETE_SHARE_GROUP_STATE -> new ShareStateHandler<>(new DeleteApi(), coordinators);
            case READ_SHARE_GROUP_STATE_SUMMARY -> new ShareStateHandler<>(new SummarizeApi(), coordinators);
            default -> null;
        };
    }

    /**
     * Returns the deliveries to a share group from all partitions that this broker leads and has loaded.
     *
     * @param endLocks whether to end the locks of all acquired records afterwards, as if their time was over
     */
    public List<ShareDeliveries> deliveries(String groupId, boolean endLocks) {
        return partitions.deliveries(groupId, endLocks);
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image) {
        configs.onMetadataUpdate(delta, image);
        partitions.dropOutdated();
    }

    /**
     * Begins a clean stop, and returns its last step, which releases the acquired records and then calls {@code done}. As in Kafka,
     * their delivery is thus counted, unless a new leader has read the state of the share partition before.
     */
    public Runnable beginStop(Runnable done) {
        partitions.beginStop();
        return () -> {
            // The last broker has no coordinator to wait for.
            ClusterImage cluster = with.partitions().image().cluster();
            boolean isLast = cluster.brokers().keySet().stream().noneMatch(cluster::isActive);
            Loop.Timer timeout = with.loop().scheduleTimeout(isLast ? 0 : RELEASE_TIMEOUT_MS, () -> endStop(done));
            partitions.releaseAll(() -> {
                timeout.cancel();
                endStop(done);
            });
        };
    }

    private void endStop(Runnable done) {
        if (!hasStopped) {
            hasStopped = true;
            with.loop().execute(done);
        }
    }

    public void close() {
        partitions.close();
    }
}
