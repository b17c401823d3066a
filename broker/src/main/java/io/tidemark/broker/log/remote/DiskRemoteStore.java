package io.tidemark.broker.log.remote;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.log.LocalTier.SegmentFiles;
import io.tidemark.broker.log.remote.RemoteStore.Index;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The default remote store: a folder that all brokers share, with a folder for each partition.
 *
 * @param local the disk with the broker's logs
 * @param remote the disk with {@code root}
 */
public record DiskRemoteStore(Disk local, Disk remote, Path root) implements RemoteStore {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final String LOG = "log";

    @Override
    public byte @Nullable [] copy(RemoteSegment segment, SegmentFiles files, byte[] leaderEpochs) throws IOException {
        remote.createDirectories(folder(segment));
        remote.forceDirectory(root);
        copyFile(files.log(), path(segment, LOG));
        copyFile(files.offsetIndex(), path(segment, Index.OFFSET));
        copyFile(files.timeIndex(), path(segment, Index.TIMESTAMP));
        copyFile(files.producerSnapshot(), path(segment, Index.PRODUCER_SNAPSHOT));
        if (files.transactionIndex() != null) {
            copyFile(files.transactionIndex(), path(segment, Index.TRANSACTION));
        }
        remote.replace(path(segment, Index.LEADER_EPOCH), leaderEpochs);
        remote.forceDirectory(folder(segment));
        return null;
    }

    private void copyFile(Path from, Path to) throws IOException {
        try (DiskFile source = local.openReadOnly(from);
                DiskFile target = remote.open(to)) {
            ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, source.size() + 1));
            for (long position = 0; source.read(chunk.clear(), position) > 0; position += chunk.limit()) {
                target.write(chunk.flip(), position);
            }
            target.force(true);
        }
    }

    @Override
    public InputStream read(RemoteSegment segment, int position) throws IOException {
        DiskFile file = remote.openReadOnly(path(segment, LOG));
        return Channels.newInputStream(new ReadableByteChannel() {
            private long next = position;

            @Override
            public int read(ByteBuffer target) throws IOException {
                int count = file.read(target, next);
                next += Math.max(0, count);
                return count;
            }

            @Override
            public boolean isOpen() {
                return true;
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        });
    }

    @Override
    public byte[] readIndex(RemoteSegment segment, Index index) throws IOException {
        return remote.readAll(path(segment, index));
    }

    @Override
    public void delete(RemoteSegment segment) throws IOException {
        remote.delete(path(segment, LOG));
        for (Index index : Index.values()) {
            remote.delete(path(segment, index));
        }
    }

    private Path path(RemoteSegment segment, Index index) {
        return path(segment, index.name().toLowerCase(Locale.ROOT));
    }

    private Path path(RemoteSegment segment, String suffix) {
        return folder(segment)
                .resolve(String.format(Locale.ROOT, "%020d-%s.%s", segment.startOffset(), segment.id(), suffix));
    }

    private Path folder(RemoteSegment segment) {
        return root.resolve(segment.partition().topicPartition().toString());
    }
}
