package io.tidemark.broker.log;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.producer.ProducerState;
import io.tidemark.broker.log.producer.ProducerStates;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The compaction of one log. Gives the cleaner the closed segments and replaces them with compacted ones, while the log
 * is still read and written. Truncating, closing or deleting the log ends the compaction; unfinished work is discarded.
 *
 * <p>A replacement takes the following steps. If the node stops in between, {@link SwapRecovery} completes or reverts
 * them at the next start.
 *
 * <pre>
 * write .cleaned, force it    the old segments are valid
 * .cleaned -> .swap           .log, .index, .timeindex, in this order; the old segments are valid until all are renamed
 * force the folder            from here on the new segment is valid
 * old -> .deleted
 * force the folder            otherwise an old segment could reappear beside the new one
 * .swap -> no suffix          .log first
 * force the folder
 * delete the old files        after file.delete.delay.ms
 * </pre>
 *
 * <p>Use it on the loop, except where a method says otherwise.
 */
public final class LogCleaning {
    private static final NodeLog LOG = NodeLog.of(LogCleaning.class);

    private final LogEnvironment environment;
    private final PartitionLog log;
    private final LogSegments segments;
    private final Path directory;
    private final LogConfig config;
    private final List<SegmentSource> all;
    private final Map<Long, LastBatch> lastBatches = new TreeMap<>();
    private final List<OldFiles> old = new ArrayList<>();
    private @Nullable SegmentReplacement open;
    private boolean isBusy;
    private boolean isEnded;

    private record LastBatch(long lastOffset, short producerEpoch) {}

    private record OldFiles(LogSegment segment, List<Path> paths) {}

    LogCleaning(LogEnvironment environment, PartitionLog log, LogSegments segments, ProducerStates producers) {
        this.environment = environment;
        this.log = log;
        this.segments = segments;
        this.directory = log.directory();
        this.config = log.config();
        this.all = sources(segments, log.logEndOffset());
        for (ProducerState state : producers.all()) {
            lastBatches.put(state.producerId(), new LastBatch(state.lastOffset(), state.epoch()));
        }
    }

    static List<SegmentSource> sources(LogSegments segments, long logEndOffset) {
        List<SegmentSource> sources = new ArrayList<>();
        for (LogSegment segment : segments.byBaseOffset().values()) {
            sources.add(new SegmentSource(segment, segments.endOf(segment, logEndOffset)));
        }
        return sources;
    }

    public LogConfig config() {
        return config;
    }

    /**
     * Returns the segments as they were when the compaction began. The last one is the active segment, which can only
     * be read.
     */
    public List<SegmentSource> segments() {
        return all;
    }

    /**
     * Returns whether a batch is the last one of its producer in the log. Such a batch must stay, at least as an empty
     * batch, because the producer's state is restored from it. May be called beside the loop.
     */
    public boolean isLastOfItsProducer(RecordBatch batch) {
        LastBatch last = batch.hasProducerId() ? lastBatches.get(batch.producerId()) : null;
        if (last == null) {
            return false;
        }
        return last.lastOffset() == ProducerState.NO_OFFSET
                ? batch.isControl() && batch.producerEpoch() == last.producerEpoch()
                : !batch.isControl() && batch.lastOffset() == last.lastOffset();
    }

    /** Returns true once the log was truncated, closed or deleted, or {@link #end} was called. */
    public boolean isEnded() {
        return isEnded;
    }

    /** Call this before work beside the loop begins. Until {@link #leave}, files that the work uses stay open. */
    public void enter() {
        isBusy = true;
    }

    /** Call this on the loop when the work beside the loop has ended. */
    public void leave() {
        isBusy = false;
        if (isEnded) {
            throwAway();
        }
    }

    /**
     * Creates an empty segment that is to replace a group of segments. May be called beside the loop, between {@link
     * #enter} and {@link #leave}.
     */
    public SegmentReplacement replace(List<SegmentSource> group) throws IOException {
        LogSegment last = group.getLast().segment();
        SegmentReplacement replacement = new SegmentReplacement(
                group,
                LogSegment.createCleaned(
                        environment.disk(), directory, group.getFirst().baseOffset(), config, last.createdMs()));
        open = replacement;
        return replacement;
    }

