package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.proxy.sql.Dialect;
import io.tidemark.chaos.internal.proxy.sql.SqlName;
import io.tidemark.chaos.internal.proxy.sql.SqlWrite;
import io.tidemark.chaos.internal.proxy.sql.Statements;
import io.tidemark.chaos.internal.stores.SqlReach.Access;
import io.tidemark.chaos.internal.stores.SqlReach.Verb;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.tables.SqlProduct;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The triggers, routines, views and foreign keys of a database, along which a statement reaches further tables. */
final class SqlLinks {
    private static final Pattern CALL = Pattern.compile("(?i)call\\b[^;]*;?");
    private static final Pattern MOVES_ROWS = Pattern.compile(
            "(?i)(^|; ?)(create (\\w+ )*?table\\b[^;]*\\bselect\\b|(drop|rename) table\\b|alter table\\b[^;]*\\b(rename to|partition|drop column)\\b)");
    private static final Pattern TRUNCATES_CHILDREN = Pattern.compile("(?i)\\btruncate\\b[^;]*\\bcascade\\b");

    private static final Pattern SETS_COLUMN = Pattern.compile("(?i)\\bnew\\.[\"`]?(\\w+)[\"`]? ?:? ?=");

    final List<ForeignKey> foreignKeys;
    /** The current database of MySQL; empty for a product with search paths. */
    final String home;

    private final Map<Kind, List<Link>> links = new EnumMap<>(Kind.class);
    private final Dialect language;

    enum Kind {
        /** A trigger or a rule. */
        TRIGGER,
        /** A default or a policy, which a write to the table or a query evaluates. */
        EXPRESSION,
        ROUTINE,
        /** A name that stands for other tables: a view, a synonym, a partition, or a table with heirs. */
        VIEW,
        /** A table or a routine that leads to another server. */
        REMOTE,
        /** A table that keeps each former version of its rows. */
        VERSIONED,
        SEQUENCE,
        /** A table that neither the test's user nor any routine has the right to write. */
        PROTECTED
    }

    /** @param code empty if it cannot be read */
    private record Link(ObjectName name, String events, String code) {}

    SqlLinks(SqlSession session) throws SQLException {
        SqlProduct product = session.dialect().product();
        language = product == SqlProduct.MYSQL ? Dialect.MYSQL : Dialect.STANDARD;
        home = product.hasDatabasesAsSchemas() ? session.value("SELECT DATABASE()") : "";
        foreignKeys = ForeignKey.readAll(session);
        for (String query : session.dialect().links(session)) {
            for (List<String> row : session.query(query)) {
                links.computeIfAbsent(Kind.valueOf(row.getFirst()), kind -> new ArrayList<>())
                        .add(new Link(ObjectName.at(row, 1), row.get(3), row.get(4)));
            }
        }
    }

    List<ObjectName> namesOf(Kind kind) {
        return links.getOrDefault(kind, List.of()).stream().map(Link::name).toList();
    }

    Stream<String> codeOfRoutinesAndTriggers() {
        return Stream.of(Kind.ROUTINE, Kind.TRIGGER)
                .flatMap(kind -> links.getOrDefault(kind, List.of()).stream())
                .map(Link::code);
    }

    boolean mayBeWritten(ObjectName table) {
        return !namesOf(Kind.PROTECTED).contains(table);
    }

    private Stream<Link> find(Kind kind, ObjectName name) {
        return links.getOrDefault(kind, List.of()).stream()
                .filter(link -> link.name().mayBe(name));
    }

    /**
     * @param database the current one of the connection, if it leads to MySQL
     * @param columns gets those that the statement sets
     */
    SqlReach ofStatement(String sql, String database, UpdatedColumns columns) {
        Search search = new Search();
        search.isOpaque = MOVES_ROWS.matcher(sql).find() || !Statements.isWhole(sql);
        (CALL.matcher(sql).matches() ? Optional.of(SqlWrite.ofCode(sql)) : SqlWrite.of(sql))
                .ifPresent(write -> search.add(sql, write, database));
        search.found.forEach((access, updates) -> {
            if (access.verb() == Verb.UPDATE) {
                boolean hasTrigger =
                        find(Kind.TRIGGER, access.table()).findAny().isPresent();
                updates.forEach(set -> columns.onUpdate(access.table(), hasTrigger ? Set.of() : set));
            }
        });
        return search.result();
    }

    SqlReach ofWrites(Collection<ObjectName> tables, Set<Verb> verbs) {
        Search search = new Search();
        tables.forEach(table -> verbs.forEach(verb -> search.add(new Access(table, verb, false))));
        return search.result();
    }

