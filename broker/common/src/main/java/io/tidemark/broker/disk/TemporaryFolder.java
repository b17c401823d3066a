package io.tidemark.broker.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A folder that belongs to this process and is deleted with all its content when it is closed. If the process is killed
 * before that, a later process finds and deletes the folder with {@link #deleteAbandoned}.
 *
 * <p>As long as the process is alive, it holds a lock on a file beside the folder: {@code
 * tidemark-4711-1766000000000-123.lock} beside {@code tidemark-4711-1766000000000-123}. The operating system releases
 * the lock when the process ends for any reason. Unlike process ids, it also works between containers that share a
 * folder. The lock is taken before the folder is created, so a folder without a lock file is never in use by a process:
 * it was saved or kept on purpose, and is not deleted.
 *
 * <p>The name contains the process id and the start time of the process, because a process must not open its own lock
 * files a second time: POSIX releases a lock as soon as the process closes any descriptor of that file.
 *
 * <pre>{@code
 * try (TemporaryFolder folder = TemporaryFolder.create(Path.of("/tmp"))) {
 *     folder.deleteAbandoned(() -> false);
 *     Files.writeString(folder.path().resolve("data"), "content");
 * }
 * }</pre>
 *
 * <p>Safe from any thread. Keep a reference to this object while the folder is in use: when it is garbage-collected,
 * the lock may be released.
 */
public final class TemporaryFolder implements Closeable {
    static final String PREFIX = "tidemark-";
    static final String LOCK = ".lock";

    private static final int MOST_ATTEMPTS = 10;
    private static final String OF_THIS_PROCESS = ofThisProcess();

    /**
     * File systems that belong to one machine. On others, a lock may not be visible to another machine. So a folder
     * there gets no lock file, and no process deletes it as abandoned.
     */
    private static final Set<String> LOCAL_FILE_SYSTEMS = Set.of(
            "ext2",
            "ext3",
            "ext4",
            "xfs",
            "btrfs",
            "zfs",
            "f2fs",
            "bcachefs",
            "jfs",
            "tmpfs",
            "ramfs",
            "overlay",
            "apfs",
            "hfs",
            "ufs",
            "ntfs",
            "refs");

    private final Path path;
    private final @Nullable Path lockFile;
    private final @Nullable FileChannel lock;

    private TemporaryFolder(Path path, @Nullable Path lockFile, @Nullable FileChannel lock) {
        this.path = path;
        this.lockFile = lockFile;
        this.lock = lock;
    }

    /** Creates an empty folder with a new name in an existing one. */
    public static TemporaryFolder create(Path parent) throws IOException {
        for (int attempt = 0; attempt < MOST_ATTEMPTS && isLocal(parent); attempt++) {
            Path lockFile = Files.createTempFile(parent, OF_THIS_PROCESS, LOCK);
            FileChannel lock;
            try {
                lock = lock(lockFile);
            } catch (NoSuchFileException e) {
                continue;
            } catch (IOException e) {
                // This file system does not support locks.
                BusyFiles.retry(() -> Files.deleteIfExists(lockFile));
                break;
            }
            // Until the new file is locked, another process may treat it as abandoned and delete it.
            if (lock != null && Files.exists(lockFile)) {
                return create(lockFile, lock);
            }
            if (lock != null) {
                lock.close();
            }
        }
        return new TemporaryFolder(Files.createTempDirectory(parent, PREFIX), null, null);
    }

    private static TemporaryFolder create(Path lockFile, FileChannel lock) throws IOException {
        Path path = folderOf(lockFile);
        try {
            Files.createDirectory(path, forOwnerOnly(path));
            return new TemporaryFolder(path, lockFile, lock);
        } catch (IOException e) {
            BusyFiles.retry(() -> Files.deleteIfExists(lockFile));
            lock.close();
            throw e;
        }
    }

    private static FileAttribute<?>[] forOwnerOnly(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))
                }
                : new FileAttribute<?>[0];
    }

    public Path path() {
        return path;
    }

    /**
     * Deletes the folders beside this one that killed processes of the same user have left. If a folder cannot be
     * deleted now, the next process tries again.
     *
     * @param stopped called before each file; returns true to stop and leave the rest to the next process
     * @return the number of deleted folders
     */
    public int deleteAbandoned(BooleanSupplier stopped) {
        return lockFile == null ? 0 : new AbandonedFolders(lockFile, OF_THIS_PROCESS, stopped).delete();
    }

    /**
     * Deletes the folder. May be called more than once.
     *
     * @throws IOException if something in it cannot be deleted; a later process then tries again
     */
    @Override
    public void close() throws IOException {
        try {
            FileTree.delete(path);
            if (lockFile != null) {
                BusyFiles.retry(() -> Files.deleteIfExists(lockFile));
            }
        } finally {
            if (lock != null) {
                lock.close();
            }
        }
    }

    /**
     * Locks a file. Returns the open channel that holds the lock, or null if another process holds it.
     *
     * @throws NoSuchFileException if another process has deleted the file
     */
    static @Nullable FileChannel lock(Path lockFile) throws IOException {
        FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        boolean isLocked = false;
        try {
            isLocked = channel.tryLock() != null;
        } finally {
            if (!isLocked) {
                channel.close();
            }
        }
        return isLocked ? channel : null;
    }

    static Path folderOf(Path lockFile) {
        String name = String.valueOf(lockFile.getFileName());
        return lockFile.resolveSibling(name.substring(0, name.length() - LOCK.length()));
    }

    private static boolean isLocal(Path folder) {
        try {
            return LOCAL_FILE_SYSTEMS.contains(Files.getFileStore(folder).type().toLowerCase(Locale.ROOT));
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the prefix of the names of this process's folders. */
    private static String ofThisProcess() {
        ProcessHandle own = ProcessHandle.current();
        long startMs = own.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        return PREFIX + own.pid() + "-" + startMs + "-";
    }
}
