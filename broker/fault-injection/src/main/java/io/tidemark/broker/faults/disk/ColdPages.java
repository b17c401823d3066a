package io.tidemark.broker.faults.disk;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.disk.PageCache;
import io.tidemark.broker.types.PageResidency;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps account of the pages that a test has dropped and no fetch has read since. The account decides on every system which reads are
 * slow, because the system's read-ahead would make that a matter of chance. Where the system can, it also evicts and measures.
 * Safe from any thread.
 */
final class ColdPages implements PageCache {

    private static final int PAGE_BYTES = 4096;

    private final Disk under;
    private final Map<Path, Cold> files = new ConcurrentHashMap<>();

    /** The cold part of one file. */
    private static final class Cold {
        private final BitSet pages = new BitSet();
        private final boolean isEvicted;

        /** Later bytes were written after the drop, so they are warm even in a cold page. */
        private long endPosition;

        Cold(long sizeBytes, boolean isEvicted) {
            this.endPosition = sizeBytes;
            this.isEvicted = isEvicted;
            pages.set(0, pagesOf(sizeBytes));
        }

        synchronized boolean isTouchedBy(long position, long bytes) {
            int first = pages.nextSetBit((int) (position / PAGE_BYTES));
            return position < endPosition && first >= 0 && first < pagesOf(position + bytes);
        }

        synchronized void warm(long position, long bytes) {
            pages.clear((int) (position / PAGE_BYTES), pagesOf(position + bytes));
        }

        synchronized void endAt(long position) {
            if (position < endPosition) {
                pages.clear(pagesOf(position), pagesOf(endPosition));
                endPosition = position;
            }
        }

        synchronized int countBelow(int page) {
            return pages.get(0, page).cardinality();
        }
    }

    ColdPages(Disk under) {
        this.under = under;
    }

    private static int pagesOf(long bytes) {
        return (int) ((bytes + PAGE_BYTES - 1) / PAGE_BYTES);
    }

    /** Returns what makes these bytes warm; null if they are. */
    @Nullable
    Runnable missOf(Path file, long position, long bytes) {
        Cold cold = files.isEmpty() ? null : files.get(file);
        return cold != null && cold.isTouchedBy(position, bytes) ? () -> cold.warm(position, bytes) : null;
    }

    /** Segments are written only at their end. */
    void onWrite(Path file, long position) {
        Cold cold = files.isEmpty() ? null : files.get(file);
        if (cold != null) {
            cold.endAt(position);
        }
    }

    /** Forgets a file, or all in a folder, whose name may now get other content. */
    void forget(Path path) {
        files.keySet().removeIf(file -> file.startsWith(path));
    }

    @Override
    public boolean measures(DiskFile file) {
        Cold cold = files.get(file.path());
        return cold == null ? system().isPresent() : cold.isEvicted;
    }

    @Override
    public PageResidency residency(DiskFile file) throws IOException {
        if (measures(file)) {
            return under.pageCache().residency(file);
        }
        Cold cold = files.get(file.path());
        int pages = pagesOf(file.size());
        return new PageResidency(cold == null ? pages : pages - cold.countBelow(pages), pages);
    }

    @Override
    public void drop(DiskFile file) throws IOException {
        long sizeBytes = file.size();
        Optional<PageCache> system = system();
        // The test's own force does not wait for a slow disk.
        try (DiskFile direct = under.openReadOnly(file.path())) {
            if (system.isPresent()) {
                system.get().drop(direct);
            } else {
                direct.force(true);
            }
            // A file system such as tmpfs keeps all its pages.
            files.put(
                    file.path(),
                    new Cold(
                            sizeBytes,
                            system.isPresent()
                                    && (sizeBytes == 0
                                            || !system.get().residency(direct).isFull())));
        }
    }

    @Override
    public void warm(DiskFile file) throws IOException {
        files.remove(file.path());
        if (system().isPresent()) {
            under.pageCache().warm(file);
        }
    }

    private Optional<PageCache> system() {
        try {
            return Optional.of(under.pageCache());
        } catch (UnsupportedOperationException e) {
            return Optional.empty();
        }
    }
}
