package io.tidemark.broker.faults.disk;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A file of a {@link PowerLossDisk}, even if it was deleted or is kept in memory. Records which changes were not
 * forced. Writes take the lock of this object, so that the records match the content; a force does not, so that appends
 * can run at the same time. Truncations, and writes over existing bytes, wait for a running force.
 */
final class TrackedFile extends DiskNode.Content {
    private final Disk disk;

    /** Held while the file is forced. Acquired before the lock of this object. */
    private final Object forces = new Object();

    private UnforcedChanges unforced;

    /** The content, if the file is kept in memory and not on disk. */
    private byte @Nullable [] saved;

    /** The current path; only set during a power loss. */
    private @Nullable Path currentPath;

    TrackedFile(Disk disk, int size) {
        this.disk = disk;
        this.unforced = new UnforcedChanges(size);
    }

    /** Forces the file or its mapping. */
    @FunctionalInterface
    interface Force {
        void run() throws IOException;
    }

    void write(DiskFile open, ByteBuffer source, long position) throws IOException {
        if (append(open, source, position)) {
            return;
        }
        synchronized (forces) {
            writeOver(open, source, Math.toIntExact(position));
        }
    }

    private synchronized boolean append(DiskFile open, ByteBuffer source, long position) throws IOException {
        if (!unforced.isAppend(position)) {
            return false;
        }
        int end = Math.toIntExact(position + source.remaining());
        try {
            open.write(source, position);
            unforced.appended(end);
            return true;
        } catch (IOException e) {
            unforced.appended(Math.toIntExact(open.size()));
            throw e;
        }
    }

    private synchronized void writeOver(DiskFile open, ByteBuffer source, int position) throws IOException {
        unforced.beforeWrite(position, ReadableFile.of(open));
        byte[] data = new byte[source.remaining()];
        source.duplicate().get(data);
        try {
            open.write(source, position);
            unforced.written(position, data);
        } catch (IOException e) {
            unforced.written(position, Arrays.copyOf(data, data.length - source.remaining()));
            throw e;
        }
    }

    void truncate(DiskFile open, long size) throws IOException {
        synchronized (forces) {
            cut(open, size);
        }
    }

    private synchronized void cut(DiskFile open, long size) throws IOException {
        if (size >= unforced.size()) {
            open.truncate(size);
            return;
        }
        unforced.beforeCut(Math.toIntExact(size), ReadableFile.of(open));
        open.truncate(size);
        unforced.resized(Math.toIntExact(size));
    }

    void force(DiskFile open, Force force) throws IOException {
        synchronized (forces) {
            int size = size();
            force.run();
            forced(open, size);
        }
    }

    private synchronized void forced(DiskFile open, int size) throws IOException {
        unforced.forced(size, ReadableFile.of(open));
    }

    void beforeMap(DiskFile open) throws IOException {
        synchronized (forces) {
            mapping(open);
        }
    }

    private synchronized void mapping(DiskFile open) throws IOException {
        unforced.beforeMap(ReadableFile.of(open));
    }

    synchronized void mapped(long size) {
        unforced.mapped(Math.toIntExact(size));
    }

    /** Records that the file is no longer mapped and was truncated to this size. */
    synchronized void unmapped(DiskFile open, long size) throws IOException {
        unforced.unmapped(ReadableFile.of(open));
        if (size != unforced.size()) {
            unforced.resized(Math.toIntExact(size));
        }
    }

    /** Records that the file was extended with zeros. */
    synchronized void extended(long size) {
        if (size > unforced.size()) {
            unforced.resized(Math.toIntExact(size));
        }
    }

    /** Keeps the content in memory, because the file is removed from the disk but a power loss can bring it back. */
    synchronized void save(byte[] bytes) {
        saved = bytes;
    }

    synchronized int size() {
        return unforced.size();
    }

    synchronized boolean isSaved() {
        return saved != null;
    }

    /** Sets the current path, before a power loss. */
    synchronized void setCurrentPath(@Nullable Path path) {
        currentPath = path;
    }

    synchronized @Nullable Path currentPath() {
        return currentPath;
    }

    /** Moves or writes the file to its new path. */
    synchronized void putAt(Path path) throws IOException {
        byte[] bytes = saved;
        if (bytes != null) {
            try (DiskFile open = disk.open(path)) {
                open.truncate(0);
                open.write(ByteBuffer.wrap(bytes), 0);
            }
            saved = null;
        } else if (currentPath != null && !path.equals(currentPath)) {
            disk.rename(currentPath, path);
        }
        currentPath = path;
    }

    @Override
    synchronized void losePower(RandomGenerator random, int blockBytes) {
        if (unforced.isEmpty()) {
            return;
        }
        try {
            byte[] bytes = saved;
            if (bytes != null) {
                UnforcedChanges.Remains remains = unforced.losePower(random, blockBytes, ReadableFile.of(bytes));
                byte[] left = Arrays.copyOf(bytes, remains.from() + remains.tail().length);
                System.arraycopy(remains.tail(), 0, left, remains.from(), remains.tail().length);
                saved = left;
                unforced = new UnforcedChanges(left.length);
            } else if (currentPath != null) {
                losePowerOnDisk(currentPath, random, blockBytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Could not apply a power loss to " + currentPath, e);
        }
    }

    private void losePowerOnDisk(Path path, RandomGenerator random, int blockBytes) throws IOException {
        try (DiskFile open = disk.open(path)) {
            UnforcedChanges.Remains remains = unforced.losePower(random, blockBytes, ReadableFile.of(open));
            int end = remains.from() + remains.tail().length;
            open.truncate(remains.from());
            writeSparsely(open, remains);
            unforced = new UnforcedChanges(end);
        }
    }

    /** Writes the bytes, but leaves zeros at the end sparse: index files are full of them. */
    private void writeSparsely(DiskFile open, UnforcedChanges.Remains remains) throws IOException {
        byte[] tail = remains.tail();
        int length = ReadableFile.of(tail).endOfData(0, tail.length);
        if (length > 0) {
            open.write(ByteBuffer.wrap(tail, 0, length), remains.from());
        }
        if (length < tail.length) {
            open.write(ByteBuffer.wrap(tail, tail.length - 1, 1), remains.from() + tail.length - 1L);
        }
    }
}
