package io.tidemark.internal.observe.recording;

import io.tidemark.broker.controller.TopicNames;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.log.directory.MetaProperties;
import io.tidemark.broker.log.directory.PartitionMetadata;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.quorum.snapshot.BootstrapSnapshot;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.Uuid;
import io.tidemark.internal.content.files.ClusterFolder;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.internal.content.secrets.StoredSecrets;
import io.tidemark.settings.ClusterSpec;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Writes the folders from which a cluster starts with the state that a recording has at one instant. */
public final class RecordedInstant {
    private final Disk disk = FileSystemDisk.withoutForces();
    private final RecordingFile file;
    private final long timeMs;
    private final ClusterFolder target;
    private final RecordedMetadata metadata;
    private final SortedMap<String, Long> endOffsets = new TreeMap<>();
    private final SortedMap<String, String> missing = new TreeMap<>();
    private final SortedMap<String, SortedSet<String>> hiddenSettings = new TreeMap<>();

    /** @param timeMs by the cluster's clock, in milliseconds since 1970 */
    public RecordedInstant(RecordingFile file, long timeMs, ClusterFolder target) throws IOException {
        this.file = file;
        this.timeMs = timeMs;
        this.target = target;
        List<RecordBatch> log = file.batches(RecordingFile.METADATA);
        file.requirePartitions(RecordedMetadata.at(Long.MAX_VALUE, log).partitionNames());
        this.metadata = RecordedMetadata.at(timeMs, log);
    }

    public int brokerCount() {
        return metadata.brokerIds().size();
    }

    /** Returns the end offset of each partition that {@link #write} has written, by its name. */
    public SortedMap<String, Long> endOffsets() {
        return endOffsets;
    }

    /** Returns why partitions may lack records that they had at the instant, by their names. */
    public SortedMap<String, String> missing() {
        return missing;
    }

    /** Returns the names of the settings that the recording has hidden, by the names of their connectors. */
    public SortedMap<String, SortedSet<String>> hiddenSettings() {
        return hiddenSettings;
    }

    /** Writes the folders of the brokers and of one controller. */
    public void write(String clusterId) throws IOException {
        if (brokerCount() == 0) {
            throw new IOException("no broker had started at that time; choose a later one");
        }
        target.setTimeMs(timeMs);
        for (int id : metadata.brokerIds()) {
            format(ClusterFolder.BROKER, id, clusterId);
        }
        Path log = format(ClusterFolder.CONTROLLER, ClusterSpec.CONTROLLER_ID, clusterId)
                .resolve(InternalTopics.CLUSTER_METADATA + "-0");
        new BootstrapSnapshot(disk, Files.createDirectory(log)).write(metadata.bootstrapRecords(), timeMs);
        for (TopicImage topic : metadata.image().topics().byName().values()) {
            if (TopicNames.problem(topic.name()) != null) {
                throw new IOException("it has a topic with the invalid name [" + topic.name() + "]");
            }
            for (int number : topic.partitions().keySet()) {
                writeReplicas(topic, number, Objects.requireNonNull(topic.partition(number)));
            }
        }
    }

    private Path format(String kind, int nodeId, String clusterId) throws IOException {
        Path folder = Files.createDirectory(target.root().resolve(kind + nodeId));
        new MetaProperties(clusterId, nodeId, Uuid.random(new SplittableRandom()))
                .write(disk, folder.resolve(ClusterFolder.META));
        return folder;
    }

    private void writeReplicas(TopicImage topic, int number, PartitionRegistration partition) throws IOException {
        String name = topic.name() + "-" + number;
        String entry = RecordingFile.nameOf(topic.id(), number);
        if (!file.has(entry + RecordingFile.LOG)) {
            missing.put(name, "its topic was deleted later");
            return;
        }
        long highWatermark = file.highWatermarks(entry + RecordingFile.WATERMARKS)
                .highest(metadata.createdMs().getOrDefault(topic.id(), 0L), timeMs)
                .orElseThrow(
                        () -> new IOException("it has only the newest changes of " + name + "; choose a later time"));
        List<RecordBatch> batches = new ArrayList<>();
        for (RecordBatch batch : file.batches(entry + RecordingFile.LOG)) {
            // After an unclean election, a later leader has written other records at these offsets.
            if (batch.nextOffset() <= highWatermark && batch.partitionLeaderEpoch() <= partition.leaderEpoch()) {
                batches.add(batch);
            }
        }
        // The config topic of Kafka Connect has one partition.
        if (topic.partitions().size() == 1) {
            hiddenSettings.putAll(StoredSecrets.hiddenSettings(batches));
        }
        long lost = highWatermark
                - batches.stream().mapToLong(RecordBatch::recordCount).sum();
        if (lost > 0) {
            missing.put(
                    name,
                    lost + " of its " + highWatermark
                            + " offsets were deleted, compacted or lost before the recording ended");
        }
        long baseOffset = batches.isEmpty() ? highWatermark : batches.getFirst().baseOffset();
        endOffsets.put(name, batches.isEmpty() ? baseOffset : batches.getLast().nextOffset());
        for (int brokerId : partition.replicas()) {
            Path folder = Files.createDirectory(
                    target.root().resolve(ClusterFolder.BROKER + brokerId).resolve(name));
            PartitionMetadata.write(disk, folder.resolve("partition.metadata"), topic.id());
            try (OutputStream out =
                    new BufferedOutputStream(Files.newOutputStream(ReplicaFiles.segment(folder, baseOffset)))) {
                batches.forEach(batch -> RecordingWriter.write(batch, out));
            }
        }
    }
}
