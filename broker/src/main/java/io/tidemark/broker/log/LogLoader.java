package io.tidemark.broker.log;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.directory.PartitionMetadata;
import io.tidemark.broker.log.directory.PreviousShutdown;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Opens the files of an existing log. After a clean shutdown the indexes are trusted and only the last batches are
 * read. Otherwise every segment that reaches above the recovery point is recovered. Before that, {@link SwapRecovery}
 * completes unfinished deletions and compactions.
 */
final class LogLoader {
    private static final NodeLog LOG = NodeLog.of(LogLoader.class);

    private final LogEnvironment environment;
    private final TopicPartition partition;
    private final Disk disk;
    private final Path directory;
    private final LogConfig config;
    private final long nowMs;
    private final NavigableMap<Long, LogSegment> segments = new TreeMap<>();
    private final ProducerSnapshots snapshots;
    private final LeaderEpochs epochs;
    private final boolean epochsLost;

    /** Everything on disk below this offset is durable. */
    private long recoveryPoint;

    LogLoader(LogEnvironment environment, TopicPartition partition, Path directory, LogConfig config, long nowMs)
            throws IOException {
        this.environment = environment;
        this.partition = partition;
        this.disk = environment.disk();
        this.directory = directory;
        this.config = config;
        this.nowMs = nowMs;
        this.snapshots = new ProducerSnapshots(disk, directory);
        this.epochs = LeaderEpochs.load(disk, directory.resolve(LogFiles.LEADER_EPOCHS));
        this.epochsLost = epochs.isEmpty();
        epochs.writeDurably(config.tiered() || config.compact());
    }

    /** Opens the log, and recovers it if necessary. If this fails, all files are closed. */
    LoadedLog load(PreviousShutdown lastStop) throws IOException {
        try {
            SwapRecovery.finish(disk, directory);
            openSegments();
            // In stored data, a log without records may have kept a torn file since an earlier power loss.
            epochs.checkDamage(
                    lastStop.clean() && segments.values().stream().anyMatch(segment -> segment.sizeInBytes() > 0));
            List<LogSegment> madeAnew = recoverSegments(lastStop);
            cutEmptyEnd(lastStop);
            for (LogSegment recovered : madeAnew) {
                if (recovered.baseOffset() < segments.lastKey()) {
                    recovered.seal();
                }
            }
            startAnewIfBelow(lastStop.logStartOffset());
            restoreEpochs(lastStop.logStartOffset());
            if (lastStop.recoveryPoint() > logEndOffset()) {
                // Records appended from here on are not forced, so the next start must not trust them.
                environment.recoveryPoints().lower(partition, logEndOffset());
            }
            segments.lastEntry().getValue().extendForAppends(config);
            return new LoadedLog(
                    PartitionMetadata.read(disk, directory.resolve(LogFiles.PARTITION_METADATA)),
                    LogSegments.of(environment, segments),
                    epochs,
                    snapshots,
                    Math.max(lastStop.logStartOffset(), firstKnownOffset()),
                    logEndOffset(),
                    Math.min(recoveryPoint, logEndOffset()),
                    !lastStop.clean() || !madeAnew.isEmpty());
        } catch (IOException | RuntimeException e) {
            for (LogSegment segment : segments.values()) {
                segment.release();
            }
            throw e;
        }
    }

    /** Empties a log that ends below its log start offset, and restarts it at the log start offset. */
    private void startAnewIfBelow(long logStartOffset) throws IOException {
        if (!segments.isEmpty() && logEndOffset() < logStartOffset) {
            LOG.warn(
                    "Log in {} ends at offset {}, below its log start offset {}: restarting it empty there",
                    directory,
                    logEndOffset(),
                    logStartOffset);
            deleteSegmentsAbove(-1);
            epochs.clear();
        }
        if (segments.isEmpty()) {
            segments.put(logStartOffset, LogSegment.create(disk, directory, logStartOffset, config, nowMs));
        }
    }

    private void openSegments() throws IOException {
        List<Path> indexes = new ArrayList<>();
        for (Path file : disk.list(directory)) {
            long offset = LogFiles.offsetOf(file);
            if (offset >= 0 && LogFiles.isA(file, LogFiles.LOG)) {
                segments.put(offset, LogSegment.open(disk, directory, offset, config, nowMs));
            } else if (offset >= 0 && LogFiles.isA(file, LogFiles.PRODUCER_SNAPSHOT)) {
                snapshots.found(offset);
            } else if (offset >= 0) {
                indexes.add(file);
            }
        }
        for (Path index : indexes) {
            if (!segments.containsKey(LogFiles.offsetOf(index))) {
                disk.delete(index);
            }
        }
    }

