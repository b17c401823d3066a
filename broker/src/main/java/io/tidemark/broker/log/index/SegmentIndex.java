package io.tidemark.broker.log.index;

import io.tidemark.broker.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The common part of the offset index and the time index: a file that grows, shrinks and is renamed with its segment.
 */
public abstract sealed class SegmentIndex permits OffsetIndex, TimeIndex {
    final IndexFile file;
    final long baseOffset;
    private final int entryBytes;

    SegmentIndex(Disk disk, Path path, int entryBytes, long baseOffset, int maxBytes) {
        this.file = new IndexFile(disk, path, entryBytes, maxBytes);
        this.baseOffset = baseOffset;
        this.entryBytes = entryBytes;
    }

    public final Path path() {
        return file.path();
    }

    public final int entries() {
        return file.entries();
    }

    /** Returns the size of the entries; the file may be larger. */
    public final int sizeInBytes() {
        return file.entries() * entryBytes;
    }

    /** Extends the file to its greatest size, because its segment becomes active. */
    public final void extend() throws IOException {
        file.extend();
    }

    /** Removes all entries, before a rebuild. */
    public final void reset() throws IOException {
        file.reset();
    }

    /** Truncates the file to its entries, because its segment is no longer active or the log closes. */
    public final void trim() throws IOException {
        file.trim();
    }

    /** Closes the file as it is, as a killed process does. */
    public final void release() throws IOException {
        file.release();
    }

    public final void moved(Path newPath) {
        file.moved(newPath);
    }

    /** Collects the entries of an empty index on the heap, until {@link #trim} writes them. */
    public void buildInMemory() {
        file.buildInMemory();
    }
}
