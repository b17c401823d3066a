package io.tidemark.chaos.internal.proxy.sql;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/**
 * A name as a statement spells it, without its quotes.
 *
 * @param owner the schema of a table, or the table of a column; empty if the statement has none
 */
public record SqlName(String owner, String name, boolean isQuoted) {
    private static final Set<String> BEFORE_TABLES =
            Set.of("from", "join", "straight_join", "using", "table", "update");
    private static final Set<String> AFTER_TABLES =
            Set.of("select", "set", "where", "group", "order", "returning", "values");

    /** Returns the names that stand where statements list the tables that they read. */
    public static Set<SqlName> readBy(String statements) {
        Set<SqlName> names = new LinkedHashSet<>();
        for (SqlTokens sql : SqlTokens.statementsOf(statements)) {
            for (int index = 0; index < sql.size(); index++) {
                if (BEFORE_TABLES.contains(sql.word(index))
                        && !sql.word(index - 1).equals("key")) {
                    addListed(sql.part(index + 1, sql.find(index + 1, AFTER_TABLES)), names);
                }
            }
        }
        return names;
    }

    private static void addListed(SqlTokens list, Set<SqlName> names) {
        for (SqlTokens one : list.split(Set.of(","))) {
            int first = one.skip(0, Set.of("only"));
            if (one.isName(first)) {
                names.add(one.qualified(first));
            } else if (one.word(first).equals("(")) {
                addListed(one.part(first + 1, one.find(first + 1, AFTER_TABLES)), names);
            }
        }
    }

    /** Returns all words of a statement that could name a table. */
    public static Set<SqlName> allIn(String statements) {
        Set<SqlName> names = new LinkedHashSet<>();
        for (SqlTokens tokens : SqlTokens.statementsOf(statements)) {
            for (int index = 0; index < tokens.size(); index++) {
                if (tokens.isName(index) && !tokens.word(index - 1).equals(".")) {
                    names.add(tokens.qualified(index));
                }
            }
        }
        return names;
    }

    public String inLowerCase() {
        return name.toLowerCase(Locale.ROOT);
    }
}
