package io.tidemark.chaos.generated;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** A client of a real database. It connects when it has to, and again after a broken connection. */
interface RealDatabase extends Database, AutoCloseable {
    /** Replaces all tables of earlier runs with these. */
    void create(Collection<Table> tables);

    /** Returns the rows of a table, without the old ones. */
    List<Map<String, String>> rows(Table table);

    long oldRows(Table table);

    @Override
    void close();
}
