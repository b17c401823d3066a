package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.Services;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import io.tidemark.chaos.internal.numbered.twins.Write;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import io.tidemark.chaos.internal.proxy.sql.SqlName;
import io.tidemark.chaos.internal.proxy.sql.SqlWrite;
import io.tidemark.chaos.internal.proxy.sql.Statements;
import io.tidemark.chaos.internal.tables.Catalog;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.tables.TableNames;
import io.tidemark.chaos.internal.tables.TableScanner;
import io.tidemark.chaos.internal.time.SystemTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Reads the tables that the statements of the application touch. If a statement may touch any, it reads all small ones too.
 * Otherwise a {@link Survey} finds those that change beside them. */
final class SqlStore implements Store {
    private static final int MOST_UNNAMED_TABLES = 500;
    private static final Duration CATALOG_AGE = Duration.ofSeconds(2);

    private final String service;
    private final DatabaseLogins.Login login;
    private final Predicate<String> isIgnored;
    private final BooleanSupplier isProxied;
    private final Supplier<HeldTable> holders;
    private final TableNames names = new TableNames();
    private final Map<ObjectName, SqlTable> tables = new LinkedHashMap<>();
    private final Map<String, Optional<SqlWrite>> parsed = new HashMap<>();
    /** Has no entry for a request that writes no data. */
    private final Map<Services.Kind, Reach> reaches = new HashMap<>();

    private final Survey.Context surveys;
    private final Survey survey;
    private int firstTableCount = -1;
    private @Nullable Connection connection;
    private @Nullable TableScanner scanner;
    private @Nullable Catalog catalog;
    private long catalogNanos;
    private int kindsAtCatalog;

    /** Why nothing of it is read; empty if its kind of database can be. */
    private String unsupported = "";

    /**
     * @param isIgnored tells whether the test leaves out a table, or a column as {@code table.column}
     * @param isProxied tells whether the application reaches it through a gateway; if not, no statement shows what it writes
     */
    SqlStore(
            String service,
            DatabaseLogins.Login login,
            Predicate<String> isIgnored,
            BooleanSupplier isProxied,
            Supplier<HeldTable> holders,
            Survey.Context surveys) {
        this.surveys = surveys;
        this.survey = new Survey(id -> new SqlTable(holders, id, names.of(id)));
        this.holders = holders;
        this.service = service;
        this.login = login;
        this.isIgnored = isIgnored;
        this.isProxied = isProxied;
    }

    @Override
    public String service() {
        return service;
    }

    @Override
    public void read(List<Services.Sent> writes, long changes, boolean isFresh) throws SQLException {
        TableScanner open = connected();
        if (open == null) {
            return;
        }
        Catalog known = catalog(open, writes);
        Set<ObjectName> named = new LinkedHashSet<>();
        writes.stream()
                .flatMap(sent -> Stream.ofNullable(reaches.get(sent.kind())))
                .forEach(reach -> reach.targets().forEach(named::addAll));
        boolean isUnseen = !isProxied.getAsBoolean();
        boolean isWide = isUnseen || reaches.values().stream().anyMatch(Reach::isWide);
        Set<ObjectName> watched = new LinkedHashSet<>(named);
        if (isWide) {
            // Only its change shows that a procedure writes a table, also one that the test leaves out.
            known.tables().stream().limit(MOST_UNNAMED_TABLES).forEach(watched::add);
        } else {
            watched.removeIf(id -> isIgnored.test(names.of(id)));
        }
        Set<String> elsewhere = surveys.writtenByOthers();
        Predicate<ObjectName> hasWriter = id ->
                isWide || named.contains(id) || elsewhere.contains(id.name().toLowerCase(Locale.ROOT));
        survey.release(hasWriter).forEach(tables::remove);
        if (isFresh && surveys.occasion() != Survey.Occasion.AFTER_BASELINE) {
            List<ObjectName> unnamed = known.tables().stream()
                    .limit(MOST_UNNAMED_TABLES)
                    .filter(id -> !hasWriter.test(id) && !isIgnored.test(names.of(id)))
                    .toList();
            survey.read(open, unnamed, changes, surveys.occasion(), room());
        }
        survey.found(surveys.occasion()).forEach((id, table) -> {
            if (!writes.isEmpty()) {
                watched.add(id);
                tables.putIfAbsent(id, table);
            }
        });
        tables.keySet().retainAll(watched);
        long room = room();
        for (ObjectName id : watched) {
            SqlTable table = tables.computeIfAbsent(id, first -> new SqlTable(holders, id, names.of(id)));
            room += table.heldBytes();
            // Without a gateway, a write can have come at any time.
            table.read(open, isUnseen && isFresh ? SystemTime.nanos() : changes, isFresh, named.contains(id), room);
            room -= table.heldBytes();
        }
    }

