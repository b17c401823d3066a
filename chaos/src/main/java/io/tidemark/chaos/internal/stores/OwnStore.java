package io.tidemark.chaos.internal.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.content.ObjectJson;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.internal.content.fields.Fields;
import io.tidemark.internal.content.secrets.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** A store that functions of the test read and reset. It is one table, whose columns have JSON. */
public final class OwnStore extends SavedStore<List<Map<String, String>>> {
    private static final List<String> KEYS = List.of("_id", "id");

    private final Callable<? extends Iterable<?>> reader;
    private final Runnable reset;
    /** The rows of the last reading, which the next one shares. */
    private Map<Map<String, String>, Map<String, String>> known = Map.of();

    public OwnStore(String name, Callable<? extends Iterable<?>> reader, Runnable reset) {
        super(name);
        this.reader = reader;
        this.reset = reset;
    }

    @Override
    List<Map<String, String>> read(Budget budget) {
        List<Map<String, String>> rows = rows(budget);
        rows.forEach(row -> budget.spend(name, 1, row.toString().length()));
        known = rows.stream().collect(Collectors.toMap(row -> row, row -> row, (one, equal) -> one));
        return rows;
    }

    /** A reading may collide with a write, so it is tried again. */
    private List<Map<String, String>> rows(Budget budget) {
        for (int attempt = 1; ; attempt++) {
            try {
                List<Map<String, String>> rows = new ArrayList<>();
                long characters = 0;
                for (Object object : Objects.requireNonNull(reader.call(), "it has returned null")) {
                    Map<String, String> row = ObjectJson.columnsOf(object);
                    rows.add(known.getOrDefault(row, row));
                    characters += row.toString().length();
                    budget.requireRoom(name, rows.size(), characters);
                }
                return rows;
            } catch (CannotRestore e) {
                throw e;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw failure("reads", e);
            } catch (Exception | AssertionError e) {
                if (attempt == MOST_ATTEMPTS) {
                    throw failure("reads", e);
                }
            }
        }
    }

    @Override
    List<RowChange> changes(List<Map<String, String>> from, List<Map<String, String>> to) {
        return RowChange.between(name, from, to, row -> keyOf(row).orElseGet(row::toString));
    }

    private static Optional<String> keyOf(Map<String, String> row) {
        return KEYS.stream()
                .filter(row::containsKey)
                .flatMap(column ->
                        Fields.whole(column, row.getOrDefault(column, "").getBytes(UTF_8)).values().stream())
                .map(values -> String.join(" ", values))
                .findFirst();
    }

    @Override
    List<Place> places(List<Map<String, String>> from, List<Map<String, String>> to) {
        List<Effect> effects = changes(from, to).stream()
                .map(change -> change.effect(keyOf(change.row()).orElse("")))
                .toList();
        Set<String> keys = effects.stream()
                .flatMap(effect -> effect.fields().keySet().stream())
                .filter(path -> KEYS.contains(path) || path.equals("_id.$oid"))
                .collect(Collectors.toSet());
        return effects.isEmpty() ? List.of() : List.of(new Place(name, name, Place.Kind.TABLE, effects, keys));
    }

    /** It ends with the rows of the last replay, because no function writes the test's rows back. */
    @Override
    StoreReplays<List<Map<String, String>>> replays(
            List<Map<String, String>> end, List<RowChange> ownRun, SavedStores.Terms terms) {
        return this::resetTo;
    }

    private void resetTo(List<Map<String, String>> target) {
        try {
            reset.run();
        } catch (RuntimeException | AssertionError e) {
            throw failure("resets", e);
        }
        int differing = changes(read(new Budget()), target).size();
        if (differing > 0) {
            throw new CannotRestore("After its reset, " + name + " differs from its state before the input in "
                    + differing + (differing == 1 ? " row" : " rows")
                    + ". Let the function restore that state, and send all input before the test waits for a result");
        }
    }

    private CannotRestore failure(String job, Throwable cause) {
        return new CannotRestore(
                "The function that " + job + " " + name + " has failed: " + Secrets.UNKNOWN.hide(cause.toString())
                        + ". It must reach the store itself, and not through the application");
    }

    @Override
    public void close() {}
}