    /**
     * Renames the completed replacement to {@code .swap}, so that the next start finds it after a crash. Call {@link
     * #force} next.
     */
    public void prepareSwap() throws IOException {
        log.compaction().beforeSegmentsAreReplaced();
        replacement().segment().rename(LogFiles.SWAP);
    }

    /** Makes the renames of the previous step durable. Call it beside the loop; it blocks. */
    public boolean force() throws IOException {
        environment.disk().forceDirectory(directory);
        return true;
    }

    /**
     * Replaces the old segments with the new one. Call {@link #force} and then {@link #deleteOld} next. If this fails,
     * readers continue with the open files of the old segments, and the next start completes the swap; so no file of
     * the replacement may be deleted from here on.
     */
    public void swap() throws IOException {
        SegmentReplacement replacement = replacement();
        open = null;
        List<OldFiles> moved = new ArrayList<>();
        for (SegmentSource source : replacement.sources()) {
            LogSegment segment = source.segment();
            moved.add(new OldFiles(segment, LogSegments.moveAside(environment.disk(), segment)));
        }
        environment.disk().forceDirectory(directory);
        replacement.segment().rename("");
        segments.replace(replacement.sources(), replacement.segment());
        old.addAll(moved);
        log.onSegmentsReplaced(replacement.lacksRecords());
    }

    /** Schedules the deletion of the replaced segments after {@code file.delete.delay.ms}. */
    public void deleteOld() {
        for (OldFiles files : old) {
            environment.deletions().deleteLater(files.paths(), files.segment()::release, config.fileDeleteDelayMs());
        }
        old.clear();
    }

    private SegmentReplacement replacement() {
        SegmentReplacement replacement = open;
        if (replacement == null || isEnded) {
            throw new IllegalStateException("There is nothing to swap into the log of " + log.topicPartition());
        }
        return replacement;
    }

    /** Ends the compaction, whether it is complete or not. May be called more than once. */
    public void end() {
        if (isEnded) {
            return;
        }
        isEnded = true;
        log.compaction().onEnded();
        deleteOld();
        if (!isBusy) {
            throwAway();
        } else {
            // A .swap file must not outlive the segments it was made from. The rest is deleted in leave().
            removeSwapFiles();
        }
    }

    /**
     * Closes the files that only this compaction uses and leaves them on disk, as a killed process does. From any
     * thread.
     */
    void abandon() {
        isEnded = true;
        SegmentReplacement replacement = open;
        open = null;
        try {
            if (replacement != null) {
                replacement.segment().release();
            }
            for (OldFiles files : old) {
                files.segment().release();
            }
        } catch (IOException e) {
            warnOfLeftovers(e);
        }
    }

    private void throwAway() {
        SegmentReplacement replacement = open;
        open = null;
        if (replacement != null) {
            try {
                replacement.segment().release();
                delete(replacement.segment());
            } catch (IOException e) {
                warnOfLeftovers(e);
            }
        }
    }

    private void removeSwapFiles() {
        SegmentReplacement replacement = open;
        if (replacement != null && replacement.segment().hasSuffix(LogFiles.SWAP)) {
            try {
                delete(replacement.segment());
            } catch (IOException e) {
                warnOfLeftovers(e);
            }
        }
    }

    private void warnOfLeftovers(IOException cause) {
        LOG.warn(
                "Could not delete temporary compaction files of {}; the next start deletes them",
                log.topicPartition(),
                cause);
    }

    private void delete(LogSegment segment) throws IOException {
        Disk disk = environment.disk();
        for (Path path : segment.paths()) {
            disk.delete(path);
        }
        if (segment.hasSuffix(LogFiles.SWAP)) {
            // The source segments are about to change, so the .swap file must not come back after a power loss.
            disk.forceDirectory(directory);
        }
    }
}
