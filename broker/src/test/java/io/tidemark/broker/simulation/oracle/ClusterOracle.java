package io.tidemark.broker.simulation.oracle;

import io.tidemark.broker.Broker;
import io.tidemark.broker.NodeInsight;
import io.tidemark.broker.coordinator.CoordinatorPartition;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.partition.FollowerPartition;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.simulation.world.CheckFamily;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.Feature;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.NetworkMonitor;
import io.tidemark.broker.simulation.world.SimulatedLoop;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants of a run. After every event it inspects the node on which the event happened, and it compares
 * the responses that clients receive with what is committed.
 *
 * <p>Every later leader must have each committed record, with two exceptions. The leader may come from outside the ISR
 * and the ELR, by an unclean election or as the last known leader of a partition that has neither. Or every member of
 * both may have lost power since it was in sync. In these cases the log of the new leader counts from its epoch on.
 * Only the offsets and producers that have really lost records are then excused.
 */
public final class ClusterOracle {
    /** How many of a log's last records are searched for a batch that was rejected. */
    private static final int LOOK_BACK = 100;

    private final World world;
    private final NetworkMonitor monitor;
    private final Map<Integer, SimulatedNode> nodes = new TreeMap<>();
    private final PartitionModels models = new PartitionModels(nodes);
    private final Set<Long> producerIds = new HashSet<>();
    private final Map<Integer, Long> appliedOffsets = new HashMap<>();
    private final QuorumOracle quorum;
    private final ReplicaOracle replicas;
    private final TierOracle tiers;
    private final SlowDiskCheck slowDisks;
    private final DeletionOracle deletions;
    private final DirectoryOracle directories;
    private @Nullable BrokerCheck furtherCheck;
    private long acknowledgedCount;
    private long shownCount;

    /** A check of a broker's replicas. */
    public interface BrokerCheck {
        void look(SimulatedNode node, HostedPartitions hosted) throws IOException;
    }

    /** @param voters the ids of the configured voters, which count until a voter set is in the log */
    public ClusterOracle(World world, NetworkMonitor monitor, SortedSet<Integer> voters) {
        this.world = world;
        this.monitor = monitor;
        monitor.watch(id -> {
            SimulatedNode node = nodes.get(id);
            return node == null ? null : node.quorum();
        });
        this.quorum = new QuorumOracle(
                world, new VoterOracle(monitor, voters), new ControllerOracle(world, models)::onDecided);
        this.tiers = new TierOracle(world, this);
        this.deletions = new DeletionOracle(world, models);
        this.directories = new DirectoryOracle(world, nodes, models);
        this.slowDisks = new SlowDiskCheck(world);
        this.replicas = new ReplicaOracle(world, models);
    }

    public void watch(Collection<SimulatedNode> watched) {
        watched.forEach(node -> nodes.put(node.id(), node));
        world.observe(event -> {
            if (event.what() == SimulatedLoop.TASK) {
                look(event.place(), false);
            }
        });
        world.observeHalts(place -> look(place, true));
    }

    /** Sets a check that runs after each event of a broker, in addition to those of this class. */
    public void checkAlso(BrokerCheck newCheck) {
        furtherCheck = newCheck;
    }

    // --- reports of the clients

    public boolean isDeleted(Uuid topicId) {
        return models.isDeleted(topicId);
    }

    private PartitionModel model(Uuid topicId, int partition) {
        TopicImage topic = decided().topics().topic(topicId);
        return models.model(topicId, new TopicPartition(topic == null ? "?" : topic.name(), partition));
    }

    public void onProducerId(long producerId) {
        if (!producerIds.add(producerId)) {
            throw new InvariantViolation("Producer id " + producerId + " was assigned twice");
        }
    }

