package io.tidemark.chaos.judge.read;

import io.tidemark.chaos.gateway.redis.RedisReader;
import io.tidemark.chaos.judge.effects.Effect;
import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.observe.Services;
import io.tidemark.chaos.judge.run.DatabaseLogins;
import io.tidemark.effects.Table;
import io.tidemark.effects.TableReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Reads the tables of one database or Redis server, on a connection of its own. */
final class TablePlaces implements AutoCloseable {
    static final int MOST_ROWS = 20_000;

    private static final int MOST_FAILURES = 3;

    private final String service;
    private final Opener opener;
    private final RowEffects rows = new RowEffects();
    private final Map<String, Converted> converted = new LinkedHashMap<>();
    private @Nullable Source source;
    private List<String> gaps = List.of();
    private int failures;
    private @Nullable Exception failure;

    private record Converted(Table table, Map<List<String>, Effect> byRow, Place place) {}

    private record Source(Callable<List<Table>> tables, Supplier<List<String>> gaps, AutoCloseable connection) {}

    private interface Opener {
        Source open() throws SQLException;
    }

    private TablePlaces(String service, Opener opener) {
        this.service = service;
        this.opener = opener;
    }

    static TablePlaces of(String service, DatabaseLogins.Login login) {
        return new TablePlaces(service, () -> {
            Connection connection = login.connect();
            TableReader reader = new TableReader(connection, MOST_ROWS);
            return new Source(reader::read, reader::gaps, () -> {
                try (connection) {
                    reader.close();
                }
            });
        });
    }

    static TablePlaces of(Services.Redis redis) {
        return new TablePlaces(redis.service(), () -> {
            RedisReader reader = new RedisReader(redis.address(), redis.login(), MOST_ROWS);
            return new Source(reader::read, reader::gaps, reader);
        });
    }

    /** Returns the tables. If they cannot be read now, returns them as they were. */
    List<Place> read() {
        try {
            Source open = source == null ? opener.open() : source;
            source = open;
            List<Table> tables = open.tables().call();
            gaps = open.gaps().get();
            converted.keySet().retainAll(tables.stream().map(Table::name).toList());
            tables.forEach(table -> converted.compute(
                    table.name(), (name, old) -> old != null && old.table().equals(table) ? old : convert(table, old)));
            failures = 0;
        } catch (Exception e) {
            close();
            failure = e;
            failures++;
        }
        return converted.values().stream().map(Converted::place).toList();
    }

    private Converted convert(Table table, @Nullable Converted old) {
        Map<List<String>, Effect> known =
                old != null && old.table().columns().equals(table.columns()) ? old.byRow() : Map.of();
        Map<List<String>, Effect> byRow = new HashMap<>();
        List<Effect> effects = table.rows().stream()
                .map(row -> byRow.computeIfAbsent(
                        row, first -> known.containsKey(row) ? known.get(row) : rows.effectOf(table, row)))
                .toList();
        Set<String> generated = table.columns().stream()
                .filter(Table.Column::isGenerated)
                .map(Table.Column::name)
                .collect(Collectors.toSet());
        return new Converted(table, byRow, new Place(table.name(), service, Place.Kind.TABLE, effects, generated));
    }

    List<String> gaps() {
        return gaps;
    }

    /** Returns why it has failed several times in a row. */
    Optional<Exception> failure() {
        return failures >= MOST_FAILURES ? Optional.ofNullable(failure) : Optional.empty();
    }

    @Override
    public void close() {
        Source open = source;
        source = null;
        try {
            if (open != null) {
                open.connection().close();
            }
        } catch (Exception e) {
            LoggerFactory.getLogger(TablePlaces.class).debug("The connection to {} did not close in order", service, e);
        }
    }
}
