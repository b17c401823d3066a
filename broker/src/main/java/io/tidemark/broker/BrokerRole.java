package io.tidemark.broker;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestRouter;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.api.group.ShareStateRequests;
import io.tidemark.broker.api.metadata.TopicAutoCreation;
import io.tidemark.broker.api.records.ProduceHandler;
import io.tidemark.broker.api.security.CertificateCheck;
import io.tidemark.broker.api.security.TokenAccess;
import io.tidemark.broker.api.transaction.TransactionVerification;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.controller.ConfiguredValue;
import io.tidemark.broker.controller.EffectiveConfigs;
import io.tidemark.broker.disk.PageCacheAction;
import io.tidemark.broker.disk.Residencies;
import io.tidemark.broker.fetch.FetchSessions;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.log.LogDirectory;
import io.tidemark.broker.log.SegmentPages;
import io.tidemark.broker.log.cleaner.CleanableLog;
import io.tidemark.broker.log.cleaner.CleanerSettings;
import io.tidemark.broker.log.cleaner.LogCleaner;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.partition.EpochFence;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.ListenerType;
import io.tidemark.broker.quorum.BrokerIdentity;
import io.tidemark.broker.quorum.BrokerLifecycle;
import io.tidemark.broker.quorum.BrokerQuorum;
import io.tidemark.broker.quorum.MetadataSource;
import io.tidemark.broker.quorum.QuorumController;
import io.tidemark.broker.record.AppendOrigin;
import io.tidemark.broker.record.AppendTerms;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.replication.LocalAppend;
import io.tidemark.broker.tiering.Tiering;
import io.tidemark.broker.time.Loop.Completion;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.Metric;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.ShareDeliveries;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.broker.verification.CoordinatorVerifier;
import io.tidemark.broker.verification.VerificationSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The broker role of a node.
 *
 * <p>Startup: the broker follows the metadata log and registers. When it finds its own registration in the metadata, it
 * opens the logs and starts the replicas. The startup is complete when the controller unfences the broker. As in Kafka,
 * it serves requests only from then on, because the metadata of a fenced broker does not list that broker.
 */
final class BrokerRole {
    /** The time limit for a controlled shutdown, after which the broker stops anyway. */
    private static final long CONTROLLED_SHUTDOWN_MS = 10_000;

    private static final String PAGE_CACHE_LANE = "page-cache";

    private final NodeContext context;
    private final RequestRouter router;
    private final BrokerQuorum quorum;
    private final HostedPartitions partitions;
    private final FetchSessions sessions;
    private final LogCleaner cleaner;
    private final CoordinatorAccess<GroupCoordinator> groups;
    private final TransactionCoordinatorSetup transactions;
    private final TopicAutoCreation topics;
    private final ShareGroupSetup shares;
    private final CoordinatorVerifier verifier;
    private final @Nullable Tiering tiering;
    private Runnable onStarted = () -> {};