    /** @param columns those that an update sets, in lower case */
    SqlReach ofWrite(ObjectName table, Verb verb, Set<String> columns) {
        Search search = new Search();
        search.add(new Access(table, verb, false), columns);
        return search.result();
    }

    /** Returns the tables in other databases of a MySQL server that are written. */
    Set<ObjectName> elsewhere(SqlReach reach) {
        return reach.writtenTables()
                .filter(table -> !home.isEmpty() && !table.owner().equals(home))
                .collect(Collectors.toSet());
    }

    private final class Search {
        private final Set<Link> followed = new HashSet<>();

        /** Each access, with the columns that its updates set. */
        private final Map<Access, Set<Set<String>>> found = new HashMap<>();

        private final Set<String> setByTriggers = new HashSet<>();
        private final Set<String> messages = new HashSet<>();
        private boolean isOpaque;
        private boolean truncatesChildren;

        SqlReach result() {
            return new SqlReach(Set.copyOf(found.keySet()), isOpaque, Set.copyOf(messages));
        }

        void add(String sql, SqlWrite write, String database) {
            isOpaque |= write.isOpaque();
            SentMessages.kindOf(sql, write).ifPresent(messages::add);
            truncatesChildren |= TRUNCATES_CHILDREN.matcher(sql).find();
            for (SqlWrite.Target target : write.targets()) {
                Map.of(Verb.INSERT, target.inserts(), Verb.UPDATE, target.updates(), Verb.DELETE, target.deletes())
                        .forEach((verb, isDone) -> {
                            if (isDone) {
                                add(
                                        new Access(resolved(target.table(), database), verb, write.isCounted()),
                                        target.updated());
                            }
                        });
            }
            SqlName.readBy(sql).forEach(name -> add(new Access(resolved(name, database), Verb.READ, false)));
            for (SqlName word : SqlName.allIn(sql)) {
                ObjectName name = resolved(word, database);
                find(Kind.SEQUENCE, name).forEach(sequence -> add(new Access(sequence.name(), Verb.READ, false)));
                if (write.functions().contains(word.inLowerCase())) {
                    find(Kind.ROUTINE, name).forEach(this::run);
                    find(Kind.REMOTE, name).forEach(remote -> add(new Access(remote.name(), Verb.UPDATE, false)));
                }
            }
        }

        void add(Access access) {
            add(access, Set.of());
        }

        /** @param columns those that an update sets; empty if they may be any */
        void add(Access access, Set<String> columns) {
            if (!found.computeIfAbsent(access, first -> new HashSet<>()).add(columns)) {
                return;
            }
            Verb verb = access.verb();
            Stream.concat(find(Kind.TRIGGER, access.table()), find(Kind.EXPRESSION, access.table()))
                    .filter(link -> link.events().contains(verb.name()))
                    .forEach(this::run);
            find(Kind.VIEW, access.table()).forEach(view -> {
                run(view);
                SqlName.readBy(language.withoutValues(view.code(), true))
                        .forEach(name ->
                                add(new Access(resolved(name, view.name().owner()), verb, false)));
            });
            for (ForeignKey key : foreignKeys) {
                Verb passedOn = verb == Verb.UPDATE
                        ? maySet(columns, key.columns().values()) ? key.onUpdate() : Verb.READ
                        : verb != Verb.DELETE ? Verb.READ : truncatesChildren ? verb : key.onDelete();
                // The database reads the other side of the key to check a write.
                if (key.parent().mayBe(access.table()) && (passedOn != Verb.READ || verb == Verb.DELETE)) {
                    add(new Access(key.child(), passedOn, false));
                }
                if (key.child().mayBe(access.table()) && (verb == Verb.INSERT || verb == Verb.UPDATE)) {
                    add(new Access(key.parent(), Verb.READ, false));
                }
            }
        }

        private boolean maySet(Set<String> columns, Collection<String> ofKey) {
            return columns.isEmpty()
                    || ofKey.stream()
                            .map(column -> column.toLowerCase(Locale.ROOT))
                            .anyMatch(column -> columns.contains(column) || setByTriggers.contains(column));
        }

        private void run(Link link) {
            if (followed.add(link)) {
                String code = language.withoutValues(link.code(), true);
                isOpaque |= code.isEmpty();
                SETS_COLUMN
                        .matcher(code)
                        .results()
                        .forEach(set -> setByTriggers.add(set.group(1).toLowerCase(Locale.ROOT)));
                add(code, SqlWrite.ofCode(code), link.name().owner());
            }
        }

        private ObjectName resolved(SqlName name, String database) {
            return new ObjectName(name.owner().isEmpty() && !home.isEmpty() ? database : name.owner(), name.name());
        }
    }
}
