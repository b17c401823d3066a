package io.tidemark.chaos.internal.stores;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes how a store differs from the state in which the test has left it. */
final class Leftovers {
    private static final int MOST_KEYS = 5;

    private Leftovers() {}

    /** Returns for example {@code payment has 2 more rows (7, 8)}, for each table. */
    static String of(List<RowChange> sinceTheTest, Function<RowChange, String> keyOf) {
        Map<List<String>, List<RowChange>> groups = sinceTheTest.stream()
                .collect(Collectors.groupingBy(
                        change -> List.of(
                                change.table(),
                                change.before() == null ? "more" : change.after() == null ? "missing" : "changed"),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<String> parts = new ArrayList<>();
        groups.forEach((group, rows) -> parts.add(group.get(0) + " has " + rows.size() + " " + group.get(1)
                + (rows.size() == 1 ? " row" : " rows") + keysOf(rows, keyOf)));
        return String.join(", and ", parts);
    }

    private static String keysOf(List<RowChange> rows, Function<RowChange, String> keyOf) {
        String keys = rows.stream()
                .limit(MOST_KEYS)
                .map(keyOf)
                .filter(key -> !key.isEmpty())
                .collect(Collectors.joining(", "));
        return keys.isEmpty() ? "" : " (" + keys + (rows.size() > MOST_KEYS ? ", ...)" : ")");
    }
}