    /**
     * @param endpoints the advertised addresses of the broker's listeners, without those of controllers
     * @param controller the controller on the same node, or null
     * @param certificates replaces the certificates of the node
     */
    BrokerRole(
            NodeContext context,
            RequestRouter router,
            List<Endpoint> endpoints,
            @Nullable QuorumController controller,
            CertificateChanges certificates)
            throws IOException {
        this.context = context;
        this.router = router;
        List<LogDirectory> directories = context.directories().logDirectories();
        BrokerIdentity identity = new BrokerIdentity(
                context.config().nodeId(),
                Uuid.random(context.random()),
                endpoints,
                context.config().rack(),
                directories.stream().map(NodeDirectories::idOf).toList(),
                previousBrokerEpoch(directories));
        this.quorum = new BrokerQuorum(
                context.quorum(),
                identity,
                context.towardsControllers(),
                context.directories().metadataDirectory(),
                context.random(),
                controller,
                new StartupListener());
        this.partitions = new HostedPartitions(
                context.config().nodeId(),
                this::brokerEpoch,
                context.towardsBrokers(),
                directories,
                quorum.controllerChannel()::send,
                context.values(),
                context.config().interBrokerListenerName());
        partitions.watchedBy(context.environment().replicaWatch(context.config().nodeId()));
        this.verifier = new CoordinatorVerifier(
                quorum.metadata()::image,
                context.peers().brokers(),
                context.config().interBrokerListenerName(),
                context.values().intValue(BrokerConfigs.REQUEST_TIMEOUT_MS));
        EffectiveConfigs configs = new EffectiveConfigs(context.config().nodeId(), context.values());
        this.cleaner = new LogCleaner(
                () -> CleanerSettings.of(configs.nodeValues(quorum.metadata().image())),
                context.clock(),
                context.loop(),
                directories,
                this::cleanableLogs);
        quorum.metadata().addListener(new CordonedDirectories(context, quorum.lifecycle()));
        quorum.metadata().addListener(partitions);
        if (controller == null) {
            quorum.metadata().addListener(certificates);
        }
        new DirectoryWatch(context, quorum.lifecycle()).start();
        this.groups = GroupCoordinatorSetup.add(context, partitions, quorum);
        this.transactions = new TransactionCoordinatorSetup(context, partitions, quorum);
        this.topics = new TopicAutoCreation(
                context.directories().metadataDirectory().folderNames(), context.values(), quorum.controllerChannel());
        this.tiering = context.values().booleanValue(TieringConfigs.ENABLE)
                ? TieringSetup.add(context, partitions, quorum, topics)
                : null;
        this.shares = new ShareGroupSetup(context, partitions, quorum, topics);
        groups.runtime().start(new ShareStateRequests(groups, shares.persister()));
        this.sessions = new FetchSessions(
                context.values().intValue(BrokerConfigs.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS), context.random());
        addHandlers(certificates);
    }

    private List<CleanableLog> cleanableLogs() {
        List<CleanableLog> logs = new ArrayList<>();
        for (HostedPartition partition : partitions.partitions()) {
            if (partition.checkLeader(EpochFence.NO_LEADER_EPOCH) != ErrorCode.KAFKA_STORAGE_ERROR) {
                logs.add(new CleanableLog(partition.log(), partition.lastStableOffset()));
            }
        }
        return logs;
    }

    /** Returns the broker epoch of the last run if it shut down every log directory cleanly, else -1. */
    private static long previousBrokerEpoch(List<LogDirectory> directories) {
        long epoch = directories.getFirst().previousBrokerEpoch();
        for (LogDirectory directory : directories) {
            if (!directory.wasCleanlyShutDown() || directory.previousBrokerEpoch() != epoch) {
                return -1;
            }
        }
        return epoch;
    }

    private void addHandlers(CertificateCheck certificates) {
        TransactionVerification verification = new TransactionVerification(
                verifier,
                new ConfiguredValue<>(
                        new EffectiveConfigs(context.config().nodeId(), context.values()),
                        quorum.metadata()::image,
                        VerificationSettings::of),
                context.loop(),
                context.clock());
        // Only this handler serves other versions than those of the specs.
        router.add(new ProduceHandler(partitions, verification, context.loop()));
        RecordHandlers ofRecords = new RecordHandlers(context, partitions, sessions, verification, groups);
        MetadataHandlers ofMetadata = new MetadataHandlers(context, quorum, router, topics, certificates);
        CoordinatorHandlers ofCoordinators =
                new CoordinatorHandlers(context, metadata(), topics, groups, transactions, shares);
        router.addOthers(
                ListenerType.BROKER,
                api -> Optional.<ApiHandler<?>>ofNullable(ofRecords.of(api))
                        .or(() -> Optional.ofNullable(ofMetadata.of(api)))
                        .or(() -> Optional.ofNullable(ofCoordinators.of(api)))
                        .map(new TokenAccess(context.config()::securityProtocol)::guard)
                        .orElseThrow(() -> new IllegalStateException("No handler serves " + api)));
    }

    /**
     * Starts the broker.
     *
     * @param whenStarted called once, when the broker is registered, caught up and unfenced
     */
    void start(Runnable whenStarted) throws IOException {
        onStarted = whenStarted;
        quorum.start();
    }

    HostedPartitions partitions() {
        return partitions;
    }

    @Nullable
    Tiering tiering() {
        return tiering;
    }

    MetadataSource metadata() {
        return quorum.metadata();
    }

    MetadataImage image() {
        return metadata().image();
    }

    /** Returns the broker epoch, or -1 before the broker is registered. */
    long brokerEpoch() {
        return quorum.lifecycle().brokerEpoch();
    }

