package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.internal.content.fields.Times;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out from values and statements, never from names, that a field of a place needs no comparison. */
record Evidence(Place place, Baseline baseline, Allowances allowances) {
    /** Returns why a field needs no comparison; nothing if it does. */
    Optional<String> about(String field) {
        if (allowances.ignores(place, field)) {
            return Optional.of("left out by the test");
        }
        if (place.generated().contains(field)) {
            return Optional.of("the database generates these values");
        }
        if (baseline.isLock(place, field)) {
            return Optional.of("the statement uses this column as an optimistic lock");
        }
        if (followsTheClock(field)) {
            return Optional.of("these values follow the clock");
        }
        return isCursor(field)
                ? Optional.of("these values follow the offsets of the input, or the generated ids of another table")
                : Optional.empty();
    }

    /** Returns true if the values of a field were not the same throughout the baseline. */
    boolean hasChanged(String field) {
        return baseline.statesOf(place).stream()
                        .map(state -> state.effects().stream()
                                .map(effect -> effect.key() + " " + effect.valuesAt(field))
                                .sorted()
                                .toList())
                        .distinct()
                        .count()
                > 1;
    }

    /**
     * Returns true if the rows that were written have data beside their key and the fields that evidence accounts for. The time of
     * a change says nothing about that data. A row with a cursor is accounted for as a whole.
     */
    boolean hidesOverwrittenData() {
        Set<Effect> earlier = new HashSet<>(baseline.first().stateOf(place).effects());
        List<Effect> written =
                place.effects().stream().filter(row -> !earlier.contains(row)).toList();
        return place.paths().stream().noneMatch(field -> hasChanged(field) && isCursor(field))
                && place.paths().stream()
                        .filter(field -> about(field).isEmpty())
                        .anyMatch(field -> written.stream()
                                .anyMatch(row -> !Contents.isEmpty(field, row)
                                        && !row.valuesAt(field).stream().allMatch(row.key()::contains)));
    }

    private boolean followsTheClock(String field) {
        Set<Effect> earlier = new HashSet<>(baseline.first().stateOf(place).effects());
        List<String> written = baseline.statesOf(place).stream()
                .flatMap(state -> state.effects().stream())
                .filter(effect -> !earlier.contains(effect) && !Contents.isEmpty(field, effect))
                .flatMap(effect -> effect.valuesAt(field).stream())
                .distinct()
                .toList();
        Times times = baseline.times();
        return !written.isEmpty()
                && written.stream().allMatch(value -> times.isTime(value) && times.areSame(value, written.getFirst()));
    }

    /** Offsets and generated ids have gaps, so no input adds a fixed amount to a cursor. */
    private boolean isCursor(String field) {
        if (baseline.isCounter(place, field)) {
            return false;
        }
        boolean isOffset = afterBatches()
                .allMatch(snapshot -> snapshot.samples().stream()
                        .filter(sample -> !Input.SOURCE.equals(sample.input().partition()))
                        .mapToLong(sample -> sample.input().offset())
                        .max()
                        .stream()
                        .anyMatch(offset -> Math.abs(greatest(snapshot.stateOf(place), field) - offset - 1) <= 1));
        return isOffset
                || baseline.last().places().values().stream()
                        .filter(other -> !other.name().equals(place.name()))
                        .anyMatch(other -> other.generated().stream()
                                .anyMatch(column -> afterBatches()
                                        .allMatch(snapshot -> greatest(snapshot.stateOf(place), field)
                                                == greatest(snapshot.stateOf(other), column))));
    }

    private Stream<Snapshot> afterBatches() {
        return baseline.snapshots().stream().skip(1);
    }

    private static double greatest(Place place, String field) {
        return place.effects().stream()
                // A document may have a list with the offset of each partition.
                .flatMap(effect -> effect.valuesAt(field).stream())
                .mapToDouble(value -> Gauge.sum(List.of(value)))
                .max()
                .orElse(Double.NaN);
    }
}
