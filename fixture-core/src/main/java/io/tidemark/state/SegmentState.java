package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of a segment of a replica at one moment. Immutable.
 *
 * <pre>{@code
 * SegmentState first = cluster.partition("orders", 0).segments(1).snapshot().get(0);
 * System.out.println(first.baseOffset() + ": " + first.sizeInBytes() + " bytes");
 * }</pre>
 *
 * @param baseOffset the offset that the segment's files are named after
 * @param active true for the last segment, which new records are appended to
 * @param files the size in bytes of each file of the segment, by name: the log, its indexes and producer snapshots
 * @param records the records in the segment, without transaction markers
 */
@ApiStatus.Stable
public record SegmentState(
        long baseOffset, boolean active, SortedMap<String, Long> files, List<ReplicaRecord> records) {
    private static final String LOG_SUFFIX = ".log";

    public SegmentState {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        records = List.copyOf(records);
    }

    /** Returns the size of the log file in bytes, without the indexes. */
    public long sizeInBytes() {
        return files.entrySet().stream()
                .filter(file -> file.getKey().endsWith(LOG_SUFFIX))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Returns for example {@code segment 0: 123 bytes, 2 records, [00000000000000000000.index, ...]}. */
    @Override
    public String toString() {
        return "segment " + baseOffset + (active ? " (active)" : "") + ": " + sizeInBytes() + " bytes, "
                + records.size() + (records.size() == 1 ? " record, " : " records, ") + files.keySet();
    }
}
