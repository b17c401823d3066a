package io.tidemark.broker.log;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Forces a log to disk, up to the log end offset at the time this object was created. Safe to run beside the loop,
 * because it only forces files, and files may be forced from any thread. Fails if the log was deleted or closed in the
 * meantime.
 */
final class FlushWork implements Callable<Long> {
    private final Disk disk;
    private final LogFlushes flushes;
    private final @Nullable Path folder;
    private final boolean folderName;
    private final List<LogSegment> segments;
    private final LogSegment active;
    private final long endOffset;

    /**
     * @param folder forced too, together with the small files in it; null to skip it
     * @param folderName whether the folder's entry in its parent folder is forced too
     * @param segments the segments that are not durable yet
     * @param active the active segment; its indexes are not forced, because recovery rebuilds them
     */
    FlushWork(
            LogEnvironment environment,
            @Nullable Path folder,
            boolean folderName,
            List<LogSegment> segments,
            LogSegment active,
            long endOffset) {
        this.disk = environment.disk();
        this.flushes = environment.flushes();
        this.folder = folder;
        this.folderName = folderName;
        this.segments = segments;
        this.active = active;
        this.endOffset = endOffset;
    }

    @Override
    public Long call() throws IOException {
        flushes.measure(this::force, () -> disk.beforeWrite(active.path()));
        return endOffset;
    }

    private void force() throws IOException {
        for (LogSegment segment : segments) {
            segment.file().force(false);
            forceIfThere(segment.producerSnapshot());
            if (segment != active) {
                segment.indexes().force();
            }
        }
        if (folder != null) {
            forceIfThere(folder.resolve(LogFiles.LEADER_EPOCHS));
            forceIfThere(folder.resolve(LogFiles.PARTITION_METADATA));
            disk.forceDirectory(folder);
            if (folderName) {
                disk.forceDirectory(folder.resolveSibling(""));
            }
        }
    }

    private void forceIfThere(Path file) throws IOException {
        if (!disk.exists(file)) {
            return;
        }
        try (DiskFile open = disk.openReadOnly(file)) {
            open.force(true);
        } catch (IOException e) {
            // A file that was deleted in the meantime need not be durable.
            if (disk.exists(file)) {
                throw e;
            }
        }
    }
}
