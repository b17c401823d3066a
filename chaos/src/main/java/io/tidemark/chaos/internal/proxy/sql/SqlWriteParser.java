package io.tidemark.chaos.internal.proxy.sql;

import io.tidemark.chaos.internal.proxy.sql.SqlWrite.Target;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the tables that statements write. What it does not understand is opaque. Used for one text. */
final class SqlWriteParser {
    private static final Set<String> WITHOUT_DATA = words(
            "commit rollback abort end begin start savepoint release xa prepare deallocate discard set reset show use describe"
                    + " desc create alter drop rename comment grant revoke analyze vacuum reindex optimize checkpoint flush"
                    + " listen unlisten unlock close fetch");
    private static final Set<String> CHANGES = words("insert replace upsert merge update delete");
    private static final Set<String> UNDERSTOOD =
            words("select with values table ( lock truncate copy load notify call");
    private static final Set<String> MODIFIERS =
            words("low_priority high_priority delayed quick ignore into only table");

    private static final Set<String> BEFORE_INTO = words("low_priority high_priority delayed ignore");

    /** After these, a verb belongs to a lock, an upsert, a merge or a name. */
    private static final Set<String> BEFORE_A_CLAUSE = words("for key do then on . ,");

    /** In code, a statement can follow THEN and DO. The next word tells it from a clause of an upsert or a merge. */
    private static final Set<String> BEFORE_A_CLAUSE_IN_CODE = words("for key on . ,");

    private static final Set<String> AFTER_A_CLAUSE = words("set values when");

    private static final Set<String> JOINS = words(", join straight_join");
    private static final Set<String> QUERIES = words("select with values table");
    private static final Set<String> AFTER_TABLES = words("where returning order limit");
    private static final Set<String> AFTER_ASSIGNMENTS = words("from where returning order limit");

    private static final Pattern KEEPS_DATA = Pattern.compile("nextval|currval|lastval|last_insert_id"
            + "|pg_(try_)?advisory_\\w+|get_lock|release_(all_)?locks?|uuid_generate_v\\w+|gen_random_\\w+");
    private static final Pattern LEAVES_TABLES =
            Pattern.compile("pg_notify|pg_logical_emit_message|lo_(?!get)\\w+|lowrite|dblink\\w*|csvwrite|file_write");

    private final List<Target> targets = new ArrayList<>();
    private final Set<String> functions = new TreeSet<>();
    private final Set<String> set = new TreeSet<>();
    private final Set<String> compared = new TreeSet<>();
    private final Set<String> counters = new TreeSet<>();
    private boolean isOpaque;
    private boolean leavesTables;

    private static Set<String> words(String text) {
        return Set.of(text.split(" "));
    }

    Optional<SqlWrite> parse(String text) {
        List<SqlTokens> all = SqlTokens.statementsOf(text);
        List<SqlTokens> writing = all.stream().filter(SqlWriteParser::mayWrite).toList();
        if (writing.isEmpty()) {
            return Optional.empty();
        }
        isOpaque = text.endsWith(Dialect.MORE);
        writing.forEach(this::read);
        boolean isCounted = all.size() == 1
                && targets.size() == 1
                && CHANGES.contains(all.get(0).word(0));
        if (isCounted && all.get(0).word(0).equals("update")) {
            readColumns(all.get(0));
        }
        return Optional.of(new SqlWrite(
                List.copyOf(targets), functions, isOpaque, leavesTables, isCounted, set, compared, counters));
    }

    SqlWrite parseCode(String text) {
        isOpaque = text.endsWith(Dialect.MORE);
        for (SqlTokens sql : SqlTokens.statementsOf(text)) {
            for (int index = 0; index < sql.size(); index++) {
                String word = sql.word(index);
                boolean isBeforeName = sql.isName(index + 1) && !AFTER_A_CLAUSE.contains(sql.word(index + 1));
                isOpaque |= word.equals("execute");
                if (word.equals("truncate") && isBeforeName) {
                    read(sql.part(index, sql.size()));
                } else if (CHANGES.contains(word)
                        && isBeforeName
                        && !BEFORE_A_CLAUSE_IN_CODE.contains(sql.word(index - 1))) {
                    readChange(sql.part(index, sql.find(index, Set.of())));
                } else if (word.equals("call") && isBeforeName) {
                    readCall(sql, sql.lastPart(index + 1));
                } else if (sql.isName(index) && sql.word(index + 1).equals("(")) {
                    readCall(sql, index);
                }
            }
        }
        return new SqlWrite(List.copyOf(targets), functions, isOpaque, leavesTables, false, set, compared, counters);
    }

