package io.tidemark.chaos.internal.stores;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A session that waits for the lock of a row. It can write and commit before the holder of the lock gets the response to its own commit,
 * so no snapshot shows the two writes apart.
 *
 * @param statement empty if the server does not show it
 * @param tables a text with the names of the tables that the session may write
 */
record LockWait(String statement, String tables) {
    private static final Pattern UPDATE = Pattern.compile("(?i)\\s*update\\b");

    /** @param rows each has the statement first, and the tables last */
    static List<LockWait> of(List<List<String>> rows) {
        return rows.stream()
                .map(row -> new LockWait(row.getFirst(), row.getLast()))
                .toList();
    }

    /** Returns the part of a change that this session may have made. An update sets only columns that it names. */
    Optional<RowChange> partOf(RowChange change) {
        String table = change.table().substring(change.table().lastIndexOf('.') + 1);
        if (SqlWatch.isOfDraws(table) || !names(tables, table)) {
            return Optional.empty();
        } else if (change.verb() != SqlReach.Verb.UPDATE
                || !UPDATE.matcher(statement).lookingAt()) {
            return Optional.of(change);
        }
        return change.partIn(column -> names(statement, column));
    }

    private static boolean names(String text, String name) {
        return Pattern.compile("(?iu)(?<!\\w)" + Pattern.quote(name) + "(?!\\w)")
                .matcher(text)
                .find();
    }
}
