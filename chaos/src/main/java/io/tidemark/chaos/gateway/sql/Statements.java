package io.tidemark.chaos.gateway.sql;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Classifies SQL statements, and removes their values. */
public final class Statements {
    static final String SEPARATOR = "; ";

    private static final int LONGEST = 200;

    /** A quoted name, a comment, a string or a number. The text may end inside of one. */
    private static final Pattern TOKEN =
            pattern("(?<name>\"[^\"]*+\")|(?<comment>(?:--|//)[^\\n]*+|/\\*.*?(?:\\*/|\\z))"
                    + "|(?:'[^']*+'?)++|(?<tag>\\$(?:\\p{L}|_)?+\\w*+\\$).*?(?:\\k<tag>|\\z)|\\$?\\b\\d[\\w.]*+");

    /** Some databases accept a password that looks like a name. */
    private static final Pattern SECRET = pattern("\\b(password|identified)\\b(?!\"?\\s*[,)]).+");

    private static final Pattern HOUSEKEEPING = pattern("|(begin|start transaction|set|show|discard|deallocate)\\b[^;]*"
            + "|(select|values) ?\\(?\\?\\)?( from dual)?"
            + "|(select|call) (current_\\w+|version|database|readonly)(\\(\\))?"
            + "|select\\b[^;]*\\b(information_schema|pg_catalog)\\.[^;]*");

    private static final Pattern QUERY = pattern("select\\b.*\\bfrom\\b.*");
    private static final Pattern CALL = pattern("\\bfrom ([\\w.\"]+|\\w+ table) ?\\(");

    private Statements() {}

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    /** Returns a statement with {@code ?} for each value. It has no secret, and is the same for each record. */
    static String withoutValues(String sql) {
        StringBuilder text = new StringBuilder();
        Matcher token = TOKEN.matcher(sql);
        int copied = 0;
        while (copied < sql.length() && token.find()) {
            text.append(sql, copied, token.start());
            copied = token.end();
            boolean isComment = token.group("comment") != null;
            text.append(isComment ? " " : token.group("name") != null ? token.group() : "?");
            // The dialect decides where a nested comment ends, or a string with an escaped quote.
            if (token.group().indexOf(isComment ? "/*" : "\\'", 1) > 0) {
                text.append(" ...");
                copied = sql.length();
            }
        }
        text.append(sql, copied, sql.length());
        return SECRET.matcher(text.toString().replaceAll("\\s+", " ").strip()).replaceFirst("$1 ...");
    }

    /** Returns true for what drivers and pools send to set up or check a connection. */
    static boolean isHousekeeping(String statement) {
        return HOUSEKEEPING.matcher(statement.replaceFirst(" ?;$", "")).matches();
    }

    /** Returns true if the statements only query tables. A function may write. */
    public static boolean onlyRead(String statements) {
        return Arrays.stream(statements.split(";"))
                .allMatch(one -> QUERY.matcher(one.strip()).matches()
                        && !CALL.matcher(one).find());
    }

    /** Returns the beginning of a long statement, for a message. */
    public static String shortened(String statement) {
        return statement.length() > LONGEST ? statement.substring(0, LONGEST) + "..." : statement;
    }
}
