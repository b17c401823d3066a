package io.tidemark.chaos.generated;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tables of an application. Each method may throw a {@link Failure}. */
interface Database {
    Optional<Map<String, String>> find(Table table, String key);

    /** Returns the greatest value of a column in the rows of a customer; 0 if there are none. */
    long greatest(Table table, String column, String customer);

    /** Makes changes in one transaction. */
    void write(List<Change> changes);
}
