package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.replay.comparison.Difference;
import java.util.List;

/**
 * What an outcome lacks.
 *
 * @param differences those that a later write could still mend
 * @param pending what the stores say about that
 */
record Awaited(List<Difference> differences, Pending pending) {
    static final Awaited NOTHING = new Awaited(List.of(), Pending.NOTHING);

    /** Whether a store may hold work that the application has yet to do. */
    enum Pending {
        NOTHING,
        /** Each table lacks rows, as if a record were skipped, a number was set too often, or a store cannot be read. */
        POSSIBLE,
        /** A row is not as in a finished run, as in an outbox before it is relayed. Or only some of the tables are written. */
        UNFINISHED_ROW
    }

    boolean isEmpty() {
        return differences.isEmpty();
    }
}
