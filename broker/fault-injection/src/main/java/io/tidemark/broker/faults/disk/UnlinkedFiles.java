package io.tidemark.broker.faults.disk;

import io.tidemark.broker.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Files of a {@link PowerLossDisk} that were deleted or replaced, but can come back after a power loss. They are moved
 * to a separate folder or kept in memory. Guarded by the lock of their disk.
 */
final class UnlinkedFiles {
    private static final int NODES_PER_FORCE = 256;

    private final Disk disk;
    private final Path folder;
    private final Map<TrackedFile, @Nullable Path> files = new IdentityHashMap<>();
    private long moved;
    private int nodesAtLastSearch;
    private int forcesSinceSearch;

    UnlinkedFiles(Disk disk, Path folder) {
        this.disk = disk;
        this.folder = folder;
    }

    /** Adds a file that is kept in memory. */
    void add(TrackedFile file) {
        files.put(file, null);
    }

    /** Adds a file by moving it to the separate folder. */
    void move(TrackedFile file, Path from) throws IOException {
        Path to = place();
        disk.rename(from, to);
        files.put(file, to);
    }

    /** Returns an unused path in the separate folder. */
    Path place() throws IOException {
        disk.createDirectories(folder);
        return folder.resolve(Long.toString(moved++));
    }

    /** Tells each file its current path. */
    void locate() {
        new HashMap<>(files).forEach(TrackedFile::setCurrentPath);
    }

    /**
     * Handles the force of a folder. {@link #forgetAllBut} visits the whole tree, so a large tree is searched only after
     * several forces. Otherwise the first writes to n partitions would take a time of n squared.
     */
    void onForced(FolderTree<TrackedFile> tree) throws IOException {
        if (++forcesSinceSearch >= nodesAtLastSearch / NODES_PER_FORCE) {
            forgetAllBut(tree);
        }
    }

    /** Deletes the files that no power loss can bring back any more. */
    void forgetAllBut(FolderTree<TrackedFile> tree) throws IOException {
        if (files.isEmpty()) {
            return;
        }
        Set<DiskNode> reachable = tree.reachable();
        nodesAtLastSearch = reachable.size();
        forcesSinceSearch = 0;
        for (Map.Entry<TrackedFile, @Nullable Path> entry :
                Map.copyOf(nonNull()).entrySet()) {
            Path path = entry.getValue();
            if (!reachable.contains(entry.getKey()) && path != null) {
                disk.delete(path);
            }
        }
        files.keySet().removeIf(file -> !reachable.contains(file));
        if (nonNull().isEmpty()) {
            disk.delete(folder);
        }
    }

    private Map<TrackedFile, Path> nonNull() {
        Map<TrackedFile, Path> onDisk = new IdentityHashMap<>();
        files.forEach((file, path) -> {
            if (path != null) {
                onDisk.put(file, path);
            }
        });
        return onDisk;
    }

    /** Deletes the remaining files after a power loss. Those that came back were moved to their names before. */
    void clear() throws IOException {
        files.clear();
        for (Path left : disk.list(folder)) {
            disk.delete(left);
        }
        disk.delete(folder);
    }
}
