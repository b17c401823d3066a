package io.tidemark.broker.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one new log, which postpones the creation of its folder and files. Most partitions of a large topic in a
 * test never get a record, and their files would take most of the time of the topic's creation and deletion.
 *
 * <p>The operations that create an empty log are queued; they force nothing. Any other operation executes the queue
 * first, and from then on all are forwarded. Crash policy: a crash drops the queue, as a power loss may drop any of
 * these operations. Safe from any thread.
 */
public final class LazyDisk implements Disk {
    private final Disk real;

    /** Guarded by this object. */
    private final Deque<Operation> queue = new ArrayDeque<>();

    private volatile boolean isUsed;

    /** @param real must not have the folder of the log yet */
    public LazyDisk(Disk real) {
        this.real = real;
    }

    /** @param path the file or folder that it changes */
    private record Operation(Path path, Step step) {}

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    /** Returns whether anything of the log may be on the real disk. */
    public boolean isUsed() {
        return isUsed;
    }

    private synchronized Disk real() throws IOException {
        isUsed = true;
        while (!queue.isEmpty()) {
            queue.element().step().run();
            queue.remove();
        }
        return real;
    }

    private synchronized void postpone(Path path, Step step) throws IOException {
        queue.add(new Operation(path, step));
        if (isUsed) {
            real();
        }
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        postpone(directory, () -> real.createDirectories(directory));
    }

    @Override
    public synchronized void rewrite(Path file, byte[] content) throws IOException {
        // Each election rewrites the leader epochs.
        queue.removeIf(earlier -> earlier.path().equals(file));
        postpone(file, () -> real.rewrite(file, content));
    }

    @Override
    public void extend(Path file, long sizeBytes) throws IOException {
        postpone(file, () -> real.extend(file, sizeBytes));
    }

    @Override
    public synchronized DiskFile open(Path file) throws IOException {
        if (isUsed || changesOf(file) > 0) {
            return real().open(file);
        }
        LazyFile lazy = new LazyFile(file);
        postpone(file, lazy::create);
        return lazy;
    }

    private synchronized int changesOf(Path file) {
        int count = 0;
        for (Operation operation : queue) {
            count += operation.path().equals(file) ? 1 : 0;
        }
        return count;
    }

    @Override
    public DiskFile openReadOnly(Path file) throws IOException {
        return real().openReadOnly(file);
    }

    @Override
    public MappedFile map(Path file, long sizeBytes) throws IOException {
        return real().map(file, sizeBytes);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return real().exists(path);
    }

    @Override
    public long size(Path file) throws IOException {
        return real().size(file);
    }

    @Override
    public byte[] readAll(Path file) throws IOException {
        return real().readAll(file);
    }

    @Override
    public void replace(Path file, byte[] content) throws IOException {
        real().replace(file, content);
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        return real().isDirectory(path);
    }

    @Override
    public @Nullable Closeable lock(Path file) throws IOException {
        return real().lock(file);
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return real().list(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        real().rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        real().delete(path);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        real().forceDirectory(directory);
    }

    /** A new file that is opened when the queue is executed. */
    private final class LazyFile implements DiskFile {
        private final Path path;
        private volatile @Nullable DiskFile opened;
        private boolean isClosed;

        LazyFile(Path path) {
            this.path = path;
        }

        void create() throws IOException {
            DiskFile file = real.open(path);
            opened = file;
            if (isClosed) {
                file.close();
            }
        }

        private DiskFile file() throws IOException {
            if (opened == null) {
                real();
            }
            DiskFile file = opened;
            if (file == null) {
                throw new ClosedChannelException();
            }
            return file;
        }

        @Override
        public Path path() {
            return path;
        }

        @Override
        public long size() throws IOException {
            return !isUsed && changesOf(path) == 1 ? 0 : file().size();
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return file().read(target, position);
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            file().write(source, position);
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            return file().transferTo(position, count, target);
        }

        @Override
        public void truncate(long size) throws IOException {
            file().truncate(size);
        }

        @Override
        public void force(boolean metadata) throws IOException {
            file().force(metadata);
        }

        @Override
        public void close() throws IOException {
            synchronized (LazyDisk.this) {
                isClosed = true;
            }
            DiskFile file = opened;
            if (file != null) {
                file.close();
            }
        }
    }
}
