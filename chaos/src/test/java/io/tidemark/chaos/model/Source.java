package io.tidemark.chaos.model;

import io.tidemark.chaos.model.Topics.Entry;
import java.util.List;

/** The consumer of an {@link Instance}. */
interface Source extends AutoCloseable {
    /** Joins if necessary, and returns the records that it gets. */
    List<Entry> poll();

    /** Commits all that it has polled. Returns false if that has failed, which needs a fault as its cause. */
    boolean commit();

    @Override
    void close();
}