    public void onAcknowledged(
            int client,
            Uuid topicId,
            int partition,
            long baseOffset,
            List<String> values,
            boolean byAll,
            boolean isIdempotent) {
        acknowledgedCount++;
        world.trace()
                .note(world.nowUs(), client, "acknowledged at {1}: {2} records " + values, baseOffset, values.size());
        PartitionModel model = model(topicId, partition);
        if (!byAll || isDeleted(topicId)) {
            return;
        }
        if (model.isAdded) {
            world.trace().cover(Coverage.ADDED_PARTITION_WRITTEN);
        }
        for (int i = 0; i < values.size(); i++) {
            long offset = baseOffset + i;
            String value = values.get(i);
            boolean isThere = offset < model.committed.size()
                    && model.committed.get((int) offset).equals(value);
            if (!isThere && !model.isLost(offset)) {
                throw new InvariantViolation("[INV-5] " + value + " of " + model + " is acknowledged at offset "
                        + offset + ", where " + model.at(offset) + " is committed");
            }
            if (isThere) {
                model.acknowledged.put(value, offset);
                if (isIdempotent) {
                    model.acknowledgedOnce.add(value);
                }
            }
        }
    }

    /** Checks that a leader has not appended a batch that it has only ever rejected with NOT_ENOUGH_REPLICAS. */
    public void onNotAppended(int leader, Uuid topicId, int partition, List<String> values) {
        PartitionModel model = model(topicId, partition);
        SimulatedNode node = nodes.get(leader);
        HostedPartition replica = replica(leader, model);
        if (node == null || replica == null) {
            return;
        }
        node.machine().diskFaults().suspendFaults(true);
        try {
            long from = Math.max(replica.logStartOffset(), replica.logEndOffset() - LOOK_BACK);
            List<String> there = model.values(replica, from, replica.logEndOffset());
            if (values.stream().anyMatch(there::contains)) {
                throw new InvariantViolation("[INV-37] Broker " + leader + " rejected " + values + " of " + model
                        + " for too few replicas, but has appended them; its log ends at " + replica.logEndOffset());
            }
        } catch (IOException e) {
            throw new InvariantViolation("The log of " + model + " on broker " + leader + " cannot be read: " + e, e);
        } finally {
            node.machine().diskFaults().suspendFaults(false);
        }
    }

    public void onRefused(Uuid topicId, int partition, List<String> values) {
        model(topicId, partition).refused.addAll(values);
    }

    public void onOutOfOrder(int client, int broker, Uuid topicId, int partition, List<String> values) {
        PartitionModel model = model(topicId, partition);
        int offset = model.committed.indexOf(values.get(0));
        if (offset >= 0 && model.seenOn(broker).producers.mayMissRetry(offset)) {
            return;
        }
        // Kafka's ProducerAppendInfo.checkSequence rejects the successor of a batch that the leader does not know, and
        // lets a later batch overtake it if it knows none. A replaced leader lacks the latest batches.
        String producer = PartitionModel.producerOf(values.get(0));
        int previous = model.committed.indexOf(
                producer + (Integer.parseInt(values.get(0).substring(producer.length())) - 1));
        if ((previous >= 0 && model.mayBeForgotten(previous)) || isReplaced(broker, topicId, partition)) {
            return;
        }
        if (!model.hasLostOfProducer(values.get(0)) && !isDeleted(topicId)) {
            throw new InvariantViolation("[INV-30] Client " + client + " got OUT_OF_ORDER_SEQUENCE_NUMBER for " + values
                    + " of " + model + ", although its producer has lost no records");
        }
    }

    /**
     * Returns the brokers whose follower has stopped fetching, because its log ends within the first batch of its leader's
     * (Kafka's {@code AbstractFetcherThread.markPartitionFailed}). Only a log that has diverged ends there.
     */
    public List<Integer> givenUp(PartitionModel model) {
        List<Integer> brokers = new ArrayList<>();
        for (int broker : model.decided == null ? List.<Integer>of() : model.decided.replicas()) {
            HostedPartition replica = replica(broker, model);
            FollowerPartition follower = replica == null ? null : replica.follower();
            if (follower != null && follower.hasGivenUp() && follower.leaderEpoch() == model.decided.leaderEpoch()) {
                if (!model.logStarts.contains(replica.logEndOffset())) {
                    throw new InvariantViolation("[progress] Broker " + broker + " has stopped fetching " + model
                            + " at " + replica.logEndOffset() + ", where no log has started");
                }
                brokers.add(broker);
            }
        }
        return brokers;
    }

