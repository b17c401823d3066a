package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.proxy.sql.SqlName;
import io.tidemark.chaos.internal.proxy.sql.SqlWrite;
import io.tidemark.chaos.internal.tables.Catalog;
import io.tidemark.chaos.internal.tables.ObjectName;
import java.util.ArrayList;
import java.util.List;

/**
 * The tables that a statement can change.
 *
 * @param targets for each table that it names, those that the name may mean, the most likely one first
 * @param missing the names that are neither a table nor a view
 * @param isWide true if it may also change tables that it does not name
 */
public record Reach(List<List<ObjectName>> targets, List<String> missing, boolean isWide) {
    public static final Reach UNKNOWN = new Reach(List.of(), List.of(), true);

    public static Reach of(SqlWrite sql, Catalog catalog) {
        List<List<ObjectName>> targets = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        boolean isWide = sql.isOpaque() || catalog.mayWrite(sql.functions());
        for (SqlWrite.Target target : sql.targets()) {
            SqlName table = target.table();
            List<ObjectName> found = catalog.find(table.owner(), table.name(), table.isQuoted());
            isWide |= found.isEmpty()
                    || found.stream().anyMatch(id -> catalog.passesOn(id, target.updates(), target.deletes()));
            if (!found.isEmpty()) {
                targets.add(found);
            } else if (!catalog.hasView(table.name())) {
                missing.add(table.inLowerCase());
            }
        }
        return new Reach(targets, missing, isWide);
    }
}
