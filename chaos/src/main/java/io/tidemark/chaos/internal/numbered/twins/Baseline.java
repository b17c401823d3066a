package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.proxy.sql.Statements;
import io.tidemark.internal.content.fields.Times;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Undisturbed work, from which the usual effects are learned.
 *
 * @param startMs when the first input of the run was sent
 * @param snapshots the state before the first batch of whole rounds, and after each batch
 * @param writes all that the proxy had seen by then
 * @param restless the places that change without input too
 * @param singles further rounds, if a table may have values that a round overwrites
 */
public record Baseline(
        long startMs, List<Snapshot> snapshots, List<Write> writes, Set<String> restless, List<Single> singles) {
    /** The state after the first input of a round, after the second if that was read, and after the rest. */
    public record Single(Snapshot alone, Optional<Snapshot> second, Snapshot completed) {}

    public Baseline(long startMs, List<Snapshot> snapshots, List<Write> writes, Set<String> restless) {
        this(startMs, snapshots, writes, restless, List.of());
    }

    public Baseline and(Single single) {
        return new Baseline(
                startMs,
                snapshots,
                writes,
                restless,
                Stream.concat(singles.stream(), Stream.of(single)).toList());
    }

    Snapshot first() {
        return snapshots.getFirst();
    }

    public Snapshot last() {
        return snapshots.getLast();
    }

    /** Returns true if a table that no statement names was found only after the first batch had begun. */
    public boolean hasLateTable() {
        return last().places().values().stream()
                .anyMatch(place -> place.kind() == Place.Kind.TABLE
                        && !first().places().containsKey(place.name())
                        && !writesTo(place));
    }

    /**
     * Returns true if the first batch has changed old rows of a large table, and the later ones no further rows. Only their digests
     * were known before, so that batch does not show what an input adds to each of them.
     */
    public static boolean hasLateRows(List<Snapshot> snapshots) {
        Snapshot last = snapshots.getLast();
        return last.places().values().stream().anyMatch(place -> {
            Place first = snapshots.get(0).stateOf(place);
            return first.size() == place.size()
                    && first.old().count() > place.old().count()
                    && snapshots.get(1).stateOf(place).old().count()
                            == place.old().count();
        });
    }

    List<Sample> samples() {
        return last().since(first());
    }

    Set<Long> numbers() {
        return samples().stream().map(Sample::number).collect(Collectors.toSet());
    }

    /** Returns the inputs at each position. */
    Collection<List<Sample>> twins() {
        return samples().stream()
                .collect(Collectors.groupingBy(Sample::position))
                .values();
    }

    /** Returns the values of each field of the input that has several, and repeats them in each round. */
    List<Set<String>> choices() {
        Map<String, Set<String>> values = new HashMap<>();
        samples()
                .forEach(sample -> sample.fields()
                        .forEach((path, own) -> values.computeIfAbsent(path, first -> new HashSet<>())
                                .addAll(own)));
        return values.values().stream()
                .filter(all -> all.size() > 1 && all.size() <= Rounds.SIZE)
                .toList();
    }

    List<Sample> batch(int number) {
        return snapshots.get(number).since(snapshots.get(number - 1));
    }

    IntStream batches() {
        return IntStream.range(1, snapshots.size());
    }

    List<Place> statesOf(Place place) {
        return snapshots.stream().map(snapshot -> snapshot.stateOf(place)).toList();
    }

    boolean hasChanged(Place place) {
        return statesOf(place).stream().anyMatch(state -> !state.hasContentOf(first().stateOf(place)));
    }

    /** Returns true if the work on input writes to a place, whether or not that leaves anything. */
    boolean writesTo(Place place) {
        return writes.stream()
                .anyMatch(write ->
                        !write.is(Write.Fact.ONLY_AT_START) && write.places().contains(place.name()));
    }

    /** Returns true if the application adds rows to a table and deletes them again, so that it has been empty. */
    boolean worksOff(Place place) {
        Set<Boolean> deletes = writes.stream()
                .filter(write -> write.places().contains(place.name())
                        && !write.is(Write.Fact.ONLY_AT_START)
                        && !write.is(Write.Fact.NEVER_CHANGED_A_ROW))
                .map(write -> Statements.startsWithDelete(write.name()))
                .collect(Collectors.toSet());
        return deletes.size() == 2 && statesOf(place).stream().anyMatch(state -> state.size() == 0);
    }

    /** Returns true for an optimistic lock. A statement may also compare and set an amount, so its name has to agree. */
    boolean isLock(Place place, String path) {
        return mayBeLock(place, path) && Doubts.isBookkeeping(path);
    }

    /** Returns true if a statement sets a column and compares it with its old value. */
    boolean mayBeLock(Place place, String path) {
        return writes.stream()
                .anyMatch(write -> write.places().contains(place.name())
                        && write.lockColumns().contains(path));
    }

    /** Returns true if a statement adds to a column. */
    boolean isCounter(Place place, String path) {
        return writes.stream()
                .anyMatch(write -> write.places().contains(place.name())
                        && write.counters().contains(path));
    }

    /** Returns how far the clock may have moved between any two values up to a snapshot. */
    Times timesAt(Snapshot now) {
        return new Times(startMs, now.timeMs() - startMs);
    }

    Times times() {
        return timesAt(last());
    }

    /** Returns the same work with only a part of one place. */
    Baseline with(Place place, UnaryOperator<Place> part) {
        return new Baseline(
                startMs,
                snapshots.stream()
                        .map(snapshot -> {
                            Map<String, Place> places = new HashMap<>(snapshot.places());
                            places.put(place.name(), part.apply(snapshot.stateOf(place)));
                            return snapshot.with(places);
                        })
                        .toList(),
                writes,
                restless);
    }
}
