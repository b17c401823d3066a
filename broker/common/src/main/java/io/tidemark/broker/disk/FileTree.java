package io.tidemark.broker.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes a folder with all its content. Links are deleted, not followed. Files that are deleted by others at the same
 * time are ignored.
 */
public final class FileTree extends SimpleFileVisitor<Path> {
    private final BooleanSupplier stopped;

    private FileTree(BooleanSupplier stopped) {
        this.stopped = stopped;
    }

    /** Deletes a folder if it exists. Waits briefly for {@linkplain BusyFiles files in use}. */
    public static void delete(Path folder) throws IOException {
        BusyFiles.retry(() -> delete(folder, () -> false));
    }

    /**
     * Deletes a folder like {@link #delete(Path)}, but can be stopped, and does not wait.
     *
     * @param stopped called before each file; returns true to stop
     * @return true if the folder is deleted, false if it was stopped before
     */
    static boolean delete(Path folder, BooleanSupplier stopped) throws IOException {
        FileTree tree = new FileTree(stopped);
        Files.walkFileTree(folder, tree);
        return !stopped.getAsBoolean() || Files.notExists(folder);
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        if (stopped.getAsBoolean()) {
            return FileVisitResult.TERMINATE;
        }
        try {
            Files.deleteIfExists(file);
        } catch (AccessDeniedException e) {
            // Windows deletes no read-only file, and a JVM makes its class archives read-only.
            if (!attributes.isRegularFile() || !file.toFile().setWritable(true)) {
                throw e;
            }
            Files.deleteIfExists(file);
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (failure instanceof NoSuchFileException) {
            return FileVisitResult.CONTINUE;
        }
        throw failure;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure) throws IOException {
        if (failure != null) {
            throw failure;
        }
        Files.deleteIfExists(directory);
        return FileVisitResult.CONTINUE;
    }
}
