package io.tidemark.chaos.internal.stores;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What somebody else has done to one row, or to one key of Redis.
 *
 * @param found the row before their first change; null if they have inserted it
 * @param cells the columns or fields that they have changed
 */
record OtherRow(@Nullable Map<String, String> found, Set<String> cells, boolean wasInserted, boolean wasDeleted) {
    static OtherRow of(RowChange change) {
        return new OtherRow(change.before(), change.changedCells(), change.before() == null, change.after() == null);
    }

    OtherRow without(Set<String> others) {
        Set<String> rest = new HashSet<>(cells);
        rest.removeAll(others);
        return new OtherRow(found, rest, wasInserted, wasDeleted);
    }

    OtherRow and(OtherRow later) {
        Set<String> both = new HashSet<>(cells);
        both.addAll(later.cells);
        return new OtherRow(found, both, wasInserted || later.wasInserted, wasDeleted || later.wasDeleted);
    }

    /**
     * Returns true if they have changed a value that a replay or its undo has changed too, or a row that it has inserted or deleted.
     *
     * @param undone how an undo has changed the test's row, if one has
     */
    boolean conflictsWithReplays(@Nullable Map<String, String> ofTest, Optional<RowChange> undone) {
        return Stream.concat(undone.stream(), Stream.of(new RowChange("", "", ofTest, found)))
                .filter(change -> !Objects.equals(change.before(), change.after()))
                .anyMatch(change -> wasDeleted
                        || change.before() == null
                        || change.after() == null
                        || !Collections.disjoint(cells, change.changedCells()));
    }

    /**
     * Returns true if a row differs from that of the test only in cells that they have changed, and no undo has.
     *
     * @param computed the columns that follow from others
     */
    boolean explains(RowChange sinceTest, Optional<RowChange> undone, Set<String> computed) {
        Set<String> differing = new HashSet<>(sinceTest.changedCells());
        differing.removeAll(computed);
        return sinceTest.after() != null
                && !wasDeleted
                && cells.containsAll(differing)
                && Collections.disjoint(
                        differing, undone.map(RowChange::changedCells).orElse(Set.of()));
    }

    /** Returns the row of the test, with the current value in each cell that they have changed. */
    Map<String, String> merged(Map<String, String> ofTest, Map<String, String> now) {
        Map<String, String> row = new HashMap<>(ofTest);
        cells.forEach(cell -> row.compute(cell, (name, old) -> now.get(name)));
        return row;
    }
}
