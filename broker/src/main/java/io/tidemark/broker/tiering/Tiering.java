package io.tidemark.broker.tiering;

import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.log.LocalTier.Segment;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.MetadataListener;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TierSnapshot;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The tiered storage of a broker. It creates {@code __remote_log_metadata} when it hosts its first tiered replica. */
public final class Tiering implements MetadataListener {
    private final TieringContext with;
    private final String listener;
    private final int metadataPartitions;
    private final Runnable topicCreation;
    private final Map<TopicPartition, TieredReplica> replicas = new TreeMap<>();
    private final Map<Integer, MetadataPartition> metadata = new TreeMap<>();
    private Uuid metadataTopicId = Uuid.ZERO;
    private boolean isClosed;

    /**
     * @param listener the name of the listener between brokers
     * @param topicCreation starts to create {@code __remote_log_metadata} with {@code metadataPartitions} partitions
     */
    public Tiering(TieringContext with, String listener, int metadataPartitions, Runnable topicCreation) {
        this.with = with;
        this.listener = listener;
        this.metadataPartitions = metadataPartitions;
        this.topicCreation = topicCreation;
    }

    /** To be called after the replicas were started. */
    public void start() {
        with.doors().loop().execute(this::onInterval);
        with.doors().loop().onClockPush(this::advance);
    }

    public void close() {
        isClosed = true;
        dropAll();
    }

    private void dropAll() {
        metadata.values().forEach(MetadataPartition::close);
        metadata.clear();
        replicas.clear();
    }

    private void onInterval() {
        if (!isClosed) {
            refresh();
            replicas.values().forEach(TieredReplica::onInterval);
            with.doors().loop().schedule(with.settings().get().intervalMs(), this::onInterval);
        }
    }

    private void advance() {
        replicas.values().forEach(TieredReplica::advance);
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image) {
        if (!isClosed) {
            refresh();
        }
    }

    private void refresh() {
        MetadataImage image = with.partitions().image();
        replicas.values().stream()
                .filter(replica -> image.topics().topic(replica.partition().id().topicId()) == null)
                .forEach(TieredReplica::onTopicDeleted);
        replicas.values().removeIf(replica -> !with.hosts(replica.partition()));
        TopicImage topic = image.topics().topic(InternalTopics.REMOTE_LOG_METADATA);
        Uuid topicId = topic == null ? Uuid.ZERO : topic.id();
        if (!topicId.equals(metadataTopicId)) {
            metadataTopicId = topicId;
            dropAll();
        }
        metadata.values().forEach(partition -> partition.onImage(image, listener));
        for (HostedPartition partition : with.partitions().partitions()) {
            if (replicas.containsKey(partition.topicPartition()) || !mayHaveRemoteSegments(partition, image)) {
                continue;
            }
            if (topic == null) {
                topicCreation.run();
                return;
            }
            TieredReplica replica = new TieredReplica(with, partition, metadataOf(partition.id()));
            replicas.put(partition.topicPartition(), replica);
            partition.attach(replica);
        }
    }

    /** The topics of coordinators, and the remote metadata itself, stay on the local disk whatever their configs say. */
    private static boolean mayHaveRemoteSegments(HostedPartition partition, MetadataImage image) {
        String topic = partition.id().topic();
        return !InternalTopics.contains(topic)
                && !topic.equals(InternalTopics.REMOTE_LOG_METADATA)
                && (partition.log().config().tiered()
                        || image.configsOf(ConfigResource.topic(topic))
                                .containsKey(TopicConfigs.REMOTE_LOG_DELETE_ON_DISABLE));
    }

    private MetadataPartition metadataOf(TopicIdPartition id) {
        return metadata.computeIfAbsent(
                Math.floorMod(id.topicId().leastSignificantBits() + id.partition(), metadataPartitions), number -> {
                    TopicPartition name = new TopicPartition(InternalTopics.REMOTE_LOG_METADATA, number);
                    MetadataPartition created = new MetadataPartition(
                            new TopicIdPartition(metadataTopicId, name), with.doors(), this::advance);
                    created.onImage(with.partitions().image(), listener);
                    created.read();
                    return created;
                });
    }

    /**
     * Moves records sooner than the configs demand, as far as that is possible now, and returns where they are.
     *
     * @param copyBelow the segment with the record before this offset is closed, and a leader starts to copy it; 0 for none
     * @param evictBelow local segments that begin below this offset are deleted if they are copied; 0 for none
     * @return empty if this broker has no replica, or the topic is not tiered
     */
    public Optional<TierSnapshot> move(TopicPartition name, long copyBelow, long evictBelow) {
        HostedPartition partition = with.partitions().partition(name);
        if (partition == null || !partition.log().config().tiered()) {
            return Optional.empty();
        }
        closeSegment(partition, copyBelow - 1);
        TieredReplica replica = replicas.get(name);
        if (replica == null) {
            long start = partition.logStartOffset();
            return Optional.of(new TierSnapshot(
                    false,
                    start,
                    start,
                    baseOffsets(partition),
                    0,
                    InternalTopics.REMOTE_LOG_METADATA + " does not exist yet"));
        }
        if (copyBelow > 0 || evictBelow > 0) {
            replica.advance(copyBelow, evictBelow);
        }
        return Optional.of(replica.snapshot());
    }

    /** Rolls a log whose active segment has an offset. */
    private void closeSegment(HostedPartition partition, long offset) {
        try {
            if (with.hosts(partition)
                    && Collections.max(baseOffsets(partition)) <= offset
                    && offset < partition.logEndOffset()) {
                partition.log().roll(with.nowMs());
            }
        } catch (IOException e) {
            partition.failed("start a segment", e);
        }
    }

    static List<Long> baseOffsets(HostedPartition partition) {
        return partition.log().localTier().segments().stream()
                .map(Segment::baseOffset)
                .toList();
    }

    /** Returns remote batches from the one with an offset on. Injected faults do not apply. */
    public CompletableFuture<ByteBuffer> inspect(TopicPartition name, long offset) {
        TieredReplica replica = replicas.get(name);
        return replica == null || !replica.isReady()
                ? CompletableFuture.failedFuture(new IOException("The remote metadata of " + name + " is not read yet"))
                : replica.reads().inspect(offset);
    }
}
