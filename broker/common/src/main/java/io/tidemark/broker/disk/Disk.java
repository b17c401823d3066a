package io.tidemark.broker.disk;

import io.tidemark.broker.types.FolderNames;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The disk door of one node: all file access goes through it. Paths are absolute. Errors are {@link IOException}s whose
 * message names the operation and the path.
 *
 * <p>Callers keep the rules of NTFS on every system:
 *
 * <ul>
 *   <li>A mapped file must not be renamed, replaced, deleted or shortened, and no folder above it may be renamed. Unmap it
 *       first.
 *   <li>An open file may be renamed, and so may a folder above it. The file stays usable: a disk closes its descriptor
 *       meanwhile if necessary.
 *   <li>A deleted or replaced file is gone also for those who have it open. Their reads and writes fail, and a force has
 *       no effect. To keep a file for its readers, give it an unused name and delete it later.
 *   <li>Another program may hold a file for a moment. A rename, deletion or truncation then waits, see {@link BusyFiles}.
 * </ul>
 */
public interface Disk {
    /** Opens a file for reading and writing, and creates it if it does not exist. */
    DiskFile open(Path file) throws IOException;

    /** Opens a file for reading. */
    DiskFile openReadOnly(Path file) throws IOException;

    /**
     * Maps a file for reading and writing at a length of {@code sizeBytes}. Creates the file if it does not exist; if
     * it grows, it is sparse.
     */
    MappedFile map(Path file, long sizeBytes) throws IOException;

    /**
     * Extends a file to a length if it is shorter; the new part is sparse and reads as zeros. Creates the file if it
     * does not exist. A disk without sparse files does nothing, and the file grows with later writes.
     */
    default void extend(Path file, long sizeBytes) throws IOException {}

    boolean exists(Path path) throws IOException;

    /** Returns the length in bytes. */
    long size(Path file) throws IOException;

    /** Reads a whole small file. */
    byte[] readAll(Path file) throws IOException;

    /**
     * Replaces the content of a small file atomically and durably: after any crash the file has either the old or the
     * new content.
     */
    void replace(Path file, byte[] content) throws IOException;

    /**
     * Replaces the content of a small file like {@link #replace}, but does not force it. After a process crash the file
     * has either the old or the new content. After a power loss it may also be torn.
     */
    void rewrite(Path file, byte[] content) throws IOException;

    boolean isDirectory(Path path) throws IOException;

    /**
     * Locks a file exclusively, across nodes and processes, and creates it if it does not exist. Closing the result
     * releases the lock; so does the end of the process.
     *
     * @return null if another holder has the lock
     */
    @Nullable
    Closeable lock(Path file) throws IOException;

    /** Returns the entries of a folder, ordered by name; empty if the folder does not exist. */
    List<Path> list(Path directory) throws IOException;

    void createDirectories(Path directory) throws IOException;

    /** Renames a file or a folder atomically. An existing file at the target is replaced. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file or an empty folder; does nothing if it does not exist. */
    void delete(Path path) throws IOException;

    /** Forces a folder, which makes the creation, renaming and deletion of its entries durable. */
    void forceDirectory(Path directory) throws IOException;

    /**
     * Returns the limits on the names in a folder.
     *
     * @param sample an existing file in that folder whose name is in lower case
     */
    default FolderNames folderNames(Path sample) {
        return FolderNames.UNLIMITED;
    }

    /** Returns the total and the free space of the volume on which a folder is. */
    default DiskSpace space(Path directory) throws IOException {
        return DiskSpace.UNKNOWN;
    }

    /** Returns false if {@link #beforeWrite} has no wait for any file. */
    default boolean hasSlowWrites() {
        return false;
    }

    /** Announces an append to a file, and returns what it has to wait for. A disk that is slow on purpose never blocks the loop. */
    default DiskWait beforeWrite(Path file) {
        return DiskWait.NONE;
    }

    /** Announces that a coordinator loads a part of a file, and returns what that has to wait for. */
    default DiskWait beforeLoad(Path file, long position, long bytes) {
        return DiskWait.NONE;
    }

    /** Announces that a part of a file is to be sent, and returns what that has to wait for. */
    default DiskWait beforeRead(Path file, long position, long bytes) {
        return DiskWait.NONE;
    }

    /**
     * Returns the control of the operating system's page cache for this disk's files.
     *
     * @throws UnsupportedOperationException if this disk or platform does not support it; the message says what to do
     */
    default PageCache pageCache() {
        throw new UnsupportedOperationException("Page cache control is not available: a "
                + getClass().getSimpleName() + " has no page cache; use the file system's disk");
    }
}
