package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.tables.ObjectName;
import io.tidemark.chaos.internal.tables.Table;
import io.tidemark.chaos.internal.tables.TableScanner;
import io.tidemark.chaos.internal.time.SystemTime;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One table of a database that is read again and again. */
final class SqlTable {

    /** A table that a statement names may take so much, however much the others have taken. */
    private static final long LEAST_ROOM = 1 << 20;

    private final Supplier<HeldTable> holders;
    private final ObjectName id;
    private final String name;
    private Pace pace = new Pace();
    private HeldTable held;
    private TableScanner.@Nullable Shape shape;
    private Map<String, String> columnGaps = Map.of();

    private boolean wasNamed;

    private long changesAtScan = -1;

    /** The count of changes at which two readings have differed, and when. The statement behind that may not be counted yet. */
    private long changesAtSurprise = -1;

    private long surpriseNanos;
    private boolean hasChangedAtRest;

    /** Why the last reading has failed; empty if it has not. */
    private String failure = "";

    SqlTable(Supplier<HeldTable> holders, ObjectName id, String name) {
        this.holders = holders;
        this.id = id;
        this.name = name;

        this.held = holders.get();
    }

    /**
     * @param isNamed true if a statement names it, so that it is worth reading even if it is large
     * @param room the memory that it may take if it is held whole
     */
    void read(TableScanner scanner, long changes, boolean isFresh, boolean isNamed, long room) throws SQLException {
        if (isNamed && !wasNamed && !held.excess().isEmpty()) {
            held = holders.get();
            pace = new Pace();
        }
        wasNamed |= isNamed;
        hasChangedAtRest |= changes == changesAtSurprise && SystemTime.hasPassed(Timing.MOMENT, surpriseNanos);
        if (!held.excess().isEmpty() || !(pace.isDue(changes, isFresh) || (isFresh && !failure.isEmpty()))) {
            return;
        }
        long startNanos = SystemTime.nanos();
        Place before = held.place();
        try {
            TableScanner.Shape now = scanner.describe(id, name);
            shape = now;
            int most = wasNamed ? HeldTable.MOST_ROWS : Store.MOST_UNNAMED_ROWS;
            if (held.place() == null && scanner.count(id, most) > most) {
                held.giveUp(HeldTable.tooManyRows(most));
            } else if (!scan(scanner, now.empty(), room)) {
                var _ = scan(scanner, now.empty(), room);
            }

            failure = "";
        } catch (TableScanner.UnreadableException e) {
            failure = String.valueOf(e.getMessage());
        }
        if (changes == changesAtScan
                && changes != changesAtSurprise
                && before != null
                && !before.equals(held.place())) {
            changesAtSurprise = changes;
            surpriseNanos = SystemTime.nanos();
        }
        changesAtScan = changes;
        pace.onRead(changes, startNanos);
    }

    /** Returns false if it has to be repeated. */
    private boolean scan(TableScanner scanner, Table empty, long room)
            throws SQLException, TableScanner.UnreadableException {
        long endNanos = SystemTime.nanos() + TimeUnit.SECONDS.toNanos(TableScanner.SCAN_SECONDS);
        HeldTable.Reading reading = held.beginReading(
                empty.columns().stream().map(Table.Column::name).toList(),
                wasNamed ? Math.max(room, LEAST_ROOM) : room);

        columnGaps = scanner.scan(id, HeldTable.MOST_ROWS + 1, row -> {
            if (SystemTime.nanos() - endNanos > 0) {
                held.giveUp("reading it takes more than " + TableScanner.SCAN_SECONDS + " s");
            }
            return reading.add(row);
        });
        return reading.end(
                empty, (one, other) -> Arrays.compare(one.toArray(String[]::new), other.toArray(String[]::new)));
    }

    Optional<Place> place() {
        return Optional.ofNullable(failure.isEmpty() ? held.place() : null)
                .map(place -> shape == null ? place : place.withFloats(shape.floats()));
    }

    boolean hasChanged() {
        return held.hasChanged();
    }

    /** Returns true if it has changed while the application sent no write, and got no answer to one. */
    boolean hasChangedAtRest() {
        return hasChangedAtRest;
    }

    long heldBytes() {
        return held.heldBytes();
    }

    /** Returns why a write to it may go unseen; empty if it cannot. */
    String gap(Predicate<String> isIgnoredColumn) {
        String why = held.excess().isEmpty() ? failure : held.excess();
        if (!why.isEmpty()) {
            return "the table " + name + " is not read, because " + why;
        }
        return columnGaps.entrySet().stream()
                .filter(gap -> !isIgnoredColumn.test(gap.getKey()))
                .map(gap -> "the column " + name + "." + gap.getKey() + " is not read in full, because it "
                        + gap.getValue())
                .findFirst()
                .orElse("");
    }

    /**
     * Returns the column that an update uses as an optimistic lock. A statement that changes only what it compares, or beside it
     * only a time, is the compare-and-set of a value. So is one that compares several numbers or times.
     */
    Set<String> lockColumns(Set<String> set, Set<String> compared) {
        TableScanner.Shape known = shape;
        if (known == null) {
            return Set.of();
        }
        Set<String> locks = new TreeSet<>(known.times());
        known.empty().columns().stream().filter(Table.Column::isNumber).forEach(column -> locks.add(column.name()));
        locks.retainAll(compared);
        List<String> keys = known.empty().keyColumns();
        locks.removeIf(keys::contains);
        boolean setsOther = set.stream()
                .anyMatch(column -> !compared.contains(column) && !known.times().contains(column));
        return setsOther && locks.size() == 1 ? locks : Set.of();
    }
}