    /**
     * Returns whether a replica may take a marker above its high watermark for committed. A snapshot does not tell which
     * markers were not committed yet (Kafka's {@code ProducerStateManager.loadFromSnapshot}).
     */
    public boolean mayTakeMarkerForCommitted(int broker, HostedPartition replica) {
        return model(replica.id().topicId(), replica.id().partition())
                .seenOn(broker)
                .producers
                .mayComeFromSnapshot(replica.highWatermark());
    }

    /** Returns whether the controller has taken a partition from a broker, which may not know that yet. */
    public boolean isReplaced(int broker, Uuid topicId, int partition) {
        PartitionModel model = model(topicId, partition);
        return model.decided != null && model.decided.leader() != broker;
    }

    /** Returns whether the controller has given a broker the partition of an internal topic that has a key. */
    public boolean isCoordinator(int broker, String internalTopic, String key) {
        TopicPartition name = partitionOf(internalTopic, key);
        PartitionRegistration partition =
                name == null ? null : decided().topics().partition(name);
        return partition != null && partition.leader() == broker;
    }

    /** Returns the partition of an internal topic that has a key; null if the topic does not exist yet. */
    public @Nullable TopicPartition partitionOf(String internalTopic, String key) {
        TopicImage topic = decided().topics().topic(internalTopic);
        return topic == null
                ? null
                : new TopicPartition(
                        internalTopic,
                        CoordinatorPartition.of(key, topic.partitions().size()));
    }

    /** Returns whether a partition has lost committed records; false for null. */
    public boolean hasLost(@Nullable TopicPartition name) {
        TopicImage topic = name == null ? null : decided().topics().topic(name.topic());
        return topic != null && hasLost(topic.id(), name.partition());
    }

    /** Returns true if a leader has committed all records below the high watermark of a replica. */
    public boolean isCommittedUpToItsWatermark(HostedPartition replica) {
        return replica.highWatermark()
                <= model(replica.id().topicId(), replica.id().partition())
                        .committed
                        .size();
    }

    public boolean hasLost(Uuid topicId, int partition) {
        return model(topicId, partition).hasLost();
    }

    public void onRecordRead(int client, Uuid topicId, int partition, long offset, String value, long expectedOffset) {
        shownCount++;
        PartitionModel model = model(topicId, partition);
        onSkipped(client, topicId, partition, expectedOffset, offset);
        if (model.isLost(offset) || isDeleted(topicId)) {
            return;
        }
        if (offset >= model.committed.size()
                || !model.committed.get((int) offset).equals(value)) {
            throw new InvariantViolation("[INV-3] Client " + client + " read " + value + " at offset " + offset + " of "
                    + model + ", where " + model.at(offset) + " is committed");
        }
    }

    /** Checks that a consumer has passed offsets without a record, {@code to} exclusive, only where they are compacted. */
    public void onSkipped(int client, Uuid topicId, int partition, long from, long to) {
        PartitionModel model = model(topicId, partition);
        if (from == to || model.isUnchecked() || isDeleted(topicId)) {
            return;
        }
        if (LongStream.range(from, to).anyMatch(offset -> !model.isCompacted || !model.isRemoved(offset))) {
            throw new InvariantViolation(
                    "[INV-1] Client " + client + " read offset " + to + " of " + model + " after offset " + (from - 1));
        }
        world.trace().cover(Coverage.COMPACTED_LOG_READ);
    }

