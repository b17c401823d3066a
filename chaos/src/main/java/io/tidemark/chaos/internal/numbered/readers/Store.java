package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.run.Services;
import io.tidemark.chaos.internal.numbered.twins.Write;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * A database of SQL or of Redis, which is read on a connection of its own. Its tables have the names that they have within it.
 * An exception means that the connection has failed; after {@link #disconnect}, the next call opens another.
 */
interface Store {
    /** The most rows of a table, or keys of a database, that are read although no statement names them. */
    int MOST_UNNAMED_ROWS = 20_000;

    /** The most memory for the tables that are held whole. */
    long WHOLE_BYTES = 24 << 20;

    String service();

    /**
     * Reads the tables that these writes touch, as far as it is due.
     *
     * @param changes a number that rises with each write and its answer
     * @param isFresh true if no answered write may be missing
     */
    void read(List<Services.Sent> writes, long changes, boolean isFresh) throws SQLException, IOException;

    /** Returns the tables as they were last read. */
    List<Place> places();

    /** Returns the names of all its tables, also of those that it does not read. */
    List<String> names();

    /** Says where the writes go, as far as the last reading knows. */
    List<Write> describe(List<Services.Sent> writes);

    /** Looks once at the old rows, and at the tables that these requests name. */
    void findNumbers(List<Services.Kind> requests, UsedNumbers numbers) throws SQLException, IOException;

    void disconnect();
}
