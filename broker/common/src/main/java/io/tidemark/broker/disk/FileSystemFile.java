package io.tidemark.broker.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** An open file of a {@link FileSystemDisk}. It has a descriptor while it is in use. After close, every call fails. */
final class FileSystemFile implements DiskFile {
    private final Path path;
    private final OpenFiles openFiles;
    private final OpenFiles.Handle handle;
    private final boolean forces;

    /** @param forces whether forcing the file has an effect */
    FileSystemFile(Path path, OpenFiles openFiles, OpenFiles.Handle handle, boolean forces) {
        this.path = path;
        this.openFiles = openFiles;
        this.handle = handle;
        this.forces = forces;
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public long size() throws IOException {
        try {
            FileChannel channel = openFiles.acquire(handle);
            try {
                return channel.size();
            } finally {
                openFiles.release(handle);
            }
        } catch (IOException e) {
            throw FileSystemDisk.failed("take the size of", path, e);
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        try {
            FileChannel channel = openFiles.acquire(handle);
            try {
                return read(channel, target, position);
            } finally {
                openFiles.release(handle);
            }
        } catch (IOException e) {
            throw FileSystemDisk.failed("read at byte " + position + " of", path, e);
        }
    }

    private static int read(FileChannel channel, ByteBuffer target, long position) throws IOException {
        int total = 0;
        while (target.hasRemaining()) {
            int count = channel.read(target, position + total);
            if (count < 0) {
                return total == 0 ? -1 : total;
            }
            total += count;
        }
        return total;
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        long at = position;
        try {
            FileChannel channel = openFiles.acquire(handle);
            try {
                while (source.hasRemaining()) {
                    at += channel.write(source, at);
                }
            } finally {
                openFiles.release(handle);
            }
        } catch (IOException e) {
            throw FileSystemDisk.failed("write at byte " + position + " of", path, e);
        }
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        // Not wrapped: the failure may be the socket's, and callers distinguish the two by type.
        FileChannel channel = openFiles.acquire(handle);
        try {
            return channel.transferTo(position, count, target);
        } finally {
            openFiles.release(handle);
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        try {
            FileChannel channel = openFiles.acquire(handle);
            try {
                BusyFiles.retry(() -> channel.truncate(size));
            } finally {
                openFiles.release(handle);
            }
        } catch (IOException e) {
            throw FileSystemDisk.failed("truncate to " + size + " bytes", path, e);
        }
    }

    @Override
    public void force(boolean metadata) throws IOException {
        try {
            FileChannel channel = openFiles.acquire(handle);
            try {
                if (forces) {
                    channel.force(metadata);
                }
            } finally {
                openFiles.release(handle);
            }
        } catch (IOException e) {
            if (!(e instanceof NoSuchFileException && openFiles.isRemoved(handle))) {
                throw FileSystemDisk.failed("force", path, e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        openFiles.close(handle);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
