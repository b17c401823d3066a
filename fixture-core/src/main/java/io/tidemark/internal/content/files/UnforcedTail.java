package io.tidemark.internal.content.files;

import io.tidemark.broker.disk.BusyFiles;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.log.directory.OffsetCheckpoint;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The records at the end of a replica's log that a power loss can take: those of the last segment, from the recovery point on.
 *
 * @param folder the folder of the replica
 * @param reportedPoint the recovery point that the broker has just reported; -1 if only its checkpoint is known
 */
public record UnforcedTail(Path folder, TopicPartition partition, FlushPolicy policy, long reportedPoint) {
    private static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";

    /** @throws IllegalArgumentException if a record from this offset on may have been forced to disk */
    public void requireLosable(long fromOffset) {
        long forcedEnd = Math.max(lastBaseOffset(), flushedBelow());
        if (fromOffset < forcedEnd) {
            throw new IllegalArgumentException("A power loss cannot cut " + partition + " at offset [" + fromOffset
                    + "], because a new segment, a clean shutdown or a flush "
                    + (reportedPoint < 0 ? "may have" : "has") + " forced the log to disk below offset "
                    + forcedEnd + ". Name that offset or a higher one");
        }
    }

    /** Removes the batch that contains an offset, and all later ones. The broker must be down. */
    public void cut(long fromOffset) {
        requireLosable(fromOffset);
        Path segment = ReplicaFiles.segment(folder, lastBaseOffset());
        AtomicLong keptBytes = new AtomicLong();
        boolean exists = SegmentFile.read(segment, BatchSource.START, batch -> {
            keptBytes.addAndGet(batch.nextOffset() <= fromOffset ? batch.sizeInBytes() : 0);
            return true;
        });
        if (exists) {
            try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                BusyFiles.retry(() -> channel.truncate(keptBytes.get()));
            } catch (IOException e) {
                throw new UncheckedIOException("Could not cut " + segment, e);
            }
        }
    }

    private long flushedBelow() {
        AtomicLong endOffset = new AtomicLong(lastBaseOffset());
        ReplicaFiles.forEachIntactBatch(folder, batch -> endOffset.set(batch.nextOffset()));
        // The report has the flushes of the timer. Records may have been appended since, and have caused another one.
        return reportedPoint < 0
                ? policy.flushedBelow(checkpoint(), endOffset.get())
                : new FlushPolicy(policy.messages(), false).flushedBelow(reportedPoint, endOffset.get());
    }

    private long lastBaseOffset() {
        Set<Long> baseOffsets = ReplicaFiles.segmentFiles(folder).keySet();
        return baseOffsets.stream().max(Long::compare).orElse(0L);
    }

    private long checkpoint() {
        Path file = folder.resolveSibling(RECOVERY_POINTS);
        try {
            return new OffsetCheckpoint(FileSystemDisk.withoutForces(), file)
                    .read()
                    .getOrDefault(partition, 0L);
        } catch (IOException e) {
            throw new UncheckedIOException("Could not read " + file, e);
        }
    }
}
