package io.tidemark.chaos.gateway.sql;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/**
 * A name as a statement spells it, without its quotes.
 *
 * @param owner the schema of a table, or the table of a column; empty if the statement has none
 */
public record SqlName(String owner, String name, boolean isQuoted) {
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
