package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.internal.lifecycle.ClusterHealing;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The numbered faults of a cluster, which the live page and the HTTP interface of {@code tidemark.jar} both show. Faults of nodes,
 * links and requests are read from the cluster, so it does not matter who begins or ends them. Others, such as those of disks, are
 * listed from {@link #inject} until {@link #onHealed}. Thread-safe.
 */
public final class FaultList {
    private static final Duration HEAL_TIMEOUT = Duration.ofSeconds(60);

    private final Cluster cluster;
    private final NavigableMap<Integer, Listed> listed = new TreeMap<>();
    private int lastId;
    private int injectionsUnderWay;

    /** @param triggerCount null for an injected fault, and for that of a node */
    public record Entry(
            int id, String text, boolean isHealed, @Nullable LongSupplier triggerCount) {}

    /** @param parts what the cluster shows of the fault; it has ended when all of them have */
    private record Listed(Entry entry, List<StandingFault> parts) {}

    private FaultList(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the one list that a cluster has. */
    public static FaultList of(Cluster cluster) {
        return ClusterInternals.attached(cluster, FaultList.class, () -> new FaultList(cluster));
    }

    /** Returns the faults in the order of their ids, also the healed ones. */
    public synchronized List<Entry> entries() {
        update();
        return listed.values().stream().map(Listed::entry).toList();
    }

    /** Runs an action that may begin or end faults. Those that it begins are listed, however soon they end. */
    public void track(Runnable action) {
        Set<Object> before = update();
        try {
            action.run();
        } finally {
            synchronized (this) {
                unlistedSince(before).forEach(this::add);
            }
        }
    }

    /** Runs an injection, lists all that it has begun as one fault with a text, and returns the id of that. */
    public int inject(String text, Runnable injection) {
        Set<Object> before;
        synchronized (this) {
            before = update();
            injectionsUnderWay++;
        }
        try {
            injection.run();
            synchronized (this) {
                // The restart of a failed node does not end the fault that has made it fail.
                return add(
                        text,
                        null,
                        unlistedSince(before).stream()
                                .filter(part -> part.kind() != StandingFault.Kind.FAILURE)
                                .toList());
            }
        } finally {
            synchronized (this) {
                injectionsUnderWay--;
            }
        }
    }

    /** Ends a fault that was not {@linkplain #inject injected}, and waits until the cluster has recovered from it. */
    public void heal(int id) {
        ClusterHealing.Steps steps = new ClusterHealing.Steps();
        for (StandingFault part : partsInForce(id)) {
            if (part.isOfNode()) {
                part.nodeIds().forEach(steps::addNode);
            } else {
                steps.addEnd(() -> {
                    part.heal().run();
                    return true;
                });
            }
        }
        ClusterInternals.running(cluster).healing().heal(steps, HEAL_TIMEOUT, node -> {});
    }

    private synchronized List<StandingFault> partsInForce(int id) {
        update();
        Listed fault = listed.get(id);
        return fault == null ? List.of() : fault.parts();
    }

    /** Records that an injected fault has ended. */
    public synchronized void onHealed(int id) {
        listed.computeIfPresent(id, (same, fault) -> healed(fault.entry()));
    }

    /** Forgets all faults. Their ids are not used again. */
    public synchronized void clear() {
        listed.clear();
    }

    /** Brings the list up to date, and returns the keys of the faults in force. */
    private synchronized Set<Object> update() {
        List<StandingFault> now = StandingFault.allOf(cluster);
        Set<Object> keys = now.stream().map(StandingFault::key).collect(Collectors.toSet());
        listed.replaceAll((id, fault) -> {
            List<StandingFault> left = fault.parts().stream()
                    .filter(part -> keys.contains(part.key()))
                    .toList();
            return left.isEmpty() && !fault.parts().isEmpty() ? healed(fault.entry()) : new Listed(fault.entry(), left);
        });
        // During an injection, a new fault may be a part of it.
        if (injectionsUnderWay == 0) {
            unlisted(now, Set.of()).forEach(this::add);
        }
        return keys;
    }

    private static Listed healed(Entry entry) {
        return new Listed(new Entry(entry.id(), entry.text(), true, entry.triggerCount()), List.of());
    }

    private List<StandingFault> unlistedSince(Set<Object> before) {
        return unlisted(StandingFault.allOf(cluster), before);
    }

    private List<StandingFault> unlisted(List<StandingFault> faults, Set<Object> leftOut) {
        Set<Object> known = new HashSet<>(leftOut);
        listed.values().forEach(fault -> fault.parts().forEach(part -> known.add(part.key())));
        return faults.stream().filter(fault -> !known.contains(fault.key())).toList();
    }

    /** Lists a fault of its own. A name such as {@code isolate(2)} is written as the text that would inject it. */
    private void add(StandingFault fault) {
        add(fault.name().replaceFirst("^(\\w+)\\((\\d+)\\)$", "$1 $2"), fault.triggerCount(), List.of(fault));
    }

    private int add(String text, @Nullable LongSupplier triggerCount, List<StandingFault> parts) {
        int id = ++lastId;
        listed.put(id, new Listed(new Entry(id, text, false, triggerCount), parts));
        return id;
    }
}
