package io.tidemark.chaos.internal.numbered.readers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.content.ObjectJson;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.numbered.twins.Write;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.content.fields.Fields;
import io.tidemark.internal.content.secrets.Secrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** A store that a function of the test reads. Its result is compared like a table. */
final class FunctionTable {
    static final int MOST_ROWS = 20_000;
    private static final int MOST_ATTEMPTS = 3;

    private final String name;
    private final Callable<? extends Iterable<?>> function;
    private final Pace pace = new Pace();
    private Map<String, Effect> byRow = Map.of();
    private List<Effect> effects = List.of();
    private boolean isTooLarge;

    FunctionTable(String name, Callable<? extends Iterable<?>> function) {
        this.name = name;
        this.function = function;
    }

    String name() {
        return name;
    }

    /** Returns true if it is named after this service, as {@code mongo.payment} is after {@code mongo}. */
    boolean isIn(String service) {
        return name.equals(service) || name.startsWith(service + ".");
    }

    /** Returns the write by which the checker expects this table to change. */
    Write write() {
        return new Write(
                "writes to " + name,
                name,
                Set.of(name),
                Set.of(),
                isTooLarge ? "its reader returns more than " + MOST_ROWS + " rows. Let it leave out the old ones" : "",
                Set.of(Write.Fact.DECLARED));
    }

    /**
     * Returns nothing if it has too many rows.
     *
     * @param changes a number that rises with each request of the application
     * @throws IllegalStateException if the function keeps failing
     */
    Optional<Place> read(long changes, boolean isFresh) {
        if (!isTooLarge && (isFresh || pace.isDue(changes, false))) {
            long startNanos = SystemTime.nanos();
            Map<String, Effect> current = new HashMap<>();
            // Sorts the rows, because a store may return them in any order.
            effects = call().stream()
                    .map(row -> Map.entry(row.toString(), row))
                    .sorted(Map.Entry.comparingByKey())
                    .map(row -> current.computeIfAbsent(
                            row.getKey(),
                            text -> Objects.requireNonNullElseGet(byRow.get(text), () -> effectOf(row.getValue()))))
                    .sorted(Comparator.comparing(Effect::key))
                    .toList();
            byRow = current;
            isTooLarge = effects.size() > MOST_ROWS;
            pace.onRead(changes, startNanos);
        }
        return isTooLarge ? Optional.empty() : Optional.of(new Place(name, name, Place.Kind.TABLE, effects, Set.of()));
    }

    /**
     * Calls the function, up to three times, because a reading may collide with a write. The error has no cause, because a driver may
     * quote its URL with the password.
     */
    private List<Map<String, String>> call() {
        for (int attempt = 1; ; attempt++) {
            try {
                List<Map<String, String>> rows = new ArrayList<>();
                Iterator<?> all = Objects.requireNonNull(function.call(), "it has returned null")
                        .iterator();
                while (rows.size() <= MOST_ROWS && all.hasNext()) {
                    rows.add(ObjectJson.columnsOf(all.next()));
                }
                return rows;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while reading [" + name + "]", e);
            } catch (Exception e) {
                if (attempt == MOST_ATTEMPTS) {
                    throw new IllegalStateException("The function of reading(\"" + name
                            + "\", ...) has failed, so there is no verdict: " + Secrets.UNKNOWN.hide(e.toString())
                            + ". It must reach the store itself, and not through an instance");
                }
            }
        }
    }

    private Effect effectOf(Map<String, String> row) {
        Map<String, List<String>> fields = new TreeMap<>();
        row.forEach((column, json) -> fields.putAll(Fields.of(column, json.getBytes(UTF_8))));
        String key = Stream.of("_id", "_id.$oid", "id")
                .flatMap(path -> fields.getOrDefault(path, List.of()).stream())
                .findFirst()
                .orElse("");
        return new Effect(key, fields, "a row of " + name + (key.isEmpty() ? "" : " with the key " + key));
    }
}
