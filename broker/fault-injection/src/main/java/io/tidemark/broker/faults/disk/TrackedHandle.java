package io.tidemark.broker.faults.disk;

import io.tidemark.broker.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** An open file of a {@link PowerLossDisk}. */
final class TrackedHandle implements DiskFile {
    private final DiskFile open;
    private final TrackedFile file;

    TrackedHandle(DiskFile open, TrackedFile file) {
        this.open = open;
        this.file = file;
    }

    @Override
    public Path path() {
        return open.path();
    }

    @Override
    public long size() throws IOException {
        return open.size();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return open.read(target, position);
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        file.write(open, source, position);
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return open.transferTo(position, count, target);
    }

    @Override
    public void truncate(long size) throws IOException {
        file.truncate(open, size);
    }

    @Override
    public void force(boolean metadata) throws IOException {
        try {
            file.force(open, () -> open.force(metadata));
        } catch (IOException e) {
            if (!(e.getCause() instanceof NoSuchFileException)) {
                throw e;
            }
            // A file that was deleted for good has no content to record. The disk below decides whether that is an
            // error.
            open.force(metadata);
        }
    }

    @Override
    public void close() throws IOException {
        open.close();
    }

    @Override
    public String toString() {
        return open.toString();
    }
}
