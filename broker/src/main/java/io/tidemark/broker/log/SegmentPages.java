package io.tidemark.broker.log;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.disk.PageCache;
import io.tidemark.broker.disk.Residencies;
import io.tidemark.broker.types.PageResidency;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Controls the page cache of a partition's {@code .log} files. Index files are left out: they are memory-mapped, so the
 * system cannot evict them. Safe to use beside the loop: it opens the files itself and skips those that were deleted in
 * the meantime.
 */
public final class SegmentPages {
    private final Disk disk;
    private final Path folder;

    /** @param folder the partition's folder */
    public SegmentPages(Disk disk, Path folder) {
        this.disk = disk;
        this.folder = folder;
    }

    /**
     * Returns which parts of the files are in memory now, by file name.
     *
     * @throws UnsupportedOperationException if the page cache cannot be controlled on this system
     */
    public Residencies residency() throws IOException {
        SortedMap<String, PageResidency> byName = new TreeMap<>();
        Set<Boolean> measured = new HashSet<>();
        forEach((pages, file) -> {
            byName.put(file.path().getFileName().toString(), pages.residency(file));
            measured.add(pages.measures(file));
        });
        return new Residencies(byName, !measured.contains(false));
    }

    /** Forces every segment and evicts it from the page cache. */
    public void drop() throws IOException {
        forEach(PageCache::drop);
    }

    /** Reads every segment completely, which brings it into the page cache. */
    public void warm() throws IOException {
        forEach(PageCache::warm);
    }

    private void forEach(Visit visit) throws IOException {
        PageCache pages = disk.pageCache();
        for (Path path : disk.list(folder)) {
            if (LogFiles.isA(path, LogFiles.LOG)) {
                visit(path, pages, visit);
            }
        }
    }

    private void visit(Path path, PageCache pages, Visit visit) throws IOException {
        try (DiskFile file = disk.openReadOnly(path)) {
            visit.to(pages, file);
        } catch (IOException e) {
            if (disk.exists(path)) {
                throw e;
            }
        }
    }

    @FunctionalInterface
    private interface Visit {
        void to(PageCache pages, DiskFile file) throws IOException;
    }
}
