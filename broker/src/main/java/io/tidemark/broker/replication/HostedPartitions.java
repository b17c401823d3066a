package io.tidemark.broker.replication;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.controller.EffectiveConfigs;
import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.log.LogConfig;
import io.tidemark.broker.log.LogDirectory;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.ImageRecords;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.MetadataListener;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.RecordFormat;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.metrics.ReplicaMetrics;
import io.tidemark.broker.partition.IsrProposal;
import io.tidemark.broker.partition.LeaderPartition;
import io.tidemark.broker.partition.LeaderSettings;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.purgatory.Purgatory;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Hosts the replicas that the metadata assigns to this broker.
 *
 * <p>It receives metadata updates from its creation on, but opens logs and changes replicas only after {@link #start}.
 */
public final class HostedPartitions implements MetadataListener {
    private final int brokerId;
    private final Loop loop;
    private final EffectiveConfigs configs;
    private final ReplicationSettings settings;
    private final ReplicaFetchers fetchers;
    private final IsrChangeSender isrChanges;
    private final OffsetCheckpoints checkpoints;
    private final LeaderThrottle leaderThrottle;
    private final ReplicationThrottle followerThrottle;
    private final ReplicaUpkeep upkeep;
    private final ReplicaLogs logs;
    private final PartitionEventDispatcher dispatcher;
    private final ReplicaContext context;
    private final ReplicaMetrics metrics = new ReplicaMetrics();
    private final Map<TopicPartition, HostedPartition> partitions = new LinkedHashMap<>();

    /** Replicas that could not be opened since the start of this broker, because their log directory is offline. */
    private final Map<TopicPartition, TopicIdPartition> unopened = new HashMap<>();

    private final Map<Uuid, NewReplicas> newReplicas = new HashMap<>();

    private MetadataImage image = MetadataImage.EMPTY;
    private boolean isStarted;
    private boolean isClosed;

    /**
     * @param brokerEpoch returns this broker's epoch, or -1 before it is registered
     * @param directories the log directories, already open
     * @param interBrokerListener the name of the inter-broker listener
     */
    public HostedPartitions(
            int brokerId,
            LongSupplier brokerEpoch,
            NodeDoors doors,
            List<LogDirectory> directories,
            ControllerRequests controller,
            ConfigValues brokerConfig,
            String interBrokerListener)
            throws IOException {
        this.brokerId = brokerId;
        this.loop = doors.loop();
        this.configs = new EffectiveConfigs(brokerId, brokerConfig);
        this.settings = ReplicationSettings.of(brokerConfig);
        this.leaderThrottle = new LeaderThrottle(brokerId, brokerConfig, doors.clock());
        this.followerThrottle = ReplicationThrottle.ofFollower(brokerId, brokerConfig);
        this.fetchers =
                new ReplicaFetchers(brokerId, brokerEpoch, settings, followerThrottle, doors, interBrokerListener);
        this.isrChanges = new IsrChangeSender(brokerId, brokerEpoch, controller, loop);
        this.dispatcher = new PartitionEventDispatcher(loop, partitions);
        this.context = new ReplicaContext(brokerId, doors, new ImageBrokers(this::image), new Events(), metrics);
        List<LogDirectory> opened = List.copyOf(directories);
        this.logs = new ReplicaLogs(brokerId, brokerEpoch, doors, opened, controller, brokerConfig);
        this.checkpoints = new OffsetCheckpoints(opened);
        this.upkeep = new ReplicaUpkeep(
                brokerId,
                partitions,
                checkpoints,
                settings,
                doors,
                () -> configs.nodeValues(image).intValue(BrokerConfigs.PRODUCER_ID_EXPIRATION_MS));
        for (LogDirectory directory : opened) {
            directory.health().onOffline(() -> onOffline(directory));
        }
    }

    /** Sets the watch for the progress of all replicas. To be called before {@link #start}. */
    public void watchedBy(ReplicaWatch newWatch) {
        dispatcher.watchedBy(newWatch);
    }

    /**
     * Starts the replicas. To be called once, when the broker has caught up with the metadata log. A broker that acted
     * on old metadata would lead in outdated epochs and treat logs of newer topics as deleted. The replicas start in a
     * later task of the loop, when all metadata listeners have received the current image.
     */
    public void start() {
        loop.execute(this::takeUp);
    }

    private void takeUp() {
        if (isStarted || isClosed) {
            return;
        }
        isStarted = true;
        logs.putStraysAside(image, checkpoints::take);
        for (TopicImage topic : image.topics().byName().values()) {
            topic.partitions()
                    .forEach((number, registration) -> apply(
                            new TopicIdPartition(topic.id(), new TopicPartition(topic.name(), number)), registration));
        }
        logs.restartInterruptedMoves(partitions.values());
        upkeep.start();
    }

    /**
     * Stops fetching and writes the high watermark checkpoints. Does not close the logs; the log directories do that.
     */
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        partitions.values().forEach(partition -> partition.appends().close());
        dispatcher.close();
        fetchers.close();
        isrChanges.close();
        logs.close();
        upkeep.close();
    }

    // ---- queries and requests

    public int brokerId() {
        return brokerId;
    }

    /** Returns the newest metadata. */
    public MetadataImage image() {
        return image;
    }

    /** Returns this broker's replica of a partition, or null if it has none. */
    public @Nullable HostedPartition partition(TopicPartition partition) {
        return partitions.get(partition);
    }

    /** Returns this broker's replica of a partition, or the error for the response if it has none. */
    public PartitionLookup find(TopicPartition partition) {
        HostedPartition hosted = partitions.get(partition);
        if (hosted != null) {
            return new PartitionLookup(hosted, ErrorCode.NONE);
        }
        if (unopened.containsKey(partition)) {
            return new PartitionLookup(null, ErrorCode.KAFKA_STORAGE_ERROR);
        }
        boolean isKnown = image.topics().partition(partition) != null;
        return new PartitionLookup(
                null, isKnown ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    /**
     * Returns the outcome of a write with acks=all, or null while it is still waiting for the ISR.
     *
     * @param partition the replica to which the records were written; it may have been deleted or replaced since
     * @param endOffset the offset after the last record of the write
     * @param appendedInEpoch the leader epoch in which the records were appended
     */
    public @Nullable ErrorCode acksAllOutcome(HostedPartition partition, long endOffset, int appendedInEpoch) {
        TopicPartition name = partition.topicPartition();
        if (partitions.get(name) == partition) {
            return partition.leaderLog().acksAllOutcome(endOffset, appendedInEpoch);
        }
        return find(name).error() == ErrorCode.NOT_LEADER_OR_FOLLOWER
                ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** Runs a task when a wait for the disk is over, unless the replicas are closed by then. */
    public void after(DiskWait wait, Runnable task) {
        wait.then(loop, () -> {
            if (wait.isNone() || !isClosed) {
                task.run();
            }
        });
    }

    /** Returns false if the disk delays no append that begins now. */
    public boolean hasSlowWrites() {
        return context.doors().disk().hasSlowWrites();
    }

    /** Returns the limit for the replication from this broker. */
    public LeaderThrottle leaderThrottle() {
        return leaderThrottle;
    }

    /**
     * Starts to move a replica to another log directory of this broker (KIP-113). If the replica does not exist yet, it
     * will be created there.
     *
     * @param path the absolute path of the log directory
     * @return NONE if the move has started or the replica is already there, else the error for the response
     */
    public ErrorCode move(TopicPartition partition, String path) {
        return logs.move(partition, path, find(partition));
    }

    /** Returns all replicas in the order in which they were created. */
    public Collection<HostedPartition> partitions() {
        return Collections.unmodifiableCollection(partitions.values());
    }

    /** Returns the counters for the traffic of these replicas and for the changes of their ISRs. */
    public ReplicaMetrics metrics() {
        return metrics;
    }

    /** Returns snapshots of all replicas, sorted by topic and partition number. */
    public SortedMap<TopicPartition, ReplicaSnapshot> snapshots() {
        return new TreeMap<>(snapshots(null, -1));
    }

    /**
     * Returns snapshots of some replicas, in no order.
     *
     * @param topic null for all topics
     * @param number the number of the topic's only partition that is wanted; negative for all
     */
    public Map<TopicPartition, ReplicaSnapshot> snapshots(@Nullable String topic, int number) {
        Map<TopicPartition, ReplicaSnapshot> snapshots = new HashMap<>();
        if (topic != null && number >= 0) {
            HostedPartition only = partitions.get(new TopicPartition(topic, number));
            if (only != null) {
                snapshots.put(only.topicPartition(), snapshot(only));
            }
            return snapshots;
        }
        for (Map.Entry<TopicPartition, HostedPartition> hosted : partitions.entrySet()) {
            if (topic == null || topic.equals(hosted.getKey().topic())) {
                snapshots.put(hosted.getKey(), snapshot(hosted.getValue()));
            }
        }
        return snapshots;
    }

    private ReplicaSnapshot snapshot(HostedPartition replica) {
        LeaderPartition leader = replica.leader();
        Map<Integer, Long> followers = new TreeMap<>();
        if (leader != null) {
            leader.followers().forEach(follower -> followers.put(follower.brokerId(), follower.logEndOffset()));
        }
        return new ReplicaSnapshot(
                replica.id().topicPartition(),
                replica.id().topicId(),
                leader != null,
                newest(replica).leaderEpoch(),
                leader != null
                        ? leader.isr().committed()
                        : replica.registration().isr(),
                replica.highWatermark(),
                replica.lastStableOffset(),
                replica.logStartOffset(),
                replica.logEndOffset(),
                false,
                followers,
                replica.log().recoveryPoint());
    }

    /** Returns a replica's registration in the newest metadata, which the replica may not have applied yet. */
    private PartitionRegistration newest(HostedPartition replica) {
        PartitionRegistration registration = image.topics().partition(replica.topicPartition());
        return registration == null ? replica.registration() : registration;
    }

    /**
     * Returns the requests that wait for a change of a partition: new records, a higher high watermark or another role.
     * They are checked after the task of the loop in which the change has happened.
     */
    public Purgatory<TopicPartition> waiting() {
        return dispatcher.waiting();
    }

    /** Adds a listener for the partitions of a topic, and reports those that this broker already leads. */
    void listen(String topic, PartitionListener listener) {
        dispatcher.listen(topic, listener);
    }

    // ---- metadata

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage newImage) {
        if (isClosed) {
            return;
        }
        image = newImage;
        newReplicas.clear();
        fetchers.onImage(newImage);
        for (ConfigResource resource : delta.changedConfigs()) {
            leaderThrottle.onConfigs(resource, newImage);
            followerThrottle.onConfigs(resource, newImage);
            logs.onConfigs(resource, newImage);
        }
        if (!isStarted) {
            return;
        }
        for (TopicImage topic : delta.deletedTopics()) {
            for (int partition : topic.partitions().keySet()) {
                remove(new TopicIdPartition(topic.id(), new TopicPartition(topic.name(), partition)));
            }
            metrics.remove(topic.name());
        }
        // Configs come before partitions, since the effect of an ISR change depends on min.insync.replicas.
        reconfigure(delta);
        delta.changedPartitions().forEach(this::apply);
        if (!delta.changedBrokers().isEmpty()) {
            fetchers.onBrokers(delta.changedBrokers(), partitions.values());
            partitions.values().forEach(HostedPartition::reconsider);
        }
    }

    private void reconfigure(MetadataDelta delta) {
        Set<ConfigResource> changed = delta.changedConfigs();
        if (changed.isEmpty()) {
            return;
        }
        // Broker configs are the defaults of all topic configs.
        boolean isForAll =
                changed.contains(ConfigResource.brokerDefault()) || changed.contains(ConfigResource.broker(brokerId));
        Map<String, ConfigValues> byTopic = new HashMap<>();
        for (HostedPartition partition : partitions.values()) {
            String topic = partition.id().topic();
            if (isForAll || changed.contains(new ConfigResource(ConfigResource.TOPIC, topic))) {
                ConfigValues values = byTopic.computeIfAbsent(topic, this::topicConfig);
                partition.onSettings(
                        leaderSettings(values),
                        LogConfig.of(values),
                        newest(partition).leaderEpoch());
            }
        }
    }

    private void apply(TopicIdPartition id, PartitionRegistration registration) {
        HostedPartition partition = partitions.get(id.topicPartition());
        boolean isHeldBack = partition != null
                && partition.id().equals(id)
                && partition.leaderEpoch() != registration.leaderEpoch()
                && partition.appends().holdsBackNewEpoch(() -> {
                    if (partitions.get(id.topicPartition()) == partition) {
                        applyNow(id, newest(partition));
                    }
                });
        if (!isHeldBack) {
            applyNow(id, registration);
        }
    }

    private void applyNow(TopicIdPartition id, PartitionRegistration registration) {
        if (!registration.replicas().contains(brokerId)) {
            remove(id);
            return;
        }
        HostedPartition partition = partitions.get(id.topicPartition());
        if (partition != null && !partition.id().topicId().equals(id.topicId())) {
            remove(partition.id());
            partition = null;
        }
        if (partition == null) {
            partition = host(id, registration);
        } else if (image.featureLevel(ImageRecords.METADATA_VERSION) >= RecordFormat.WITH_DIRECTORIES) {
            // Older metadata has no directories, so each report would cause the next.
            logs.onRegistration(partition, registration);
        }
        if (partition != null) {
            boolean wasLeader = partition.isLeader();
            if (partition.onRegistration(registration)) {
                onRoleChanged(partition, wasLeader);
            }
        }
    }

    private @Nullable HostedPartition host(TopicIdPartition id, PartitionRegistration registration) {
        NewReplicas shared = newReplicas(id);
        PartitionLog log = logs.open(id, registration, shared.log(), shared.partitions());
        if (log == null) {
            unopened.put(id.topicPartition(), id);
            return null;
        }
        unopened.remove(id.topicPartition());
        HostedPartition partition = new HostedPartition(
                context, id, log, registration, checkpoints.take(id.topicPartition()), shared.leader());
        partitions.put(id.topicPartition(), partition);
        upkeep.expireProducers(partition);
        return partition;
    }

    /** The settings that all new replicas of a topic share in one metadata image. */
    private record NewReplicas(int partitions, LogConfig log, LeaderSettings leader) {}

    private NewReplicas newReplicas(TopicIdPartition id) {
        return newReplicas.computeIfAbsent(id.topicId(), topicId -> {
            ConfigValues values = topicConfig(id.topic());
            TopicImage topic = Objects.requireNonNull(image.topics().topic(topicId));
            return new NewReplicas(topic.partitions().size(), LogConfig.of(values), leaderSettings(values));
        });
    }

    private void onRoleChanged(HostedPartition partition, boolean wasLeader) {
        int leaderEpoch = partition.leaderEpoch();
        if (partition.isLeader()) {
            fetchers.unfollow(partition);
            dispatcher.tell(partition, listener -> listener.onLeader(partition, leaderEpoch));
        } else {
            if (wasLeader) {
                dispatcher.tell(partition, listener -> listener.onNotLeader(partition));
            }
            fetchers.follow(partition);
        }
    }

    /** Takes all replicas in a failed log directory offline, leaders and followers. */
    private void onOffline(LogDirectory directory) {
        logs.onOffline(directory);
        for (HostedPartition partition : partitions.values()) {
            if (ReplicaLogs.isIn(directory, partition)) {
                boolean wasLeader = partition.isLeader();
                partition.goOffline();
                fetchers.unfollow(partition);
                if (wasLeader) {
                    dispatcher.tell(partition, listener -> listener.onNotLeader(partition));
                }
            }
        }
    }

    private void remove(TopicIdPartition id) {
        unopened.remove(id.topicPartition(), id);
        HostedPartition partition = partitions.get(id.topicPartition());
        if (partition == null || !partition.id().equals(id)) {
            return;
        }
        partitions.remove(id.topicPartition());
        fetchers.unfollow(partition);
        if (partition.isLeader()) {
            dispatcher.tell(partition, listener -> listener.onNotLeader(partition));
        }
        dispatcher.changed(partition);
        logs.delete(id.topicPartition());
    }

    // ---- configuration

    /** Returns the configs that are in effect for a topic. */
    public ConfigValues topicConfig(String topic) {
        return configs.topicValues(image, topic);
    }

    /** Returns the configuration for the logs of a topic. */
    public LogConfig logConfig(String topic) {
        return LogConfig.of(topicConfig(topic));
    }

    private LeaderSettings leaderSettings(ConfigValues values) {
        return new LeaderSettings(
                values.intValue(TopicConfigs.MIN_INSYNC_REPLICAS),
                settings.lagTimeMaxMs(),
                !configs.release().isBefore("3.7"),
                settings.joinsIsrEarly());
    }

    // ---- events

    private final class Events implements PartitionEvents {
        @Override
        public void onChanged(HostedPartition partition) {
            dispatcher.changed(partition);
        }

        @Override
        public void onRemoval(HostedPartition partition) {
            dispatcher.removed(partition);
        }

        @Override
        public void onHighWatermark(HostedPartition partition, long highWatermark) {
            dispatcher.highWatermarkAdvanced(partition);
            dispatcher.tell(partition, listener -> listener.onHighWatermark(partition, highWatermark));
        }

        @Override
        public boolean announcesHighWatermark(HostedPartition partition) {
            return dispatcher.announcesHighWatermark(partition.topicPartition());
        }

        @Override
        public void onDiskFailure(HostedPartition partition, String attempt, IOException cause) {
            logs.onDiskFailure(partition, attempt, cause);
        }

        @Override
        public void onProposal(HostedPartition partition, IsrProposal proposal) {
            isrChanges.propose(partition, proposal);
        }
    }
}
