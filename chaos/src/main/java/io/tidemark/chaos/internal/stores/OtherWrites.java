package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.tables.ObjectName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The changes of a database that the application has not made, or may not have made. No value of a row plays a part in that.
 *
 * @param foreign those that it cannot have made
 * @param doubtful the other changes of the tables that somebody else writes
 * @param evidence what shows the first other writer; empty if there is none
 */
record OtherWrites(List<RowChange> foreign, List<RowChange> doubtful, String evidence) {
    /** @param waived a change of such a table is no reason to stop, if the application does not write it */
    static OtherWrites among(
            List<RowChange> changes,
            Function<String, ObjectName> names,
            SqlScope scope,
            OtherSessions others,
            RowCounts counts,
            Set<String> waived) {
        List<RowChange> foreign = new ArrayList<>();
        List<RowChange> doubtful = new ArrayList<>();
        List<RowChange> ofUnreadCode = new ArrayList<>();
        List<String> evidence = new ArrayList<>();
        Set<String> ofOthers = others.tables();
        changes.stream()
                .collect(Collectors.groupingBy(RowChange::table, TreeMap::new, Collectors.toList()))
                .forEach((table, rows) -> {
                    if (!scope.isWritten(table)) {
                        foreign.addAll(rows);
                        if (!waived.contains(table) || scope.has(table)) {
                            evidence.add(
                                    "the table " + table + " has changed, although the application does not write it");
                        }
                    } else if (ofOthers.contains(table)) {
                        rows.forEach(row -> (others.hasWritten(row) ? foreign : doubtful).add(row));
                        evidence.add(evidenceOf(table));
                    } else if (!counts.cover(names.apply(table), rows)) {
                        doubtful.addAll(rows);
                        evidence.add("more rows of the table " + table
                                + " have changed than the responses to the application have counted");
                    } else if (scope.reach().writesOn(names.apply(table)).isEmpty()) {
                        ofUnreadCode.addAll(rows);
                    }
                });
        // The other writer may have given a row the very value that the last undo has left there.
        ofOthers.stream()
                .filter(table -> !SqlWatch.isOfDraws(table) && scope.has(table))
                .forEach(table -> evidence.add(evidenceOf(table)));
        doubtful.addAll(evidence.isEmpty() ? List.of() : ofUnreadCode);
        return new OtherWrites(foreign, doubtful, evidence.stream().findFirst().orElse(""));
    }

    static String evidenceOf(String table) {
        return "the table " + table
                + " has changed while the application wrote nothing, or in a way that none of its statements explains";
    }
}
