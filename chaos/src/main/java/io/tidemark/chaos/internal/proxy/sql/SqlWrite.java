package io.tidemark.chaos.internal.proxy.sql;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the text of a request says about its writes. The names of functions and columns are in lower case.
 *
 * @param functions those that it calls, unless they are known to write nothing; only the database knows which are built in
 * @param isOpaque true if it may write more than its text shows, as the call of a procedure or a shortened statement does
 * @param leavesTables true if it writes to something that is no table, such as a channel or a file
 * @param isCounted true if it is one plain statement, so that its update count covers all that it does
 * @param set the columns that such a statement sets, if it is an update
 * @param compared those of them that its condition compares with a value
 * @param counters the columns that it sets to their old value plus or minus something, also in an upsert
 */
public record SqlWrite(
        List<Target> targets,
        Set<String> functions,
        boolean isOpaque,
        boolean leavesTables,
        boolean isCounted,
        Set<String> set,
        Set<String> compared,
        Set<String> counters) {
    /**
     * A table or a view, and whether the statement may insert, update or delete rows.
     *
     * @param updated the columns that it sets in the rows that it updates; empty if they may be any
     */
    public record Target(SqlName table, boolean inserts, boolean updates, boolean deletes, Set<String> updated) {}

    /**
     * Reads statements whose values a {@link Dialect} has removed. Returns nothing if they only control a transaction or a
     * session, or define the schema.
     */
    public static Optional<SqlWrite> of(String statements) {
        return new SqlWriteParser().parse(statements);
    }

    /** Reads the body of a trigger, a rule or a routine without its values. It is opaque if it runs SQL that it puts together. */
    public static SqlWrite ofCode(String body) {
        return new SqlWriteParser().parseCode(body);
    }
}
