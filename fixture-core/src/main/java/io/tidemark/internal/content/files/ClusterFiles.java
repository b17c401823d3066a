package io.tidemark.internal.content.files;

import io.tidemark.broker.disk.FileTree;
import io.tidemark.broker.disk.TemporaryFolder;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a cluster, with one folder in it for each node. It is deleted on close unless the files are to be kept.
 * Folders that killed test processes left beside it are deleted in the background, by a thread that ends with the
 * cluster at the latest.
 */
public final class ClusterFiles implements AutoCloseable {
    private final Path root;
    /** Null if the folder is kept. */
    private final @Nullable TemporaryFolder temporary;

    private final AtomicBoolean closed = new AtomicBoolean();
    private final Thread cleaner;

    private ClusterFiles(Path root, @Nullable TemporaryFolder temporary) {
        this.root = root;
        this.temporary = temporary;
        this.cleaner = new Thread(this::deleteAbandoned, "tidemark-cleaner");
        cleaner.setDaemon(true);
    }

    /**
     * Creates a new folder in the given one, or in {@code java.io.tmpdir} if none is given.
     *
     * @param keep true if the folder is kept after the cluster is closed and the process has ended
     */
    public static ClusterFiles create(@Nullable Path parent, boolean keep) {
        Path directory = parent == null ? Path.of(System.getProperty("java.io.tmpdir")) : parent;
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
            }
            if (keep) {
                return new ClusterFiles(Files.createTempDirectory(directory, "tidemark-"), null);
            }
            TemporaryFolder temporary = TemporaryFolder.create(directory);
            ClusterFiles files = new ClusterFiles(temporary.path(), temporary);
            files.cleaner.start();
            return files;
        } catch (IOException e) {
            throw new ClusterException(
                    "Could not make a folder for the cluster under [" + directory + "]: " + e
                            + "; is it writable, and is there space?",
                    e);
        }
    }

    private void deleteAbandoned() {
        if (temporary != null) {
            temporary.deleteAbandoned(closed::get);
        }
    }

    public Path root() {
        return root;
    }

    public Path ofNode(String name) {
        return root.resolve(name);
    }

    @Override
    public void close() {
        closed.set(true);
        awaitCleaner();
        if (temporary != null) {
            try {
                temporary.close();
            } catch (IOException e) {
                throw notDeleted(root, e);
            }
        }
    }

    private void awaitCleaner() {
        try {
            cleaner.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Deletes the folder of one node, if it exists. */
    public static void delete(Path folder) {
        try {
            FileTree.delete(folder);
        } catch (IOException e) {
            throw notDeleted(folder, e);
        }
    }

    private static ClusterException notDeleted(Path folder, IOException e) {
        return new ClusterException(
                "Could not delete the cluster's folder " + folder + ": " + e
                        + "; does something outside the cluster hold a file in it?",
                e);
    }
}