    private static boolean mayWrite(SqlTokens sql) {
        return !WITHOUT_DATA.contains(sql.word(0))
                || (sql.word(0).equals("set") && sql.word(1).equals("statement"))
                || (sql.word(0).equals("begin") && sql.word(1).equals("not"))
                || (sql.word(0).equals("set") && sql.find(0, Set.of("(")) < sql.size());
    }

    private void read(SqlTokens whole) {
        // MariaDB's SET STATEMENT ... FOR stands before a statement.
        SqlTokens sql = whole.word(0).equals("set") && whole.word(1).equals("statement")
                ? whole.part(whole.find(0, Set.of("for")) + 1, whole.size())
                : whole;
        String verb = sql.word(0);
        int known = targets.size();
        switch (verb) {
            case "truncate" -> sql.part(1, sql.size()).split(Set.of(",")).forEach(one -> add(one, 0, false, true));
            case "copy" -> {
                if (sql.word(sql.find(0, Set.of("from", "to"))).equals("from")) {
                    add(sql, 1, false, false);
                }
            }
            case "load" -> add(sql, sql.find(0, Set.of("into")), true, true);
            case "notify" -> leavesTables = true;
            case "call" ->
                isOpaque |= !sql.word(1).equals("next")
                        && !KEEPS_DATA.matcher(sql.word(1)).matches();
            case "select" -> isOpaque |= sql.word(sql.find(0, Set.of("into"))).equals("into");
            default -> isOpaque |= !CHANGES.contains(verb) && !UNDERSTOOD.contains(verb) && !verb.equals("set");
        }
        for (int index = 0; index < sql.size() && !verb.equals("load"); index++) {
            if (CHANGES.contains(sql.word(index))
                    && !BEFORE_A_CLAUSE.contains(sql.word(index - 1))
                    && sql.isName(index + 1)) {
                readChange(sql.part(index, sql.find(index, Set.of())));
            } else if (sql.isName(index) && sql.word(index + 1).equals("(")) {
                readCall(sql, index);
            } else if (addsToItself(sql, index)) {
                counters.add(lowerCase(sql.name(index)));
            }
        }
        isOpaque |= CHANGES.contains(verb) && targets.size() == known;
    }

    /** Returns true at the first name of {@code total = t.total + ?}. */
    private static boolean addsToItself(SqlTokens sql, int index) {
        return sql.isName(index)
                && sql.word(index + 1).equals("=")
                && sql.isName(index + 2)
                && sql.qualified(index + 2).name().equalsIgnoreCase(sql.name(index))
                && !sql.word(index + 2).equals("excluded")
                && Set.of("+", "-").contains(sql.word(sql.lastPart(index + 2) + 1));
    }

    private void readCall(SqlTokens sql, int index) {
        String name = sql.name(index).toLowerCase(Locale.ROOT);
        boolean isQualified = sql.word(index - 1).equals(".");
        String before = sql.word(index - (isQualified ? 3 : 1));
        if (MODIFIERS.contains(before) || before.equals("insert") || before.equals("copy")) {
            return;
        }
        leavesTables |= LEAVES_TABLES.matcher(name).matches();
        if (!KEEPS_DATA.matcher(name).matches() && (isQualified || !Statements.isPure(name))) {
            functions.add(name);
        }
    }

    private void readChange(SqlTokens sql) {
        switch (sql.word(0)) {
            case "insert" -> {
                int update = sql.find(1, Set.of("update"));
                // MySQL's upsert has no SET.
                int start = sql.skip(update + 1, Set.of("set"));
                boolean isUpsert = sql.word(update).equals("update");
                add(sql, 1, isUpsert, false, isUpsert ? certainColumnsOf(assignments(sql, start)) : Set.of());
            }
            case "update" -> readUpdate(sql);
            case "delete" -> readDelete(sql);
            default -> add(sql, 1, true, true);
        }
    }

    private void add(SqlTokens sql, int from, boolean updates, boolean deletes) {
        add(sql, from, updates, deletes, Set.of());
    }

    private void add(SqlTokens sql, int from, boolean updates, boolean deletes, Set<String> updated) {
        // After INTO, a word such as DELAYED is the name of the table.
        int into = sql.skip(from, BEFORE_INTO);
        int index =
                sql.word(into).equals("into") ? sql.skip(into + 1, Set.of("only", "table")) : sql.skip(from, MODIFIERS);
        if (sql.isName(index)) {
            targets.add(new Target(sql.qualified(index), updates || !deletes, updates, deletes, updated));
        } else {
            isOpaque = true;
        }
    }

