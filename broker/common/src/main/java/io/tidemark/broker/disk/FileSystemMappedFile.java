package io.tidemark.broker.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A mapped file of a {@link FileSystemDisk}. Forcing and closing exclude each other, because a force beside the loop
 * would crash the process if the loop unmapped the file meanwhile.
 */
final class FileSystemMappedFile implements MappedFile {
    private final Path path;
    private final Mapping mapping;
    private final boolean forces;
    private boolean closed;

    /** @param forces whether forcing the file has an effect */
    FileSystemMappedFile(Path path, Mapping mapping, boolean forces) {
        this.path = path;
        this.mapping = mapping;
        this.forces = forces;
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public synchronized ByteBuffer buffer() {
        if (closed) {
            throw new IllegalStateException("Mapping of " + path + " is closed");
        }
        MappedByteBuffer buffer = mapping.buffer();
        return buffer;
    }

    @Override
    public synchronized void force() throws IOException {
        if (closed) {
            throw new IOException("Cannot force " + path + ": its mapping is closed");
        }
        if (forces) {
            mapping.buffer().force();
        }
    }

    @Override
    public synchronized void closeAt(long sizeBytes) throws IOException {
        if (closed) {
            return;
        }
        close();
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            BusyFiles.retry(() -> channel.truncate(sizeBytes));
        } catch (IOException e) {
            throw FileSystemDisk.failed("truncate to " + sizeBytes + " bytes", path, e);
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            mapping.unmap();
        }
    }
}
