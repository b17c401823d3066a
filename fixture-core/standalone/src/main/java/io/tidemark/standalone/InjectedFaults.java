package io.tidemark.standalone;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.DeclaredFault;
import io.tidemark.chaos.schedule.FaultText;
import io.tidemark.errors.ClusterException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The faults that were injected over HTTP. Each has a {@link Chaos} of its own, so that it can be healed alone. Thread-safe:
 * the list can be read while a heal waits.
 */
final class InjectedFaults {
    private final Cluster cluster;
    private final NavigableMap<Integer, Injected> all = new ConcurrentSkipListMap<>();
    private int lastId;

    /** @param ended the state at the heal, because later faults of the same disk would add to the count */
    private record Injected(
            int id,
            FaultText text,
            Chaos chaos,
            List<DeclaredFault> declared,
            @Nullable JsonValue ended) {
        JsonValue json() {
            return ended == null ? json(false) : ended;
        }

        /** The count is null for a fault that needs no trigger, such as a kill. */
        JsonValue json(boolean healed) {
            long count =
                    declared.stream().mapToLong(DeclaredFault::triggerCount).sum();
            return JsonObject.EMPTY
                    .with("id", id)
                    .with("fault", text.toString())
                    .with("triggerCount", declared.isEmpty() ? null : count)
                    .with("healed", healed);
        }
    }

    InjectedFaults(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Injects the fault that a text describes. A refused one is not closed, because its heal could move leaders. */
    synchronized JsonValue inject(String body) {
        try {
            FaultText text = FaultText.parse(body);
            Chaos chaos = Chaos.on(cluster);
            text.inject(cluster, chaos);
            Injected fault = new Injected(++lastId, text, chaos, chaos.declared(), null);
            all.put(fault.id(), fault);
            return fault.json();
        } catch (IllegalArgumentException e) {
            throw RequestException.invalid(String.valueOf(e.getMessage()));
        } catch (ClusterException e) {
            throw e.getCause() instanceof IllegalStateException ? new IllegalStateException(e.getMessage(), e) : e;
        }
    }

    List<JsonValue> list() {
        return all.values().stream().map(Injected::json).toList();
    }

    JsonValue get(int id) {
        return find(id).json();
    }

    /** @throws IllegalStateException if a transaction cannot be aborted now; or after the heal, if the fault had to be triggered and was not */
    synchronized JsonValue heal(int id) {
        Injected fault = find(id);
        if (fault.ended() == null
                && fault.text().isTransaction()
                && !ClusterInternals.running(cluster).healing().isUndisturbed()) {
            throw new IllegalStateException("Cannot abort the transaction of fault " + id
                    + " while a node is down or has another fault. Heal that first, or POST /heal");
        }
        close(List.of(fault));
        return get(id);
    }

    /** Heals the cluster, and then ends each fault as {@link #heal} does. Then none of them waits for another. */
    synchronized void healAll() {
        cluster.heal();
        close(List.copyOf(all.descendingMap().values()));
    }

    /** Resets the cluster, ends each fault as {@link #heal} does, and empties the list. */
    synchronized void reset() {
        cluster.reset();
        try {
            close(List.copyOf(all.descendingMap().values()));
        } finally {
            all.clear();
        }
    }

    private Injected find(int id) {
        Injected fault = all.get(id);
        if (fault == null) {
            throw RequestException.notFound("There is no fault [" + id + "], only " + all.keySet());
        }
        return fault;
    }

    private void close(List<Injected> faults) {
        List<String> neverTriggered = new ArrayList<>();
        for (Injected fault : faults) {
            if (fault.ended() == null) {
                try {
                    fault.chaos().close();
                } catch (AssertionError e) {
                    neverTriggered.add(0, fault.id() + " [" + fault.text() + "]");
                }
                all.put(fault.id(), new Injected(fault.id(), fault.text(), fault.chaos(), List.of(), fault.json(true)));
            }
        }
        if (!neverTriggered.isEmpty()) {
            throw new IllegalStateException(
                    "Healed, but never triggered: fault " + String.join(", fault ", neverTriggered)
                            + ". The test has not shown what it claims to show. Check that the fault matches something that"
                            + " happens after it is injected. If it is optional, begin its text with maybe");
        }
    }
}