    private long room() {
        return WHOLE_BYTES
                - tables.values().stream().mapToLong(SqlTable::heldBytes).sum();
    }

    private @Nullable TableScanner connected() throws SQLException {
        if (scanner == null && unsupported.isEmpty()) {
            Connection opened = login.connect();
            connection = opened;
            scanner = TableScanner.on(opened).orElse(null);
            if (scanner == null) {
                unsupported = "rows in " + opened.getMetaData().getDatabaseProductName()
                        + " are not read, because that could block the application";
                disconnect();
            }
        }
        return scanner;
    }

    /** A new kind of statement may define a table, or be the first to use one. */
    private Catalog catalog(TableScanner open, List<Services.Sent> writes) throws SQLException {
        Catalog last = catalog;
        if (last != null && writes.size() == kindsAtCatalog && !SystemTime.hasPassed(CATALOG_AGE, catalogNanos)) {
            return last;
        }
        Catalog now = open.catalog();
        catalog = now;
        firstTableCount = firstTableCount < 0 ? now.tables().size() : firstTableCount;
        catalogNanos = SystemTime.nanos();
        kindsAtCatalog = writes.size();
        // A table that is not read takes its name too, so that a name does not depend on what is written.
        now.plain().forEach(names::of);
        for (Services.Sent sent : writes) {
            if (sent.kind().language() == Language.SQL) {
                sqlOf(sent.kind()).ifPresent(sql -> reaches.put(sent.kind(), Reach.of(sql, now)));
            } else {
                reaches.put(sent.kind(), Reach.UNKNOWN);
            }
        }
        return now;
    }

    private Optional<SqlWrite> sqlOf(Services.Kind kind) {
        return parsed.computeIfAbsent(kind.statement(), SqlWrite::of);
    }

    @Override
    public List<Place> places() {
        return tables.entrySet().stream()
                .flatMap(table -> table.getValue().place().stream()
                        .map(place ->
                                survey.hasFound(table.getKey()) ? place.with(Set.of(Place.Trait.UNNAMED)) : place))
                .toList();
    }

    @Override
    public List<String> names() {
        return catalog == null
                ? List.of()
                : catalog.plain().stream().map(names::of).toList();
    }

    /** Returns the names of the tables that are not read, because somebody else writes them. */
    Stream<String> foreign() {
        return survey.foreign().stream().map(names::of);
    }

    @Override
    public List<Write> describe(List<Services.Sent> writes) {
        String reason = unsupported.isEmpty() ? "the test has not been able to connect to " + service : unsupported;
        Set<ObjectName> certain = reaches.values().stream()
                .flatMap(reach -> reach.targets().stream())
                .filter(meant -> meant.size() == 1)
                .map(meant -> meant.getFirst())
                .collect(Collectors.toSet());
        return writes.stream()
                .flatMap(sent -> {
                    Reach reach = reaches.get(sent.kind());
                    if (leavesFilledTables(sent)) {
                        return Stream.of(new Write(
                                Writes.nameOf(sent.kind()),
                                service,
                                Set.of(),
                                Set.of(),
                                "[" + Writes.nameOf(sent.kind()) + "] leaves more and more new tables",
                                Writes.factsOf(sent, false)));
                    }
                    return reach == null
                            ? Writes.withoutReader(sent, reason).stream()
                            : Stream.of(describe(sent, reach, certain));
                })
                .toList();
    }

    /** Returns true for CREATE TABLE AS, if the database has gained more tables than a schema does by chance. */
    private boolean leavesFilledTables(Services.Sent sent) {
        return catalog != null
                && Statements.fillsNewTable(sent.kind().statement())
                && catalog.tables().size() - firstTableCount >= Rounds.SIZE;
    }

