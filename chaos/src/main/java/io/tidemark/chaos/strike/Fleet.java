package io.tidemark.chaos.strike;

import java.util.List;
import java.util.function.BooleanSupplier;

/** The instances under test. A stage is one application of a chain, counted from 0. */
public interface Fleet {
    int stages();

    List<Integer> instancesOf(int stage);

    /** Returns true if the stage writes to its sink without a gateway. */
    boolean hasHiddenWrites(int stage);

    /** Returns false if an instance could still write after a kill. */
    boolean canKill(int stage);

    /** Starts an instance unless it is running. */
    void start(int instance);

    /** Stops an instance cleanly, and removes it from its groups. */
    void leave(int instance);

    /**
     * Cuts the connections of an instance, if this has not happened yet, and ends it.
     *
     * @param point for example {@code after END_TXN}; may be empty
     * @param wasAtWork is asked when the instance can do nothing more
     */
    void kill(int instance, String point, BooleanSupplier wasAtWork);

    /** Adds a line to the timeline of the run. */
    void note(String text);
}
