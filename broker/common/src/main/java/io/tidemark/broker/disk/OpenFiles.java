package io.tidemark.broker.disk;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The open files of one disk. Only recently used files keep a descriptor; the others are reopened when they are used.
 * So the number of partitions of a node is not bounded by the process's limit for open files.
 *
 * <p>If a file is renamed through this disk, it is reopened under its new path. NTFS neither renames a folder with
 * an open file nor replaces an open file, so these descriptors are closed first. A file in use always keeps its
 * descriptor: such a change waits for the read, write or transfer that is under way.
 *
 * <p>Safe from any thread: one lock guards everything, and is not held while bytes are read, written or forced.
 */
final class OpenFiles {
    private static final Set<OpenOption> READ_WRITE = Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
    private static final Set<OpenOption> READ = Set.of(StandardOpenOption.READ);

    private final int maxDescriptors;
    /** The files that can be reopened, by path, so that the files of a folder are adjacent. */
    private final NavigableMap<String, List<Handle>> byPath = new TreeMap<>();
    /**
     * The files with a descriptor that can be closed, ordered by when they got it or were last skipped by {@link
     * #closeUnused}.
     */
    private final Deque<Handle> withDescriptor = new ArrayDeque<>();

    /** Whether a rename or deletion waits for a file in use. No other use begins meanwhile, so that the wait ends. */
    private boolean isDraining;

    /** @param maxDescriptors how many files that are not in use may keep their descriptor */
    OpenFiles(int maxDescriptors) {
        this.maxDescriptors = maxDescriptors;
    }

    /** One open file. All fields are guarded by the lock of {@link OpenFiles}. */
    static final class Handle {
        private final Set<OpenOption> options;
        private Path location;
        private @Nullable FileChannel channel;
        private int users;
        private boolean wasUsed;
        private boolean isClosed;
        private boolean isRemoved;

        private Handle(Path location, Set<OpenOption> options, FileChannel channel) {
            this.location = location;
            this.options = options;
            this.channel = channel;
        }
    }

    /**
     * Opens a channel that is not managed here. If the process has no descriptor left, closes unused ones and tries
     * again.
     */
    FileChannel channel(Path file, Set<? extends OpenOption> options) throws IOException {
        try {
            return FileChannel.open(file, options);
        } catch (FileSystemException e) {
            // Subclasses have other reasons, such as a missing file.
            if (e.getClass() == FileSystemException.class && closeUnused(0) > 0) {
                return FileChannel.open(file, options);
            }
            throw e;
        }
    }

    synchronized Handle open(Path file, boolean readOnly, Set<OpenOption> firstOptions) throws IOException {
        awaitDrained();
        Handle handle = new Handle(file, readOnly ? READ : READ_WRITE, channel(file, firstOptions));
        byPath.computeIfAbsent(file.toString(), path -> new ArrayList<>(1)).add(handle);
        withDescriptor.add(handle);
        closeUnused(maxDescriptors);
        return handle;
    }

    /**
     * Returns the file's channel, which stays open until {@link #release}.
     *
     * @throws NoSuchFileException if the file was deleted or replaced
     */
    synchronized FileChannel acquire(Handle handle) throws IOException {
        awaitDrained();
        FileChannel channel = handle.channel;
        if (handle.isClosed) {
            throw new ClosedChannelException();
        }
        if (handle.isRemoved) {
            throw new NoSuchFileException(handle.location.toString());
        }
        if (channel == null) {
            channel = reopen(handle);
            handle.users++;
            closeUnused(maxDescriptors);
        } else {
            handle.users++;
        }
        handle.wasUsed = true;
        return channel;
    }

    synchronized void release(Handle handle) {
        handle.users--;
        if (isDraining) {
            notifyAll();
        }
    }

    /** Returns whether the file was deleted or replaced through this disk. */
    synchronized boolean isRemoved(Handle handle) {
        return handle.isRemoved;
    }

    synchronized void close(Handle handle) throws IOException {
        handle.isClosed = true;
        forget(handle);
        closeDescriptor(handle);
    }

    private void closeDescriptor(Handle handle) throws IOException {
        FileChannel channel = handle.channel;
        handle.channel = null;
        if (channel != null) {
            withDescriptor.remove(handle);
            channel.close();
        }
    }

    /** Renames a file or a folder, and updates the paths of the open files in it. */
    synchronized void rename(Path from, Path to) throws IOException {
        awaitDrained();
        Map<String, List<Handle>> inside =
                byPath.subMap(from + File.separator, from + Character.toString(File.separatorChar + 1));
        List<Handle> inTheWay = handlesOf(to);
        inside.values().forEach(inTheWay::addAll);
        drain(inTheWay);
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        if (!from.equals(to)) {
            onRemoved(to);
        }
        List<Handle> moved = new ArrayList<>();
        List<Handle> file = byPath.remove(from.toString());
        if (file != null) {
            moved.addAll(file);
        }

        inside.values().forEach(moved::addAll);
        inside.clear();
        for (Handle handle : moved) {
            handle.location = handle.location.equals(from) ? to : to.resolve(from.relativize(handle.location));
            byPath.computeIfAbsent(handle.location.toString(), path -> new ArrayList<>(1))
                    .add(handle);
        }
    }

    /** Deletes a file or an empty folder, if it exists. */
    synchronized void delete(Path path) throws IOException {
        awaitDrained();
        drain(handlesOf(path));
        if (!path.toFile().delete() && path.toFile().exists()) {
            // Throws an exception with the reason.
            Files.deleteIfExists(path);
        }
        onRemoved(path);
    }

    private List<Handle> handlesOf(Path file) {
        return new ArrayList<>(byPath.getOrDefault(file.toString(), List.of()));
    }

    private void onRemoved(Path file) {
        for (Handle handle : handlesOf(file)) {
            handle.isRemoved = true;
        }
        byPath.remove(file.toString());
    }

    /** Closes the descriptors of files as soon as they are not in use. */
    private void drain(List<Handle> handles) throws IOException {
        isDraining = true;
        try {
            for (Handle handle : handles) {
                while (handle.users > 0) {
                    wait();
                }
                closeDescriptor(handle);
            }
        } catch (InterruptedException e) {
            throw interrupted();
        } finally {
            isDraining = false;
            notifyAll();
        }
    }

    private void awaitDrained() throws IOException {
        try {
            while (isDraining) {
                wait();
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted while waiting for a file in use");
    }

    private FileChannel reopen(Handle handle) throws IOException {
        FileChannel channel = channel(handle.location, handle.options);
        handle.channel = channel;
        withDescriptor.add(handle);
        return channel;
    }

    private void forget(Handle handle) {
        String path = handle.location.toString();
        List<Handle> handles = byPath.get(path);
        if (handles != null && handles.remove(handle) && handles.isEmpty()) {
            byPath.remove(path);
        }
    }

    /**
     * Closes descriptors of files that are not in use, until at most {@code most} are left. Skips files that were used
     * since they were last visited (second-chance algorithm). Returns how many were closed.
     */
    private synchronized int closeUnused(int most) throws IOException {
        int closed = 0;
        for (int left = 2 * withDescriptor.size(); left > 0 && withDescriptor.size() > most; left--) {
            Handle handle = withDescriptor.remove();
            FileChannel channel = handle.channel;
            if (channel == null || handle.users > 0 || handle.wasUsed) {
                handle.wasUsed = false;
                withDescriptor.add(handle);
            } else {
                handle.channel = null;
                channel.close();
                closed++;
            }
        }
        return closed;
    }
}
