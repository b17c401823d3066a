package io.tidemark.chaos.internal.proxy.sql;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Removes the values from SQL. Databases differ in what they take for a name, a comment and a string. Unlike a
 * {@link io.tidemark.chaos.internal.tables.SqlProduct}, this follows from the protocol and the mode of a session, so the proxy needs no login for it.
 */
public enum Dialect {
    STANDARD(
            "\"[^\"]*+\"|`[^`']*+`",
            "--|//",
            "\\be'(?:[^'\\\\]++|\\\\.?|'')*+'?|(?:\\b[xbn])?(?<plain>(?:'[^']*+'?)++)"
                    + "|(?<![\\w$\\P{ASCII}])(?<tag>\\$(?:\\p{L}|_)?+\\w*+\\$).*?(?:\\k<tag>|\\z)"),
    MYSQL(
            "`[^`]*+`",
            "--(?=\\s)|#",
            "(?:\\b[xbn]|\\b_binary ?)?(?:'(?:[^'\\\\]++|\\\\.?)*+'?|\"(?:[^\"\\\\]++|\\\\.?)*+\"?)++"),
    MYSQL_WITHOUT_ESCAPES("`[^`]*+`", "--(?=\\s)|#", "(?:\\b[xbn]|\\b_binary ?)?(?:'[^']*+'?|\"[^\"]*+\"?)++");

    /** Ends a text whose rest is not shown. */
    static final String MORE = " ...";

    private static final int LONGEST = 8192;

    /** The characters that the patterns below must not see within a quoted name. */
    private static final String SIGNS = " \t\n\013\f\r()[],=<>+*-";

    /** One for each of the signs. Unicode keeps these code points free for such a use. */
    private static final String MASKS = IntStream.range(0, SIGNS.length())
            .mapToObj(index -> Character.toString(0xFDD0 + index))
            .collect(Collectors.joining());

    /** Some databases accept a password that looks like a name. */
    private static final Pattern SECRET = Statements.pattern("\\b(password|identified)\\b(?![\"`]?\\s*[,)]).+");

    private static final Pattern OTHER_VALUE =
            Statements.pattern("([(,=<>+*-] ?|\\bsavepoint )(?:-\\?|(?:null|true|false)\\b|(?<=savepoint )[^ ;]++)");
    private static final Pattern LIST = Statements.pattern("(\\bin ?\\(|\\barray ?\\[) ?\\?(?: ?, ?\\?)*+ ?(?=[)\\]])");
    private static final Pattern EQUAL_ROWS =
            Statements.pattern("(\\((?:[^()]++|\\((?:[^()]++|\\([^()]*+\\))*+\\))*+\\))(?: ?, ?\\1)++");

    /** A table that is made for one input has an id in its name. */
    private static final Pattern ID_IN_NEW_TABLE = Statements.pattern(
            "^((?:create|drop)(?: \\w++){0,2}? table (?:if (?:not )?exists )?[\\w.]*?_)(?=[a-f]*+\\d)\\p{XDigit}{8,}+\\b");

    private static final Pattern END = Statements.pattern("(?:(commit|end)|rollback|abort)(?: work| transaction)? ?;?");

    /** A quoted name, a comment, a string or a number. The text may end inside of one. */
    private final Pattern tokens;

    Dialect(String name, String lineComment, String string) {
        tokens = Statements.pattern(
                "(?<name>" + name + ")|(?<comment>(?:" + lineComment + ")[^\\n]*+|/\\*.*?(?:\\*/|\\z))|" + string
                        + "|(?<![\\w$\\P{ASCII}])\\$?\\d[\\w.]*+(?:(?<=e)[+-]\\d++)?");
    }

    /**
     * Returns a statement with {@code ?} for each value. It has no secret, and is the same for any number of records.
     *
     * @param isWhole false if this is only the beginning of the SQL
     */
    public String withoutValues(String sql, boolean isWhole) {
        String text = withoutTokens(sql).replaceAll("\\s+", " ").strip();
        text = SECRET.matcher(text).replaceFirst("$1" + MORE);
        text = OTHER_VALUE.matcher(text).replaceAll("$1?");
        text = ID_IN_NEW_TABLE.matcher(text).replaceFirst("$1?");
        text = LIST.matcher(text).replaceAll("$1?");
        text = translated(EQUAL_ROWS.matcher(text).replaceAll("$1"), MASKS, SIGNS);
        if (!isWhole || text.length() > LONGEST) {
            int afterRow = text.lastIndexOf(')', LONGEST) + 1;
            return text.substring(0, afterRow > 0 ? afterRow : Math.min(text.length(), LONGEST)) + MORE;
        }
        Matcher end = END.matcher(text);
        return !end.matches() ? text : end.group(1) != null ? "COMMIT" : "ROLLBACK";
    }

    private String withoutTokens(String sql) {
        StringBuilder text = new StringBuilder();
        Matcher token = tokens.matcher(sql);
        int copied = 0;
        while (token.find()) {
            text.append(sql, copied, token.start());
            copied = token.end();
            text.append(
                    token.group("comment") != null
                            ? " "
                            : token.group("name") != null ? translated(token.group(), SIGNS, MASKS) : "?");
            if (isUnclear(token)) {
                return text + MORE;
            }
        }
        return text.append(sql, copied, sql.length()).toString();
    }

    private static String translated(String text, String from, String to) {
        String result = text;
        for (int index = 0; index < from.length(); index++) {
            result = result.replace(from.charAt(index), to.charAt(index));
        }
        return result;
    }

    /** The server decides where a nested comment ends, or a string with an escaped quote. MySQL executes some comments. */
    private boolean isUnclear(Matcher token) {
        String text = token.group();
        if (this != STANDARD) {
            return text.startsWith("/*!") || text.startsWith("/*M!");
        }
        return token.group("comment") != null
                ? text.indexOf("/*", 1) > 0
                : token.group("plain") != null && text.contains("\\'");
    }
}