    NodeSnapshot snapshot(@Nullable String topic, int partition) {
        Map<TopicPartition, ReplicaSnapshot> replicas = partitions.snapshots(topic, partition);
        replicas.replaceAll((name, replica) ->
                replica.isLeader() && isLoading(name, replica.leaderEpoch()) ? replica.whileLoading() : replica);
        return new NodeSnapshot(context.config().nodeId(), quorum.metadata().image(), replicas);
    }

    List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>(partitions.metrics().metrics());
        metrics.addAll(NodeGauges.ofReplicas(partitions));
        metrics.addAll(NodeGauges.ofTransactions(
                partitions,
                context.clock().wallTimeMs(),
                context.values().intValue(BrokerConfigs.TRANSACTION_MAX_TIMEOUT_MS)));
        metrics.addAll(sessions.metrics());
        return metrics;
    }

    List<Metric> metricsOf(TopicPartition name) {
        HostedPartition partition = partitions.partition(name);
        return partition == null ? List.of() : NodeGauges.ofPartition(partition);
    }

    private boolean isLoading(TopicPartition name, int leaderEpoch) {
        return groups.isLoading(name, leaderEpoch)
                || transactions.transactions().isLoading(name, leaderEpoch)
                || shares.coordinators().isLoading(name, leaderEpoch);
    }

    void pageCache(TopicPartition name, PageCacheAction action, Completion<PageCacheReport> done) {
        HostedPartition partition = partitions.partition(name);
        int nodeId = context.config().nodeId();
        if (partition == null) {
            throw new IllegalArgumentException("Broker " + nodeId + " hosts no replica of " + name + "; it hosts "
                    + partitions.snapshots().keySet());
        }
        SegmentPages pages = new SegmentPages(context.disk(), partition.log().directory());
        context.loop()
                .runOffLoop(
                        PAGE_CACHE_LANE,
                        () -> {
                            switch (action) {
                                case LOOK -> {}
                                case DROP -> pages.drop();
                                case WARM -> pages.warm();
                            }
                            Residencies cached = pages.residency();
                            return new PageCacheReport(nodeId, name, cached.files(), cached.areMeasured());
                        },
                        done);
    }

    List<ShareDeliveries> shareDeliveries(String groupId, boolean endLocks) {
        return shares.deliveries(groupId, endLocks);
    }

    long appendUnverified(TopicPartition name, ByteBuf batch) {
        HostedPartition partition = partitions.partition(name);
        ErrorCode error = partition == null
                ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                : partition.checkLeader(EpochFence.NO_LEADER_EPOCH);
        LocalAppend outcome = partition == null || error != ErrorCode.NONE
                ? null
                : partition
                        .leaderLog()
                        .append(batch, EpochFence.NO_LEADER_EPOCH, AppendTerms.of(AppendOrigin.CLIENT), false);
        if (outcome instanceof LocalAppend.Appended appended) {
            return appended.firstOffset();
        }
        throw new IllegalArgumentException("Broker " + context.config().nodeId() + " cannot append to " + name + ": "
                + (outcome instanceof LocalAppend.Refused refused ? refused.error() : error));
    }

    /**
     * Runs a controlled shutdown, in which the controller moves this broker's leaderships, unless that is disabled.
     *
     * @param then called when this broker may stop
     */
    void shutdown(Runnable then) {
        Runnable last = shares.beginStop(then);
        if (context.values().booleanValue(BrokerConfigs.CONTROLLED_SHUTDOWN_ENABLE)) {
            quorum.lifecycle().stop(CONTROLLED_SHUTDOWN_MS, last);
        } else {
            last.run();
        }
    }

    /** Closes everything except the log directories. */
    void close() {
        if (tiering != null) {
            tiering.close();
        }
        cleaner.close();
        transactions.close();
        shares.close();
        verifier.close();
        partitions.close();
        quorum.close();
    }

    private final class StartupListener implements BrokerLifecycle.Listener {
        @Override
        public void onCaughtUp() {
            long nowMs = context.clock().wallTimeMs();
            for (LogDirectory directory : context.directories().logDirectories()) {
                directory.openPartitions(name -> partitions.logConfig(name.topic()), nowMs);
            }
            partitions.start();
            cleaner.start();
            if (tiering != null) {
                tiering.start();
            }
        }

        @Override
        public void onUnfenced() {
            router.serve();
            onStarted.run();
        }
    }
}