    private Write describe(Services.Sent sent, Reach reach, Set<ObjectName> certain) {
        SqlWrite sql = sqlOf(sent.kind()).orElse(null);
        Set<ObjectName> ids = new LinkedHashSet<>();
        reach.targets().forEach(meant -> ids.addAll(chosen(meant, certain)));
        Set<String> locks = sql == null || ids.size() != 1
                ? Set.of()
                : tableOf(ids.iterator().next())
                        .map(table -> table.lockColumns(sql.set(), sql.compared()))
                        .orElse(Set.of());
        if (reach.isWide()) {
            tables.keySet().stream().filter(this::hasChanged).forEach(ids::add);
        }
        boolean leavesTables = sql != null && sql.leavesTables();
        Set<Write.Fact> facts = Writes.factsOf(sent, ids.isEmpty() && !reach.isWide() && !leavesTables);
        if (sent.hasChangedNoRow() && sql != null && sql.isCounted() && !reach.isWide()) {
            facts.add(Write.Fact.NEVER_CHANGED_A_ROW);
        }
        Set<String> places = ids.stream().map(names::of).collect(Collectors.toCollection(TreeSet::new));
        places.addAll(reach.missing());
        String unread = leavesTables ? "it writes to something that is no table" : gapOf(reach, ids);
        return new Write(
                Writes.nameOf(sent.kind()),
                service,
                places,
                locks,
                unread,
                facts,
                sql == null ? Set.of() : sql.counters());
    }

    /** Of tables with one name, a statement without a schema writes those that change without another cause. */
    private List<ObjectName> chosen(List<ObjectName> meant, Set<ObjectName> certain) {
        List<ObjectName> changed = meant.stream()
                .filter(id -> hasChanged(id) && (id.equals(meant.getFirst()) || !certain.contains(id)))
                .toList();
        return changed.isEmpty() ? meant.subList(0, 1) : changed;
    }

    private String gapOf(Reach reach, Set<ObjectName> ids) {
        if (!reach.missing().isEmpty()) {
            return "the test finds no table " + reach.missing().getFirst() + " with its login to " + service;
        }
        String ofOwn = firstGap(ids.stream());
        if (!ofOwn.isEmpty() || !reach.isWide() || catalog == null) {
            return ofOwn;
        }
        String ofAny = catalog.tables().size() > MOST_UNNAMED_TABLES
                ? "only the first " + MOST_UNNAMED_TABLES + " are read"
                : firstGap(tables.keySet().stream());
        return ofAny.isEmpty() ? "" : "it may write any table, and " + ofAny;
    }

    private String firstGap(Stream<ObjectName> ids) {
        return ids.filter(id -> !isIgnored.test(names.of(id)))
                .flatMap(id -> tableOf(id).stream()
                        .map(table -> table.gap(column -> isIgnored.test(names.of(id) + "." + column))))
                .filter(gap -> !gap.isEmpty())
                .findFirst()
                .orElse("");
    }

    private Optional<SqlTable> tableOf(ObjectName id) {
        return Optional.ofNullable(tables.get(id));
    }

    private boolean hasChanged(ObjectName id) {
        return tableOf(id).filter(SqlTable::hasChanged).isPresent();
    }

    @Override
    public void findNumbers(List<Services.Kind> requests, UsedNumbers numbers) throws SQLException {
        TableScanner open = connected();
        Catalog known = catalog;
        if (open == null || known == null) {
            return;
        }
        for (Map.Entry<ObjectName, SqlTable> table : tables.entrySet()) {
            if (table.getValue()
                    .place()
                    .filter(place -> place.old().count() > 0)
                    .isPresent()) {
                scanOnce(open, table.getKey(), HeldTable.MOST_ROWS, numbers);
            }
        }
        for (Services.Kind request : requests) {
            for (SqlName word : SqlName.allIn(request.statement())) {
                for (ObjectName id : known.find(word.owner(), word.name(), word.isQuoted())) {
                    if (tableOf(id).flatMap(SqlTable::place).isEmpty()) {
                        scanOnce(open, id, UsedNumbers.MOST_QUERIED_ROWS, numbers);
                    }
                }
            }
        }
    }

    private void scanOnce(TableScanner open, ObjectName id, int mostRows, UsedNumbers numbers) throws SQLException {
        List<Object> source = List.of(service, id, mostRows);
        if (numbers.isScanned(source)) {
            return;
        }
        try {
            TableScanner.Shape shape = open.describe(id, id.name());
            Map<String, String> _ = open.scan(id, mostRows, row -> {
                for (int index = 0; index < row.size(); index++) {
                    if (!shape.times()
                            .contains(shape.empty().columns().get(index).name())) {
                        numbers.add(row.get(index));
                    }
                }
                return true;
            });
        } catch (TableScanner.UnreadableException e) {
            LoggerFactory.getLogger(SqlStore.class).debug("The ids in {} are unknown", id.name(), e);
        }
        numbers.onScanned(source);
    }

    @Override
    public void disconnect() {
        Connection open = connection;
        TableScanner reading = scanner;
        connection = null;
        scanner = null;
        try (open) {
            if (reading != null) {
                reading.close();
            }
        } catch (SQLException e) {
            LoggerFactory.getLogger(SqlStore.class).debug("The connection to {} did not close in order", service, e);
        }
    }
}
