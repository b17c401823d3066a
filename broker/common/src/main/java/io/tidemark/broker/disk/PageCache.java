package io.tidemark.broker.disk;

import io.tidemark.broker.types.PageResidency;
import java.io.IOException;

/**
 * Controls which parts of files the operating system keeps in memory. Safe from any thread. All methods can block for
 * as long as the disk takes, so do not call them on a loop.
 */
public interface PageCache {
    /** Returns how much of a file is in memory now. */
    PageResidency residency(DiskFile file) throws IOException;

    /** Returns false if the residency of a file comes from a model, and not from the operating system. */
    default boolean measures(DiskFile file) {
        return true;
    }

    /**
     * Forces a file and evicts it from the page cache, so that the next read comes from the disk. Pages that are
     * mapped, or written or sent to a socket at the same time, stay in memory; check the result with {@link
     * #residency}.
     */
    void drop(DiskFile file) throws IOException;

    /** Reads a whole file, so that the next reads come from memory, as far as it fits. */
    void warm(DiskFile file) throws IOException;
}
