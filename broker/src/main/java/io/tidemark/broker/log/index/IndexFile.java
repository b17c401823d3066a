package io.tidemark.broker.log.index;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.disk.MappedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An index file with entries of a fixed size. While its segment is active, the file is sparse, has its greatest size,
 * and is filled with zeros after the last entry. When it is trimmed, it contains only its entries. The file is mapped
 * when its first entry is written, and may be missing until then, because most logs in tests never get an entry. The
 * mapping is not exposed, so that it cannot be accessed after it is unmapped.
 *
 * <p>Crash policy: the file is trusted only after a clean shutdown, or for a segment below the recovery point, which
 * was forced together with its indexes. Otherwise it is emptied and rebuilt from the log.
 */
final class IndexFile {
    private final Disk disk;
    private final int entryBytes;
    private final int maxEntries;
    private Path path;
    private int entries;
    /** Whether the file has its greatest size. */
    private boolean isExtended;

    /** Whether the entries are only on the heap so far. */
    private boolean isInMemory;

    private @Nullable MappedFile mapped;
    private @Nullable ByteBuffer buffer;

    IndexFile(Disk disk, Path path, int entryBytes, int maxBytes) {
        this.disk = disk;
        this.path = path;
        this.entryBytes = entryBytes;
        this.maxEntries = Math.max(1, maxBytes / entryBytes);
    }

    /**
     * Loads the number of entries from the file's size, after a clean shutdown. Returns false if the file is missing or
     * has an invalid size.
     */
    boolean load() throws IOException {
        entries = 0;
        isExtended = false;
        if (!disk.exists(path)) {
            return false;
        }
        long size = disk.size(path);
        if (size % entryBytes != 0 || size > Integer.MAX_VALUE) {
            return false;
        }
        entries = (int) (size / entryBytes);
        return true;
    }

    Path path() {
        return path;
    }

    int entries() {
        return entries;
    }

    int maxEntries() {
        return maxEntries;
    }

    int intAt(int entry, int field) {
        return mapping().getInt(entry * entryBytes + field);
    }

    long longAt(int entry, int field) {
        return mapping().getLong(entry * entryBytes + field);
    }

    private ByteBuffer mapping() {
        ByteBuffer open = buffer;
        if (open == null) {
            throw new IllegalStateException("Index " + path + " must be mapped before it is read");
        }
        return open;
    }

    /** Maps the file at its current length. Call this before reading entries. */
    void map() throws IOException {
        if (buffer == null && entries > 0) {
            map(isExtended ? Math.max(maxEntries, entries) : entries);
        }
    }

    /** Extends the file to its greatest size, for an active segment. */
    void extend() throws IOException {
        if (!isExtended) {
            disk.extend(path, (long) Math.max(maxEntries, entries) * entryBytes);
            isExtended = true;
        }
    }

    private void map(int capacity) throws IOException {
        MappedFile file = disk.map(path, (long) capacity * entryBytes);
        mapped = file;
        buffer = file.buffer();
    }

    /** Collects the entries of an empty index on the heap instead of in a mapping, until {@link #trim} writes them. */
    void buildInMemory() {
        isInMemory = true;
        buffer = ByteBuffer.allocate(entryBytes);
    }

    /** Adds an entry and returns the buffer at its position, for the caller to fill. */
    ByteBuffer add() throws IOException {
        ByteBuffer open = buffer;
        if (open == null || open.capacity() < (entries + 1) * entryBytes) {
            grow();
            open = mapping();
        }
        open.position(entries * entryBytes);
        entries++;
        return open;
    }

    private void grow() throws IOException {
        if (isInMemory) {
            buffer = ByteBuffer.allocate(2 * entries * entryBytes).put(mapping().clear());
        } else {
            release();
            map(Math.max(maxEntries, entries + 1));
            isExtended = true;
        }
    }

    /** Removes all entries after the first {@code count}. */
    void truncateTo(int count) {
        entries = Math.min(entries, count);
    }

    /** Removes all entries and deletes the file. */
    void reset() throws IOException {
        release();
        entries = 0;
        isExtended = false;
        disk.delete(path);
    }

    /** Truncates the file to its entries and unmaps it. A later access maps it again. */
    void trim() throws IOException {
        if (isInMemory) {
            try (DiskFile open = disk.open(path)) {
                open.write(mapping().slice(0, entries * entryBytes), 0);
            }
            isInMemory = false;
            buffer = null;
            return;
        }
        MappedFile file = mapped;
        if (file == null) {
            try (DiskFile open = disk.open(path)) {
                if (open.size() > (long) entries * entryBytes) {
                    open.truncate((long) entries * entryBytes);
                }
            }
            isExtended = false;
            return;
        }
        isExtended = false;
        mapped = null;
        buffer = null;
        file.closeAt((long) entries * entryBytes);
    }

    /** Unmaps the file and leaves it as it is. A later access maps it again. */
    void release() throws IOException {
        MappedFile file = mapped;
        if (file != null) {
            mapped = null;
            buffer = null;
            file.close();
        }
    }

    /** Adopts the new path after the file was released and renamed. */
    void moved(Path newPath) {
        path = newPath;
    }
}