    /** Returns the lowest log start offset above an offset that a replica has had; null if there is none. */
    public @Nullable Long logStartAbove(Uuid topicId, int partition, long offset) {
        return model(topicId, partition).logStarts.higher(offset);
    }

    /** Returns whether compaction or DeleteRecords has removed a record from any replica. */
    public boolean isRemoved(TopicPartition name, long offset) {
        return model(decided().topics().topic(name.topic()).id(), name.partition())
                .isRemoved(offset);
    }

    public void onRecordsGone(int client, Uuid topicId, int partition, long offset, String how) {
        PartitionModel model = model(topicId, partition);
        if (!model.isLost(offset - 1) && !isDeleted(topicId)) {
            throw new InvariantViolation(
                    "[INV-3] Records that client " + client + " has read of " + model + " are gone: offset " + offset
                            + " " + how + "; records are committed up to " + model.committed.size());
        }
    }

    /**
     * Returns whether a committed record at this offset or a later one was lost. It may have been the marker of a transaction
     * that began below the offset, so the last stable offset may fall: a leader takes its open transactions from its own log
     * (Kafka's {@code UnifiedLog.rebuildProducerState} and {@code UnifiedLog.firstUnstableOffset}).
     */
    public boolean hasLostFrom(Uuid topicId, int partition, long offset) {
        return model(topicId, partition).hasLostFrom(offset);
    }

    public List<Integer> controllerIds() {
        return nodes.values().stream()
                .filter(SimulatedNode::isController)
                .map(SimulatedNode::id)
                .toList();
    }

    /**
     * Returns whether a disk operation has failed on a node. A fetch from it may then get UNKNOWN_SERVER_ERROR: Kafka's
     * {@code RecordBatchIterator.makeNext} wraps the IOException, so {@code ReplicaManager.readFromLog} does not take it for
     * a storage error.
     */
    public boolean hasDiskFailed(int nodeId) {
        return nodes.get(nodeId).machine().diskFaults().hasEverFailed();
    }

    public void onUnexpected(int client, String what) {
        throw new InvariantViolation("Client " + client + ": " + what);
    }

    // --- events of the nodes

    public void onPowerLoss(SimulatedNode node) {
        models.forEach(model -> model.tainted.put(node.id(), decided().cluster().brokerEpoch(node.id())));
    }

    public void onFault(SimulatedNode node, Throwable cause) {
        if (!node.machine().diskFaults().hasFailed()) {
            throw new InvariantViolation("Node " + node.id() + " stopped because of an error: " + cause, cause);
        }
    }

    // --- checks after each event

    private void look(int place, boolean isHalting) {
        SimulatedNode node = nodes.get(place);
        Broker broker = node == null ? null : node.broker();
        if (node == null || broker == null) {
            return;
        }
        node.machine().diskFaults().suspendFaults(true);
        try {
            if (isHalting) {
                quorum.lookBeforeHalt(node);
                return;
            }
            long fetchAskedUs = monitor.takeFetchAskedUs(node.id());
            quorum.look(node, fetchAskedUs);
            if (node.isBroker()) {
                lookAtBroker(node, broker, fetchAskedUs);
            }
        } catch (IOException e) {
            // A broker that shuts down may append in the task in which it closes its logs.
            if (!node.isBroker() || !node.isStopping() || !(e.getCause() instanceof ClosedChannelException)) {
                throw new InvariantViolation("Node " + place + ": its log cannot be read: " + e, e);
            }
            NodeInsight.partitions(broker).partitions().forEach(replicas::onClosed);
        } finally {
            node.machine().diskFaults().suspendFaults(false);
        }
    }

