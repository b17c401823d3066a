package io.tidemark.chaos.internal.stores;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The large objects and materialized views of a database. They are not undone, so only digests of them are kept. */
final class UnsavedObjects {
    private static final int MOST_NUMBERS = 5;

    private final SqlSession session;
    private Digests atEnd = new Digests(Map.of(), Map.of());

    private record Digests(Map<String, String> largeObjects, Map<String, String> views) {}

    UnsavedObjects(SqlSession session) {
        this.session = session;
    }

    void onEndOfTest() {
        atEnd = read();
    }

    private Digests read() {
        return session.retrying("Reading", () -> {
            SqlDialect dialect = session.dialect();
            dialect.begin(session);
            return new Digests(dialect.largeObjects(session), dialect.materializedViews(session));
        });
    }

    /** Runs an undo in the open transaction, and takes it back if it has deleted or changed a large object of the test. */
    SqlState sparingLargeObjects(SqlSession.Work<SqlState> undo, Supplier<SqlUndo.Stuck> refusal) throws SQLException {
        if (atEnd.largeObjects().isEmpty()) {
            return undo.run();
        }
        SqlDialect dialect = session.dialect();
        String writes = dialect.largeObjectWrites(session);
        Savepoint start = session.connection().setSavepoint();
        SqlState undone = undo.run();
        if (writes.equals(dialect.largeObjectWrites(session))) {
            return undone;
        }
        // The digests cost much, so those from before the undo are read only now.
        Map<String, String> after = dialect.largeObjects(session);
        session.connection().rollback(start);
        if (differing(dialect.largeObjects(session), after).anyMatch(atEnd.largeObjects()::containsKey)) {
            throw refusal.get();
        }
        return undo.run();
    }

    /** Returns the names of those that are not as the test has left them, such as {@code the materialized view overview}. */
    List<String> differences() {
        Digests now = read();
        List<String> names = new ArrayList<>();
        differing(atEnd.largeObjects(), now.largeObjects())
                .collect(Collectors.groupingBy(
                        number -> !atEnd.largeObjects().containsKey(number)
                                ? "new"
                                : now.largeObjects().containsKey(number) ? "changed" : "deleted",
                        TreeMap::new,
                        Collectors.toList()))
                .forEach((kind, numbers) -> names.add("the " + kind + " large object"
                        + (numbers.size() == 1 ? " " : "s ")
                        + numbers.stream().limit(MOST_NUMBERS).collect(Collectors.joining(", "))
                        + (numbers.size() > MOST_NUMBERS ? " and " + (numbers.size() - MOST_NUMBERS) + " more" : "")));
        differing(atEnd.views(), now.views()).forEach(view -> names.add("the materialized view " + view));
        return names;
    }

    private static Stream<String> differing(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !Objects.equals(one.get(name), other.get(name)));
    }
}
