package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.internal.content.files.StoredSegment;
import io.tidemark.internal.content.records.HeapBudget;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.state.PartitionState;
import io.tidemark.state.SegmentState;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives access to the segments of a partition on the disk of one broker. Each call reads the files again. The broker
 * need not run. Thread-safe.
 *
 * <pre>{@code
 * ReplicaSegments segments = cluster.partition("orders", 0).segments(1);
 * assertThat(segments).eventually().hasSegments(2).isCompacted();
 * }</pre>
 */
@ApiStatus.Stable
public final class ReplicaSegments {
    private final int brokerId;
    private final PartitionHandle partition;
    private final PartitionInspection inspection;
    private final Path folder;

    ReplicaSegments(int brokerId, PartitionHandle partition, PartitionInspection inspection) {
        this.brokerId = brokerId;
        this.partition = partition;
        this.inspection = inspection;
        this.folder = inspection.folderOn(brokerId);
    }

    /** Returns the id of the broker. */
    public int brokerId() {
        return brokerId;
    }

    /** Returns the partition. */
    public PartitionHandle partition() {
        return partition;
    }

    /**
     * Returns the current segments in order; empty if the broker has no replica. Segments that retention or compaction
     * deletes during the call are left out.
     *
     * @throws ClusterException if a file cannot be read; the message names it. Also if the records need more than half of the heap
     */
    public List<SegmentState> snapshot() {
        HeapBudget budget = inspection.budget();
        return stored(partition.settledState()).stream()
                .map(segment -> new SegmentState(
                        segment.baseOffset(),
                        segment.active(),
                        segment.files(),
                        segment.records().toList(budget)))
                .toList();
    }

    /** @param state null if the partition does not exist or no node answers */
    List<StoredSegment> stored(@Nullable PartitionState state) {
        SortedMap<Long, SortedMap<String, Long>> files = inspection.isOfEarlierTopic(folder, brokerId, state)
                ? new TreeMap<>()
                : ReplicaFiles.segmentFiles(folder);
        if (files.isEmpty() && state != null && state.logEndOffset(brokerId).equals(OptionalLong.of(0))) {
            // A replica of a large topic gets its files with its first record.
            files.put(0L, new TreeMap<>());
        }
        return files.entrySet().stream()
                .map(segment -> new StoredSegment(
                        folder, segment.getKey(), segment.getKey().equals(files.lastKey()), segment.getValue()))
                .toList();
    }

    /** Returns for example {@code segments of orders-0 on broker 1}. */
    @Override
    public String toString() {
        return "segments of " + partition + " on broker " + brokerId;
    }
}
