package io.tidemark.internal.nodes.journal;

import io.tidemark.broker.faults.event.NodeEvent.ReplicaChanged;
import io.tidemark.internal.nodes.journal.ProgressHistory.Fall;
import io.tidemark.internal.nodes.journal.ProgressHistory.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Records when the high watermark and the last stable offset of a partition rise, and whether committed records are lost or removed. The
 * history always covers the whole time: only the last step in each interval is kept, and the interval doubles whenever the memory is
 * full. Thread-safe.
 *
 * <p>A follower learns the high watermark one fetch late, so a new leader can begin with a lower one. Kafka hides that from clients
 * (KIP-207), and it is no fall. The high watermark falls if the log of a leader ends below that of an earlier leader.
 */
final class PartitionProgress {
    private static final int MIN_STEPS = 32;
    private static final int MAX_STEPS = 4_096;

    /** The number of steps for which all partitions of the cluster together may still take memory. */
    private final AtomicInteger budget;

    private long[] nanos = new long[0];
    private long[] highWatermarks = new long[0];
    private long[] lastStableOffsets = new long[0];
    private int size;
    private long intervalNanos = 1_000_000;
    private int leaderEpoch = -1;
    private long epochStartOffset;
    private @Nullable Fall lastFall;
    private OptionalLong lastRemovalNanos = OptionalLong.empty();

    PartitionProgress(AtomicInteger budget) {
        this.budget = budget;
    }

    /** Takes the report of a replica that acts as the leader. */
    synchronized void add(long nowNanos, ReplicaChanged report) {
        if (report.leaderEpoch() < leaderEpoch) {
            // A leader that is cut off may go on committing after an unclean election has replaced it.
            if (report.highWatermark() > epochStartOffset) {
                lastFall = new Fall(nowNanos, leaderEpoch, report.highWatermark(), epochStartOffset);
            }
            return;
        }
        if (report.leaderEpoch() > leaderEpoch) {
            leaderEpoch = report.leaderEpoch();
            epochStartOffset = report.logEndOffset();
        }
        if (report.logEndOffset() < last(highWatermarks)) {
            lastFall = new Fall(nowNanos, leaderEpoch, last(highWatermarks), report.logEndOffset());
            forgetOffsetsAbove(report.logEndOffset());
            onRemoval(nowNanos);
        }
        long highWatermark = Math.max(report.highWatermark(), last(highWatermarks));
        long lastStableOffset = Math.max(report.lastStableOffset(), last(lastStableOffsets));
        if (highWatermark > last(highWatermarks) || lastStableOffset > last(lastStableOffsets)) {
            makeRoom();
            keep(nowNanos, highWatermark, lastStableOffset);
        }
    }

    synchronized void onRemoval(long nowNanos) {
        lastRemovalNanos = OptionalLong.of(nowNanos);
    }

    synchronized OptionalLong lastRemovalNanos() {
        return lastRemovalNanos;
    }

    private long last(long[] offsets) {
        return size == 0 ? 0 : offsets[size - 1];
    }

    /** New records get the offsets of the lost ones. */
    private void forgetOffsetsAbove(long endOffset) {
        for (int i = 0; i < size; i++) {
            highWatermarks[i] = Math.min(highWatermarks[i], endOffset);
            lastStableOffsets[i] = Math.min(lastStableOffsets[i], endOffset);
        }
    }

    private void keep(long atNanos, long highWatermark, long lastStableOffset) {
        if (size == 0 || Math.floorDiv(atNanos, intervalNanos) != Math.floorDiv(nanos[size - 1], intervalNanos)) {
            size++;
        }
        nanos[size - 1] = atNanos;
        highWatermarks[size - 1] = highWatermark;
        lastStableOffsets[size - 1] = lastStableOffset;
    }

    private void makeRoom() {
        if (size < nanos.length) {
            return;
        }
        if (size < MIN_STEPS || (size < MAX_STEPS && budget.get() >= size)) {
            budget.addAndGet(-size);
            nanos = Arrays.copyOf(nanos, Math.max(4, 2 * size));
            highWatermarks = Arrays.copyOf(highWatermarks, nanos.length);
            lastStableOffsets = Arrays.copyOf(lastStableOffsets, nanos.length);
        }
        while (size > nanos.length * 3 / 4) {
            intervalNanos *= 2;
            int count = size;
            size = 0;
            for (int i = 0; i < count; i++) {
                keep(nanos[i], highWatermarks[i], lastStableOffsets[i]);
            }
        }
    }

    synchronized ProgressHistory history() {
        List<Step> steps = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            steps.add(new Step(nanos[i], highWatermarks[i], lastStableOffsets[i]));
        }
        return new ProgressHistory(steps, intervalNanos, Optional.ofNullable(lastFall));
    }
}
