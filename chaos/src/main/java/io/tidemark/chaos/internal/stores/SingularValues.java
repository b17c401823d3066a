package io.tidemark.chaos.internal.stores;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the undone updates that may have been somebody else's, at the moment of the application's own. Such a value occurs once, where
 * other replays agree with each other. Harm is replayed again to confirm it, and no two replays agree on a generated value.
 */
final class SingularValues {
    /** The updates that have given a cell each value, by the table, the row and the column. */
    private final Map<List<String>, Map<List<String>, Seen>> cells = new HashMap<>();

    private record Seen(RowChange first, int count) {}

    /** @param changes what a replay has changed, before it is undone */
    void add(List<RowChange> changes) {
        for (RowChange change : changes) {
            if (change.verb() == SqlReach.Verb.UPDATE) {
                for (String column : change.changedCells()) {
                    cells.computeIfAbsent(List.of(change.table(), change.id(), column), first -> new HashMap<>())
                            .merge(
                                    Arrays.asList(change.row().get(column)),
                                    new Seen(change, 1),
                                    (earlier, later) -> new Seen(earlier.first(), earlier.count() + 1));
                }
            }
        }
    }

    /** Returns the updates with a value that has occurred once, in a cell in which most values have occurred again. */
    List<RowChange> updates() {
        Set<RowChange> updates = new LinkedHashSet<>();
        for (Map<List<String>, Seen> values : cells.values()) {
            List<RowChange> singular = values.values().stream()
                    .filter(seen -> seen.count() == 1)
                    .map(Seen::first)
                    .toList();
            if (2 * singular.size()
                    < values.values().stream().mapToInt(Seen::count).sum()) {
                updates.addAll(singular);
            }
        }
        return List.copyOf(updates);
    }
}
