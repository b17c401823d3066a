package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.proxy.sql.SqlName;
import io.tidemark.chaos.internal.tables.ObjectName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A database of SQL as a saved store. */
public final class SqlDatabase extends SavedStore<SqlState> {
    final SqlSession session;
    final IdTables idTables = new IdTables();
    final SqlReader reader;
    final UnsavedObjects unsaved;
    /** The requests of the application that wait for the lock of this store. They may hold locks on tables meanwhile. */
    final AtomicInteger waitingRequests = new AtomicInteger();

    /** The last definition of each table, also of one that is gone. */
    private final Map<String, SqlShape> shapes = new HashMap<>();
    /** The tables that were first saved after the test, so that its changes to them are not known. */
    private final Set<String> savedLate = new HashSet<>();

    private final SqlWatch watch;
    private volatile SqlState known = SqlState.EMPTY;
    private volatile boolean acceptsPlainText;
    private volatile SqlState end = SqlState.EMPTY;
    private Set<String> tablesAtLastLook = Set.of();
    private boolean isReplayed;

    public SqlDatabase(String name, SqlSession session) {
        super(name);
        this.session = session;
        this.reader = new SqlReader(session);
        this.unsaved = new UnsavedObjects(session);
        this.watch = new SqlWatch(session, reader, () -> known);
    }

    @Override
    public boolean isSameAs(SavedStore<?> other) {
        return other instanceof SqlDatabase database && identity().equals(database.identity());
    }

    private synchronized List<List<String>> identity() {
        return session.retrying("Reading", () -> session.query(session.dialect().identity()));
    }

    @Override
    SqlState read(Budget budget) {
        SqlState state = session.retrying("Reading", () -> {
            begin(budget.rest());
            if (!isReplayed
                    && session.dialect().product().hasDatabasesAsSchemas()
                    && !tablesAtLastLook.equals(shapes.keySet())) {
                SqlLinks links = new SqlLinks(session);
                saveToo(links.elsewhere(links.ofWrites(
                        shapes.values().stream().map(SqlShape::name).toList(), SqlReach.Verb.WRITES)));
                tablesAtLastLook = Set.copyOf(shapes.keySet());
            }
            return known;
        });
        state.tables().forEach((table, rows) -> budget.spend(name, rows.size(), rows.characters()));
        if (waitingRequests.get() == 0) {
            unread.putAll(state.unread());
        }
        return state;
    }

    /** Begins a transaction, and reads in it. */
    SqlState begin(Budget budget) throws SQLException {
        known = reader.begin(known, budget);
        shapes.putAll(reader.tables());
        return known;
    }

    /**
     * Saves tables in other databases of a MySQL server, in the open transaction. Their rows count for all earlier checkpoints.
     *
     * @return what adds them to a state
     */
    UnaryOperator<SqlState> saveToo(Set<ObjectName> tables) throws SQLException {
        if (!reader.include(tables)) {
            return UnaryOperator.identity();
        }
        SqlState now = reader.readAll(known, new Budget());
        Map<String, SqlShape> added = reader.tables();
        added.keySet().removeAll(shapes.keySet());
        known = now;
        shapes.putAll(added);
        if (isReplayed) {
            savedLate.addAll(added.keySet());
            added.values()
                    .forEach(
                            table -> unread.put(
                                    table.name().toString(),
                                    "it is in another database than that of the URL, so it is undone but not compared. Check it in the test"));
        }
        UnaryOperator<SqlState> amendment = state -> {
            Map<String, String> reasons = new TreeMap<>(now.unread());
            reasons.keySet().retainAll(added.keySet());
            reasons.putAll(state.unread());
            return new SqlState(state.with(now, added::containsKey).tables(), reasons);
        };
        amend(amendment);
        end = amendment.apply(end);
        return amendment;
    }

    @Override
    List<RowChange> changes(SqlState from, SqlState to) {
        return from.changesTo(to);
    }

    @Override
    List<Place> places(SqlState from, SqlState to) {
        List<Place> places = new ArrayList<>();
        from.changesTo(to).stream()
                .filter(change -> !savedLate.contains(change.table()))
                .collect(Collectors.groupingBy(RowChange::table, TreeMap::new, Collectors.toList()))
                .forEach((table, changes) -> {
                    if (isIdTable(table)) {
                        reliedOn.add("the table " + table + " only gives out ids, as a sequence does");
                        return;
                    }
                    List<Effect> effects = changes.stream()
                            .map(change -> (change.after() == null ? from : to)
                                    .shapeOf(table)
                                    .effectOf(change))
                            .toList();
                    SqlShape shape = (to.tables().containsKey(table) ? to : from).shapeOf(table);
                    places.add(new Place(table, name, Place.Kind.TABLE, effects, shape.generated()));
                    shape.columns().stream()
                            .filter(column -> column.type().equals("oid"))
                            .forEach(
                                    column -> unread.put(
                                            table + "." + column.field(),
                                            "it refers to large objects, whose content is not read. Use the type bytea or text"));
                });
        return places;
    }

    boolean isIdTable(String table) {
        SqlShape shape = shapes.get(table);
        return shape != null && idTables.has(shape.name());
    }

    private SqlShape shapeOf(String table) {
        return Objects.requireNonNull(shapes.get(table));
    }

    ObjectName nameOf(String table) {
        return shapeOf(table).name();
    }

    /** Returns the key of a row for a message. A key that is text may be a secret. */
    String keyOf(RowChange change) {
        Predicate<SqlShape.Column> isShown =
                column -> column.isKey() && column.type().matches(".*int|integer|uuid");
        return String.join(
                " ", shapeOf(change.table()).shown(change.row(), isShown).values());
    }

    /** Returns the table and the whole key of a row that the application has written. */
    String nameOfRow(RowChange change) {
        Map<String, String> key = shapeOf(change.table()).shown(change.row(), SqlShape.Column::isKey);
        return key.isEmpty()
                ? "a row of " + change.table()
                : "the row (" + String.join(", ", key.values()) + ") of " + change.table();
    }

    /** Returns the state at the last reading. Thread-safe. */
    SqlState known() {
        return known;
    }

    /** Returns the state in which the test has left it. */
    SqlState end() {
        return end;
    }

    /** Returns true if the test has left rows in a table that these statements name. */
    boolean hasRowsIn(String statements) {
        return SqlName.readBy(statements.replaceAll("(?i) if exists", "")).stream()
                .map(table -> new ObjectName(table.owner(), table.name()))
                .anyMatch(table -> end.tables().values().stream()
                        .anyMatch(rows -> rows.size() > 0 && rows.shape().name().mayBe(table)));
    }

    boolean acceptsPlainText() {
        return acceptsPlainText;
    }

    @Override
    StoreReplays<SqlState> replays(SqlState last, List<RowChange> ownRun, SavedStores.Terms terms) {
        isReplayed = true;
        end = last;
        terms.announce(name, session.retrying("Reading", session::describe));
        acceptsPlainText = session.retrying("Reading", () -> session.dialect().acceptsPlainText(session));
        watch.connect();
        unsaved.onEndOfTest();
        return new SqlReplays(this, watch, ownRun, terms);
    }

    @Override
    public synchronized void close() {
        watch.close();
        session.close();
    }
}
