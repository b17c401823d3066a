package io.tidemark.standalone;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.DeclaredFault;
import io.tidemark.chaos.schedule.FaultText;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.explain.livepage.FaultList;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Injects, lists and heals faults for HTTP requests. The list is the cluster's {@link FaultList}, which also has the faults that were
 * begun in other ways. Each injected one has a {@link Chaos} of its own, so that it can be healed alone. Thread-safe: the list can be
 * read while a heal waits.
 */
final class InjectedFaults {
    private final Cluster cluster;
    private final FaultList list;
    private final NavigableMap<Integer, Injected> all = new ConcurrentSkipListMap<>();

    /**
     * @param triggerCount null for a fault that needs no trigger, such as a kill
     * @param isClosed false until its {@link Chaos} has checked that it was triggered, also if the page has ended it
     */
    private record Injected(
            int id, FaultText text, Chaos chaos, @Nullable LongSupplier triggerCount, boolean isClosed) {
        /** Keeps the count as it is, because later faults of the same disk would add to it. */
        Injected closed() {
            long count = triggerCount == null ? 0 : triggerCount.getAsLong();
            return new Injected(id, text, chaos, triggerCount == null ? null : () -> count, true);
        }
    }

    InjectedFaults(Cluster cluster) {
        this.cluster = cluster;
        this.list = FaultList.of(cluster);
    }

    /** Injects the fault that a text describes. A refused one is not closed, because its heal could move leaders. */
    synchronized JsonValue inject(String body) {
        try {
            FaultText text = FaultText.parse(body);
            Chaos chaos = Chaos.on(cluster);
            int id = list.inject(text.toString(), () -> text.inject(cluster, chaos));
            List<DeclaredFault> declared = chaos.declared();
            LongSupplier count = () ->
                    declared.stream().mapToLong(DeclaredFault::triggerCount).sum();
            all.put(id, new Injected(id, text, chaos, declared.isEmpty() ? null : count, false));
            return get(id);
        } catch (IllegalArgumentException e) {
            throw RequestException.invalid(String.valueOf(e.getMessage()));
        } catch (ClusterException e) {
            throw e.getCause() instanceof IllegalStateException ? new IllegalStateException(e.getMessage(), e) : e;
        }
    }

    List<JsonValue> list() {
        return list.entries().stream().map(this::json).toList();
    }

    JsonValue get(int id) {
        List<FaultList.Entry> entries = list.entries();
        return entries.stream()
                .filter(entry -> entry.id() == id)
                .findFirst()
                .map(this::json)
                .orElseThrow(() -> RequestException.notFound("There is no fault [" + id + "], only "
                        + entries.stream().map(FaultList.Entry::id).toList()));
    }

    private JsonValue json(FaultList.Entry entry) {
        Injected injected = all.get(entry.id());
        LongSupplier count = injected == null ? entry.triggerCount() : injected.triggerCount();
        return JsonObject.EMPTY
                .with("id", entry.id())
                .with("fault", entry.text())
                .with("triggerCount", count == null ? null : Long.valueOf(count.getAsLong()))
                .with("healed", entry.isHealed());
    }

    /** @throws IllegalStateException if a transaction cannot be aborted now; or after the heal, if the fault had to be triggered and was not */
    synchronized JsonValue heal(int id) {
        Injected fault = all.get(id);
        if (fault == null) {
            list.heal(id);
            return get(id);
        }
        if (!fault.isClosed()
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
            list.clear();
            all.clear();
        }
    }

    private void close(List<Injected> faults) {
        List<String> neverTriggered = new ArrayList<>();
        StringBuilder outcomes = new StringBuilder();
        for (Injected fault : faults) {
            if (!fault.isClosed()) {
                List<DeclaredFault> declared = fault.chaos().declared();
                try {
                    fault.chaos().close();
                } catch (AssertionError e) {
                    neverTriggered.add(0, fault.id() + " [" + fault.text() + "]");
                    declared.forEach(one -> outcomes.append("\n  ").append(one));
                }
                all.put(fault.id(), fault.closed());
                list.onHealed(fault.id());
            }
        }
        if (!neverTriggered.isEmpty()) {
            throw new IllegalStateException(
                    "Healed, but never triggered: fault " + String.join(", fault ", neverTriggered)
                            + ". The test has not shown what it claims to show. Check that the fault matches something that"
                            + " happens after it is injected. If it is optional, begin its text with maybe" + outcomes);
        }
    }
}