    private void lookAtBroker(SimulatedNode node, Broker broker, long fetchAskedUs) throws IOException {
        MetadataImage image = NodeInsight.image(broker);
        HostedPartitions hosted = NodeInsight.partitions(broker);
        if (image == null || hosted == null) {
            return;
        }
        lookAtApplied(node, image);
        long brokerEpoch = NodeInsight.brokerEpoch(broker);
        if (brokerEpoch >= 0 && image.cluster().brokerEpoch(node.id()) == brokerEpoch) {
            node.onLogsOpen(hosted.partitions());
        }
        for (HostedPartition replica : hosted.partitions()) {
            lookAtStorage(node, replica);
            replicas.look(node, replica, fetchAskedUs);
        }
        if (furtherCheck != null) {
            furtherCheck.look(node, hosted);
        }
    }

    private void lookAtStorage(SimulatedNode node, HostedPartition replica) throws IOException {
        PartitionModel model = models.model(replica.id().topicId(), replica.topicPartition());
        model.isCompacted |=
                world.has(Feature.COMPACTION) && replica.log().config().compact();
        deletions.look(node, model, replica);
        // An offline log may be left halfway through a truncation. It is checked again when it is opened.
        if (model.isCompacted && !model.isUnchecked() && !replica.isOffline()) {
            PartitionModel.Seen seen = model.seenOn(node.id());
            if (seen.compaction == null) {
                seen.compaction = new CompactionOracle(world, node, model);
            }
            seen.compaction.look(replica);
        }
        if (replica.log().config().tiered() && !replica.isOffline()) {
            tiers.look(node, model, replica);
        }
        PartitionModel.Seen before = model.seenOn(node.id());
        if (!replica.isOffline() && before.producers.look(model, before, replica)) {
            ProducerStateCheck.check(node, model, replica);
        }
        directories.look(node, model, replica);
        slowDisks.look(node, model, replica);
    }

    private void lookAtApplied(SimulatedNode node, MetadataImage image) {
        int key = node.id() * 100_000 + node.incarnation();
        Long before = appliedOffsets.put(key, image.lastOffset());
        if (before != null && image.lastOffset() < before) {
            throw new InvariantViolation("Broker " + node.id() + " has applied the metadata up to offset "
                    + image.lastOffset() + ", but was already at offset " + before);
        }
    }

    // --- for the checks at the end of the run

    @Nullable
    public HostedPartition replica(int brokerId, PartitionModel model) {
        return models.replica(brokerId, model);
    }

    public MetadataImage decided() {
        return quorum.decided();
    }

    public DeletionOracle deletions() {
        return deletions;
    }

    public DirectoryOracle directories() {
        return directories;
    }

    public TierOracle tiers() {
        return tiers;
    }

    public QuorumOracle quorum() {
        return quorum;
    }

    /** Returns the models of the partitions that exist now. */
    public List<PartitionModel> existingPartitions() {
        List<PartitionModel> living = new ArrayList<>();
        for (TopicImage topic : decided().topics().byName().values()) {
            for (int partition : topic.partitions().keySet()) {
                living.add(model(topic.id(), partition));
            }
        }
        return living;
    }

    /** Adds the partitions to the subjects of their checks. */
    public void count(Map<CheckFamily, CheckFamily.Extent> extents) {
        models.forEach(model -> {
            boolean isChecked = !model.isUnchecked();
            CheckFamily.REPLICATION.count(extents, isChecked);
            if (model.isCompacted) {
                CheckFamily.COMPACTION.count(extents, isChecked);
            }
            if (model.deletableBelow > 0) {
                CheckFamily.DELETION.count(extents, isChecked);
            }
            if (model.isTiered) {
                CheckFamily.TIERING.count(extents, isChecked);
            }
        });
    }

    public String summary() {
        return acknowledgedCount + " acknowledgements, " + quorum.electionCount() + " controllers, "
                + quorum.voters().changeCount() + " changes of the voters, " + shownCount
                + " records read, " + replicas.excusedCount() + " allowed losses" + tiers.summary();
    }

    public long acknowledgedCount() {
        return acknowledgedCount;
    }

    static boolean same(@Nullable Object one, @Nullable Object other) {
        return Objects.equals(one, other);
    }
}