    /** Returns the segments whose indexes were rebuilt. */
    private List<LogSegment> recoverSegments(PreviousShutdown lastStop) throws IOException {
        List<LogSegment> recovered = new ArrayList<>();
        boolean clean = lastStop.clean();
        recoveryPoint = clean ? Long.MAX_VALUE : lastStop.recoveryPoint();
        LogSegment previous = null;
        for (LogSegment segment : new ArrayList<>(segments.values())) {
            boolean durable = segment.baseOffset() <= lastStop.recoveryPoint();
            if (!clean && !durable && previous != null && !follows(segment, previous, lastStop)) {
                LOG.info(
                        "Truncating the log in {} at offset {}: the next segment starts at {}",
                        directory,
                        previous.nextOffset(),
                        segment.baseOffset());
                deleteSegmentsAbove(previous.baseOffset());
                break;
            }
            previous = segment;
            Long next = segments.higherKey(segment.baseOffset());
            boolean trusted = clean || (next != null && next < lastStop.recoveryPoint());
            if (trusted && segment.load()) {
                continue;
            }
            recovered.add(segment);
            if (trusted) {
                // The segment's indexes are no longer durable, so the next start must not trust them.
                recoveryPoint = Math.min(recoveryPoint, segment.baseOffset());
                environment.recoveryPoints().lower(partition, segment.baseOffset());
            }
            if (SegmentRecovery.recover(segment, epochs)) {
                deleteSegmentsAbove(segment.baseOffset());
                break;
            }
        }
        return recovered;
    }

    /**
     * Returns whether a segment may follow another one. A gap between them is valid only if the log was compacted, or
     * if its topic is compacted and the previous segment is not empty: followers copy the gaps of their leader, but
     * only the log's own compaction empties a segment.
     */
    private boolean follows(LogSegment segment, LogSegment previous, PreviousShutdown lastStop) {
        boolean wasCompacted = lastStop.cleanedTo() != LogCompaction.NEVER_CLEANED;
        boolean mayBeHole = wasCompacted || (config.compact() && previous.sizeInBytes() > 0);
        return segment.baseOffset() == previous.nextOffset()
                || (mayBeHole && segment.baseOffset() > previous.nextOffset());
    }

    /**
     * Removes empty segments at the log's end that do not continue the segment before. Compaction leaves no gap at the
     * end, so the batches between them were lost.
     */
    private void cutEmptyEnd(PreviousShutdown lastStop) throws IOException {
        while (!lastStop.clean() && segments.size() > 1) {
            LogSegment last = segments.lastEntry().getValue();
            LogSegment previous = segments.lowerEntry(last.baseOffset()).getValue();
            if (last.sizeInBytes() > 0
                    || last.baseOffset() <= Math.max(lastStop.recoveryPoint(), lastStop.cleanedTo())
                    || last.baseOffset() == previous.nextOffset()) {
                return;
            }
            deleteSegmentsAbove(previous.baseOffset());
        }
    }

    private void deleteSegmentsAbove(long baseOffset) throws IOException {
        for (LogSegment segment : new ArrayList<>(
                segments.tailMap(baseOffset, false).descendingMap().values())) {
            segments.remove(segment.baseOffset());
            segment.release();
            for (Path path : segment.paths()) {
                disk.delete(path);
            }
        }
    }

    private void restoreEpochs(long logStartOffset) throws IOException {
        if (epochsLost) {
            // Recovery has restored only the epochs of the segments that it has read, which may not be all.
            epochs.clear();
            for (LogSegment segment : segments.values()) {
                SegmentRecovery.noteEpochs(segment, epochs);
            }
        }
        if (epochs.knownFrom() > Math.max(logStartOffset, segments.firstKey())) {
            SegmentRecovery.noteEarlierEpochs(segments.values(), epochs);
        }
        epochs.truncateTo(logEndOffset());
        epochs.startAt(Math.max(logStartOffset, firstKnownOffset()));
        epochs.writeIfChanged();
    }

    private long logEndOffset() {
        return segments.lastEntry().getValue().nextOffset();
    }

    /** The leader epochs of a tiered log also cover its remote segments, so they show where it starts (KAFKA-15351). */
    private long firstKnownOffset() {
        return config.tiered() ? Math.min(epochs.knownFrom(), segments.firstKey()) : segments.firstKey();
    }
}
