package io.tidemark.internal.observe.recording;

import io.netty.buffer.ByteBufUtil;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.content.secrets.StoredSecrets;
import io.tidemark.internal.nodes.journal.ClusterJournal;
import io.tidemark.internal.nodes.node.ClusterNodes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes a {@link RecordingFile} of a cluster, which continues to run. Nodes may be down. */
public final class RecordingWriter {
    private final ClusterNodes nodes;
    private final ClusterJournal journal;
    private final Secrets secrets;

    /** The end of one copy of a log. The copy with the highest epoch, and then offset, has all committed records. */
    private record LogEnd(int leaderEpoch, long offset) {
        static LogEnd of(Path folder) {
            AtomicReference<LogEnd> end = new AtomicReference<>(new LogEnd(-1, 0));
            ReplicaFiles.forEachIntactBatch(
                    folder, batch -> end.set(new LogEnd(batch.partitionLeaderEpoch(), batch.nextOffset())));
            return Objects.requireNonNull(end.get());
        }
    }

    public RecordingWriter(ClusterNodes nodes, ClusterJournal journal, Secrets secrets) {
        this.nodes = nodes;
        this.journal = journal;
        this.secrets = secrets;
    }

    /**
     * Writes the file, unless the logs are too large.
     *
     * @param mostBytes the limit for one copy of each partition's log
     * @return false if nothing was written
     */
    public boolean write(RecordingFile.Header header, Path file, long mostBytes) throws IOException {
        Path metadata = newest(copies(InternalTopics.CLUSTER_METADATA + "-0")).orElseThrow();
        List<RecordBatch> batches = new ArrayList<>();
        ReplicaFiles.forEachIntactBatch(metadata, batches::add);
        Collection<TopicImage> topics = RecordedMetadata.at(Long.MAX_VALUE, batches)
                .image()
                .topics()
                .byName()
                .values();
        if (topics.stream().mapToLong(this::bytesOf).sum() > mostBytes) {
            return false;
        }
        Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            zip.putNextEntry(new ZipEntry(RecordingFile.PROPERTIES));
            header.writeTo(zip);
            List<ZipEntry> entries = new ArrayList<>();
            begin(RecordingFile.METADATA, zip, entries);
            batches.forEach(batch -> write(StoredSecrets.hideInMetadata(batch, secrets), zip));
            for (TopicImage topic : topics) {
                writeTopic(topic, zip, entries);
            }
            zip.putNextEntry(new ZipEntry(RecordingFile.CHECKSUMS));
            Checksums checksums = new Checksums();
            entries.forEach(checksums::add);
            zip.write(checksums.toBytes());
        }
        return true;
    }

    private static void begin(String name, ZipOutputStream zip, List<ZipEntry> entries) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        zip.putNextEntry(entry);
        entries.add(entry);
    }

    private void writeTopic(TopicImage topic, ZipOutputStream zip, List<ZipEntry> entries) throws IOException {
        for (Map.Entry<Integer, PartitionRegistration> entry :
                topic.partitions().entrySet()) {
            TopicPartition partition = new TopicPartition(topic.name(), entry.getKey());
            String name = RecordingFile.nameOf(topic.id(), partition.partition());
            // First, so that the log has all records below them.
            begin(name + RecordingFile.WATERMARKS, zip, entries);
            zip.write(journal.highWatermarks(partition).toBytes());
            begin(name + RecordingFile.LOG, zip, entries);
            int leader = entry.getValue().leader();
            Stream<Path> copies = nodes.brokerIds().contains(leader)
                    ? Stream.of(nodes.broker(leader).file(partition.toString()))
                    : copies(partition.toString());
            // A broker that is down may still have the folder of an earlier topic with this name.
            newest(copies.filter(folder ->
                            ReplicaFiles.topicId(folder).map(topic.id()::equals).orElse(true)))
                    .ifPresent(folder -> ReplicaFiles.forEachIntactBatch(
                            folder, batch -> write(StoredSecrets.hide(batch, secrets), zip)));
        }
    }

    static void write(RecordBatch batch, OutputStream out) {
        try {
            out.write(ByteBufUtil.getBytes(batch.bytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long bytesOf(TopicImage topic) {
        return topic.partitions().keySet().stream()
                .mapToLong(number -> copies(topic.name() + "-" + number)
                        .mapToLong(ReplicaFiles::sizeInBytes)
                        .max()
                        .orElse(0))
                .sum();
    }

    /** Reads the logs only if there is more than one. */
    private static Optional<Path> newest(Stream<Path> copies) {
        return copies.max(Comparator.comparing(
                LogEnd::of, Comparator.comparingInt(LogEnd::leaderEpoch).thenComparingLong(LogEnd::offset)));
    }

    private Stream<Path> copies(String partition) {
        return nodes.all().stream().map(node -> node.file(partition));
    }
}
