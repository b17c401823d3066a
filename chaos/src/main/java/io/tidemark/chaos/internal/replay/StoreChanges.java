package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.run.Services;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.stores.Checkpoint;
import io.tidemark.chaos.internal.stores.SavedStores;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the stores through the replays of one test: reads what has changed since the input of each. */
final class StoreChanges {
    /** A statement may take effect some time after its connection has broken. */
    private static final Duration STALE = Duration.ofSeconds(1);

    private final SavedStores stores;
    private Optional<Traffic> traffic = Optional.empty();
    private @Nullable Checkpoint begin;
    private List<Place> changes = List.of();
    private long changesAtRead = -1;
    private long readNanos;

    /** The tables that an instance changes whenever it starts. */
    private final Set<String> writtenAtStart = new TreeSet<>();

    private final Set<Effect> ofStarts = new HashSet<>();

    private final Checkpoint beforeTest;

    StoreChanges(SavedStores stores, Checkpoint beforeTest) {
        this.beforeTest = beforeTest;
        this.stores = stores;
    }

    private List<Services.Sent> writes() {
        return traffic.map(seen -> seen.services().writes()).orElse(List.of());
    }

    /** Says which replay is open. */
    void follow(Traffic next) {
        traffic = Optional.of(next);
    }

    /** Returns those that the instances change whenever they start, as with sample data. */
    Set<String> writtenAtStart() {
        return writtenAtStart;
    }

    /** Runs the start of an instance that has no input meanwhile. What it writes to the usual tables of a start is no outcome. */
    void during(Runnable start) {
        Checkpoint before = stores.save();
        try {
            start.run();
        } finally {
            noteStart(before, stores.save());
        }
    }

    private void noteStart(Checkpoint before, Checkpoint after) {

        stores.changes(before, after).stream()
                .filter(table -> writtenAtStart.contains(table.name()))
                .forEach(table -> ofStarts.addAll(table.effects()));
    }

    /**
     * Lets the outcome begin with the state after the start of the instances.
     *
     * @param hasHadRecords true if they have processed records again that the own run had finished, but not committed
     */
    void begin(Checkpoint restored, boolean hasHadRecords) {
        Checkpoint now = writes().isEmpty() ? restored : stores.save();
        List<Place> early = stores.changes(restored, now);
        ofStarts.clear();
        if (hasHadRecords && !early.isEmpty()) {
            stores.restore(restored);
            now = restored;
        } else {
            early.forEach(table -> writtenAtStart.add(table.name()));
            noteStart(restored, now);
        }
        begin = now;
        changesAtRead = -1;
    }

    /** Returns true if the instances have changed anything since they started. */
    boolean hasChangedSince(Checkpoint restored) {
        return !writes().isEmpty() && !stores.changes(restored, stores.save()).isEmpty();
    }

    /** Returns true if they have changed a row that the own run had written, as a relay does with what is left in an outbox. */
    boolean hasContinued(Checkpoint restored) {
        Set<List<String>> ofTest = rowsBetween(beforeTest, restored).collect(Collectors.toSet());
        return !writes().isEmpty() && rowsBetween(restored, stores.save()).anyMatch(ofTest::contains);
    }

    /** Returns the tables in which they have only changed or deleted rows, as a relay does with what an earlier test has left. */
    Set<String> workedOff(Checkpoint restored) {
        // Backwards, a new row is a deleted one.
        return stores.changes(stores.save(), restored).stream()
                .filter(table -> !table.paths().contains("(deleted)"))
                .map(Place::name)
                .collect(Collectors.toSet());
    }

    private Stream<List<String>> rowsBetween(Checkpoint from, Checkpoint to) {
        return stores.changes(from, to).stream()
                .flatMap(table -> table.effects().stream().map(row -> List.of(table.name(), row.key())));
    }

    /** Lets the outcome begin before the start of the instances, in the tables that the own run has written or left work in. */
    void beginBeforeStart(Checkpoint restored, Checkpoint end) {
        ofStarts.clear();
        if (!writes().isEmpty()) {
            Set<String> ofTest = Stream.concat(rowsBetween(beforeTest, restored), rowsBetween(restored, end))
                    .map(row -> row.getFirst())
                    .collect(Collectors.toSet());
            Set<String> workedOff = workedOff(restored);
            Checkpoint now = stores.save();
            stores.changes(restored, now).stream()
                    .map(Place::name)
                    .filter(table -> !ofTest.contains(table) && !workedOff.contains(table))
                    .forEach(writtenAtStart::add);
            noteStart(restored, now);
        }
        begin = restored;
        changesAtRead = -1;
    }

    /** Returns the changes between two checkpoints, without the rows that the starts of the last run have written too. */
    List<Place> between(Checkpoint from, Checkpoint to) {
        return stores.changes(from, to).stream()
                .map(table -> table.with(table.effects().stream()
                        .filter(row -> !ofStarts.contains(row))
                        .toList()))
                .filter(table -> !table.effects().isEmpty())
                .toList();
    }

    /** Reads the stores again only if the application may have changed them. */
    List<Place> changes() {
        long count = traffic.orElseThrow().services().allChanges();
        if (count != changesAtRead || SystemTime.hasPassed(STALE, readNanos)) {
            changesAtRead = count;
            changes = between(Objects.requireNonNull(begin), stores.save());
            readNanos = SystemTime.nanos();
        }
        return changes;
    }

    List<Place> finalChanges() {
        changesAtRead = -1;
        return changes();
    }
}
