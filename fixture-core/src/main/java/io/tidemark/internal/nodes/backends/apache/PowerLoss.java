package io.tidemark.internal.nodes.backends.apache;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.disk.BusyFiles;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.log.directory.OffsetCheckpoint;
import io.tidemark.broker.log.directory.PartitionFolder;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.files.FlushPolicy;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Cuts the logs of a killed broker at random positions, as a power loss may do. Kafka does not force records to disk, but
 * relies on replication. It forces a segment when it rolls the next one, and notes in a checkpoint up to which offset it
 * has forced a log. Only records after that are lost, in the last segment. A log that {@code flush.messages} or {@code flush.ms} may have
 * flushed since then stays complete, because Kafka does not report how far. The metadata log is forced and stays complete.
 */
final class PowerLoss {
    private static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";

    private final RandomGenerator random;
    private final Function<String, FlushPolicy> policies;

    /**
     * @param seed determines the positions
     * @param policies returns the policy of a topic
     */
    PowerLoss(long seed, Function<String, FlushPolicy> policies) {
        this.policies = policies;
        this.random = new SplittableRandom(seed);
    }

    /** Cuts the log of each partition in a log directory. */
    void applyTo(Path logDirectory) throws IOException {
        Map<TopicPartition, Long> recoveryPoints =
                new OffsetCheckpoint(FileSystemDisk.withoutForces(), logDirectory.resolve(RECOVERY_POINTS)).read();
        for (Path folder : sorted(logDirectory)) {
            TopicPartition partition = PartitionFolder.partitionOf(folder);
            if (partition == null
                    || partition.topic().equals(InternalTopics.CLUSTER_METADATA)
                    || !Files.isDirectory(folder)) {
                continue;
            }
            Optional<Path> last = sorted(folder).stream()
                    .filter(file -> file.toString().endsWith(".log"))
                    .max(Comparator.naturalOrder());
            if (last.isPresent()) {
                cut(last.get(), recoveryPoints.getOrDefault(partition, 0L), policies.apply(partition.topic()));
            }
        }
    }

    private void cut(Path segment, long recoveryPoint, FlushPolicy policy) throws IOException {
        List<RecordBatch> batches = new ArrayList<>();
        RecordBatches.of(Unpooled.wrappedBuffer(Files.readAllBytes(segment))).forEach(batches::add);
        long endOffset = batches.isEmpty() ? 0 : batches.getLast().nextOffset();
        long flushedBelow = policy.flushedBelow(recoveryPoint, endOffset);
        long forced = batches.stream()
                .filter(batch -> batch.nextOffset() <= flushedBelow)
                .mapToLong(RecordBatch::sizeInBytes)
                .sum();
        try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            long size = random.nextLong(forced, channel.size() + 1);
            BusyFiles.retry(() -> channel.truncate(size));
        }
    }

    private static List<Path> sorted(Path folder) throws IOException {
        try (Stream<Path> inside = Files.list(folder)) {
            return inside.sorted().toList();
        }
    }
}
