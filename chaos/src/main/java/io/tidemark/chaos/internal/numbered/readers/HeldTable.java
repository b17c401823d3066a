package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.OldRows;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.tables.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Follows one table in bounded memory. A table that is small at its first reading is held whole. Of a larger one, the rows of that
 * reading are held as digests, and only those that differ from them as effects. The first reading comes after the first write,
 * so a row with the number of an input is held as an effect from the start.
 */
final class HeldTable {
    static final int MOST_ROWS = 1_000_000;
    static final int MOST_WHOLE_ROWS = 2_000;

    private static final int MOST_EFFECTS = 50_000;
    private static final long MOST_WHOLE_BYTES = 4 << 20;
    private static final long MOST_EFFECT_BYTES = 48 << 20;

    /** About what a field of an effect takes beside its text. */
    private static final int FIELD_BYTES = 120;

    private final String service;
    private final Predicate<String> hasInputNumber;
    private final RowEffects converter = new RowEffects();
    private Map<List<String>, Effect> byRow = Map.of();
    private @Nullable Table shape;
    private @Nullable OldDigests digests;
    private @Nullable Place place;
    private OldRows old = OldRows.NONE;
    private long heldBytes;
    private boolean hasChanged;

    /** True if old rows have gone, so that the next reading has to add up the others. */
    private boolean needsSums = true;

    /** Why it has been given up; empty if it has not. */
    private String excess = "";

    /** @param hasInputNumber tells whether a cell has a number that an input may have */
    HeldTable(String service, Predicate<String> hasInputNumber) {
        this.hasInputNumber = hasInputNumber;
        this.service = service;
    }

    /** @param room the memory that a first reading may take for whole rows */
    Reading beginReading(List<String> columns, long room) {
        return new Reading(columns, Math.min(room, MOST_WHOLE_BYTES));
    }

    /** Returns it as of the last complete reading; null if there is none. */
    @Nullable
    Place place() {
        return place;
    }

    long heldBytes() {
        return heldBytes;
    }

    /** Returns true if two readings have differed. */
    boolean hasChanged() {
        return hasChanged;
    }

    /** Returns which limit it has passed; empty if none. Such a table is never read again. */
    String excess() {
        return excess;
    }

    void giveUp(String why) {
        excess = why;
        byRow = Map.of();
        digests = null;
        place = null;
        heldBytes = 0;
    }

    static String tooManyRows(int most) {
        return "it has more than " + most + " rows";
    }

    /** One pass over all rows. One that is not ended changes nothing. */
    final class Reading {
        private final List<String> columns;
        private final long wholeBytes;
        private final List<List<String>> rows = new ArrayList<>();
        private final Sums sums = new Sums();
        private final @Nullable OldDigests known = digests;
        private LongStream.@Nullable Builder firstDigests;
        private long bytes;
        private long count;

        private Reading(List<String> columns, long wholeBytes) {
            this.columns = columns;
            this.wholeBytes = wholeBytes;
            if (known != null) {
                known.beginReading();
            }
        }

        /** Returns false if the table has passed a limit. */
        boolean add(List<String> row) {
            if (++count > MOST_ROWS) {
                giveUp(tooManyRows(MOST_ROWS));
            } else if (firstDigests != null) {
                addOld(firstDigests, row);
            } else if (known != null && known.size() > 0 && known.find(Table.digestOf(row))) {
                if (needsSums) {
                    sums.add(columns, row);
                }
            } else if (excess.isEmpty()) {
                hold(row);
            }
            return excess.isEmpty();
        }

        long heldBytes() {
            return bytes;
        }

        private void keep(List<String> row) {
            rows.add(row);
            for (String cell : row) {
                bytes += 2L * cell.length()
                        + FIELD_BYTES
                                * (1 + cell.chars().filter(sign -> sign == ',').count());
            }
        }

        private void hold(List<String> row) {
            keep(row);
            if (known == null && (rows.size() > MOST_WHOLE_ROWS || bytes > wholeBytes)) {
                LongStream.Builder all = LongStream.builder();
                List<List<String>> first = List.copyOf(rows);
                rows.clear();
                bytes = 0;
                first.forEach(one -> addOld(all, one));
                firstDigests = all;
            } else if (rows.size() > MOST_EFFECTS || bytes > MOST_EFFECT_BYTES) {
                giveUp("more than " + MOST_EFFECTS + " rows or " + (MOST_EFFECT_BYTES >> 20)
                        + " MB of it are new or have changed");
            }
        }

        private void addOld(LongStream.Builder all, List<String> row) {
            if (rows.size() < MOST_WHOLE_ROWS
                    && bytes < wholeBytes
                    && row.stream().anyMatch(hasInputNumber)) {
                keep(row);
            } else {
                all.add(Table.digestOf(row));
                sums.add(columns, row);
            }
        }

        /**
         * Returns false if the table must be read once more, because old rows have gone.
         *
         * @param empty the table without its rows
         * @param order of the effects; equal ones keep the order in which they came
         */
        boolean end(Table empty, Comparator<List<String>> order) {
            if (!excess.isEmpty()) {
                return true;
            }
            OldDigests now = known != null
                    ? known.remaining()
                    : new OldDigests(
                            firstDigests == null
                                    ? new long[0]
                                    : firstDigests.build().toArray());
            boolean hasShrunk = known != null && now.size() < known.size();
            if (hasShrunk && !needsSums) {
                needsSums = true;
                return false;
            }
            if (needsSums) {
                old = now.size() == 0 ? OldRows.NONE : new OldRows(now.size(), sums.byPath());
            }
            needsSums = hasShrunk;
            digests = now;
            heldBytes = bytes;
            rows.sort(order);
            convert(empty, rows);
            return true;
        }
    }

    private void convert(Table empty, List<List<String>> rows) {
        Map<List<String>, Effect> known = empty.equals(shape) ? byRow : Map.of();
        Map<List<String>, Effect> current = new HashMap<>();
        List<Effect> effects = rows.stream()
                .map(row -> current.computeIfAbsent(row, first -> {
                    Effect effect = known.get(row);
                    return effect == null ? converter.effectOf(empty, row) : effect;
                }))
                .toList();
        Set<String> generated = empty.columns().stream()
                .filter(Table.Column::isGenerated)
                .map(Table.Column::name)
                .collect(Collectors.toSet());
        Place next = new Place(empty.name(), service, Place.Kind.TABLE, effects, generated, Set.of(), old);
        if (!next.equals(place)) {
            hasChanged |= place != null;
            place = next;
        }
        shape = empty;
        byRow = current;
    }
}
