package io.tidemark.chaos.internal.engine.forks;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Lets one thread of all processes work in a folder at a time. The system frees the lock of a process that dies. */
public final class FolderLock {
    private FolderLock() {}

    /** What is done under the lock. It must not take the lock again. */
    public interface Work<T> {
        T run() throws IOException;
    }

    /** Creates the folder if necessary. The file of the lock stays, because another process may be waiting for it. */
    @SuppressWarnings(
            "LockOnNonEnclosingClassLiteral") // a JVM may ask for a file's lock only once, in all class loaders
    public static <T> T hold(Path folder, Work<T> work) throws IOException {
        Path file = Files.createDirectories(folder).resolve(".lock");
        synchronized (FileLock.class) {
            // The interrupt of a timeout would close the channel.
            boolean wasInterrupted = Thread.interrupted();
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock(channel);
                return work.run();
            } finally {
                if (wasInterrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    private static void lock(FileChannel channel) {
        try {
            channel.lock();
        } catch (IOException e) {
            // Some network file systems have no locks. A run in one JVM needs none, and must not lose its pages.
        }
    }
}