    /** Of the tables that MySQL joins in an update, only those are written whose columns are set. */
    private void readUpdate(SqlTokens sql) {
        int end = sql.find(1, Set.of("set"));
        Map<String, SqlName> tables = tablesByAlias(sql.part(1, end));
        Set<String> aliases = new HashSet<>();
        assignments(sql)
                .forEach(one ->
                        aliases.add(one.isName(0) ? lowerCase(one.qualified(0).owner()) : ""));
        if (!aliases.isEmpty() && tables.keySet().containsAll(aliases)) {
            tables.keySet().retainAll(aliases);
        }
        isOpaque |= tables.isEmpty();
        tables.values().stream()
                .distinct()
                .forEach(table ->
                        targets.add(new Target(table, false, true, false, certainColumnsOf(assignments(sql)))));
    }

    private static List<SqlTokens> assignments(SqlTokens update) {
        return assignments(update, update.find(1, Set.of("set")) + 1);
    }

    private static List<SqlTokens> assignments(SqlTokens sql, int start) {
        return sql.part(start, sql.find(start, AFTER_ASSIGNMENTS)).split(Set.of(","));
    }

    /** Returns none unless each assignment begins with one column, and the FROM that ends them is not that of IS DISTINCT FROM. */
    private static Set<String> certainColumnsOf(List<SqlTokens> assignments) {
        boolean areClear = assignments.stream()
                .allMatch(one -> one.isName(0) && !one.word(one.size() - 1).equals("distinct"));
        return areClear ? columnsOf(assignments) : Set.of();
    }

    private static Set<String> columnsOf(List<SqlTokens> assignments) {
        return assignments.stream()
                .filter(one -> one.isName(0))
                .map(one -> one.qualified(0).inLowerCase())
                .collect(Collectors.toSet());
    }

    /** MySQL names the tables to delete from by their aliases, before FROM or before USING. */
    private void readDelete(SqlTokens sql) {
        int start = sql.skip(1, MODIFIERS);
        boolean beginsWithFrom = sql.word(start).equals("from");
        int end = sql.find(start, AFTER_TABLES);
        int middle = Math.min(end, sql.find(start, Set.of(beginsWithFrom ? "using" : "from")));
        Map<String, SqlName> joined = tablesByAlias(sql.part(middle + 1, end));
        Map<String, SqlName> named = tablesByAlias(sql.part(beginsWithFrom ? start + 1 : start, middle));
        isOpaque |= named.isEmpty();
        named.forEach((alias, table) ->
                targets.add(new Target(joined.getOrDefault(alias, table), false, false, true, Set.of())));
    }

    private static Map<String, SqlName> tablesByAlias(SqlTokens list) {
        Map<String, SqlName> tables = new LinkedHashMap<>();
        for (SqlTokens one : operandsOf(list)) {
            int index = one.skip(0, MODIFIERS);
            if (one.isName(index)) {
                int alias = one.skip(one.lastPart(index) + 1, Set.of("as"));
                boolean hasAlias = one.isName(alias)
                        && !words("on using inner left right cross natural").contains(one.word(alias));
                SqlName table = one.qualified(index);
                String key = hasAlias ? lowerCase(one.name(alias)) : table.inLowerCase();
                // Two schemas may have tables of one name.
                tables.put(tables.containsKey(key) ? table.owner() + "." + key : key, table);
            }
        }
        return tables;
    }

    /** Splits a list of joined tables, also within its parentheses. A subquery cannot be written. */
    private static List<SqlTokens> operandsOf(SqlTokens list) {
        List<SqlTokens> operands = new ArrayList<>();
        for (SqlTokens one : list.split(JOINS)) {
            int index = one.skip(0, MODIFIERS);
            if (!one.word(index).equals("(")) {
                operands.add(one);
            } else if (!QUERIES.contains(one.word(index + 1))) {
                operands.addAll(operandsOf(one.part(index + 1, one.find(index + 1, Set.of()))));
            }
        }
        return operands;
    }

    private void readColumns(SqlTokens update) {
        set.addAll(columnsOf(assignments(update)));
        int start = update.find(1, Set.of("where")) + 1;
        readCondition(update.part(start, update.find(start, AFTER_TABLES)));
        compared.retainAll(set);
    }

    private void readCondition(SqlTokens condition) {
        if (condition.find(0, Set.of("or")) < condition.size()) {
            return;
        }
        for (SqlTokens one : condition.split(Set.of("and"))) {
            int last = one.lastPart(0);
            if (one.word(0).equals("(") && one.find(1, Set.of()) == one.size() - 1) {
                readCondition(one.part(1, one.size() - 1));
            } else if (one.isName(0) && one.word(last + 1).equals("=") && isValue(one.part(last + 2, one.size()))) {
                compared.add(one.qualified(0).inLowerCase());
            }
        }
    }

    /** Drivers that put the values into the text add parentheses and casts, as in {@code (?::int4)}. */
    private static boolean isValue(SqlTokens sql) {
        int index = sql.skip(0, Set.of("(", "cast"));
        return sql.word(index).equals("?") && Set.of("", ")", ":", "as").contains(sql.word(index + 1));
    }

    private static String lowerCase(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
