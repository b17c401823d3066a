package io.tidemark.internal.content.files;

import java.nio.file.Path;
import java.util.SortedMap;

/**
 * A segment as the listing of its folder shows it.
 *
 * @param active true for the last segment
 * @param files the size in bytes of each file of the segment, by name
 */
public record StoredSegment(Path folder, long baseOffset, boolean active, SortedMap<String, Long> files) {
    /** Returns the size of the log file, without the indexes. */
    public long sizeInBytes() {
        return files.getOrDefault(String.valueOf(file().getFileName()), 0L);
    }

    /** Returns true if the log file still has the listed size. */
    public boolean isUnchanged() {
        return file().toFile().length() == sizeInBytes();
    }

    /** Selects the records that the segment has when they are read; none if it has been deleted. */
    public RecordScan records() {
        return RecordScan.of((fromOffset, take) ->
                SegmentFile.read(file(), fromOffset, batch -> batch.nextOffset() <= fromOffset || take.test(batch)));
    }

    private Path file() {
        return ReplicaFiles.segment(folder, baseOffset);
    }
}
