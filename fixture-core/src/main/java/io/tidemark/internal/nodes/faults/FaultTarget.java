package io.tidemark.internal.nodes.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Tells whether a fault that sets a state has had anything to act on. A stall of the leader has not, but a later election or topic
 * can change that. So each need of the fault is checked again, and is met for good once it was seen to be met. Thread-safe.
 *
 * <pre>{@code
 * FaultTargets.of(cluster).takeOver(stall).flatMap(FaultTarget::lack); // broker [1] follows none of ...
 * }</pre>
 */
public final class FaultTarget {
    private final BooleanSupplier isClusterClosed;
    private final BooleanSupplier hasActed;
    private final List<Need> unmet = new ArrayList<>();
    private boolean isSettled;

    /**
     * @param lack says what was missing when the fault was declared, and what to do
     * @param isMet reads the cluster
     */
    public record Need(String lack, BooleanSupplier isMet) {}

    /** @param hasActed is also asked when the cluster is closed */
    public FaultTarget(BooleanSupplier isClusterClosed, BooleanSupplier hasActed, List<Need> unmet) {
        this.isClusterClosed = isClusterClosed;
        this.hasActed = hasActed;
        this.unmet.addAll(unmet);
    }

    /** Returns why the fault could not happen so far; empty if it could. */
    public synchronized Optional<String> lack() {
        if (!unmet.isEmpty() && hasActed.getAsBoolean()) {
            unmet.clear();
        }
        if (!isSettled && !isClusterClosed.getAsBoolean()) {
            unmet.removeIf(need -> orIfUnknown(need.isMet()::getAsBoolean, true));
        }
        return unmet.stream().map(Need::lack).findFirst();
    }

    /** Checks the needs for the last time. Call it before the heal, which may bring back what the fault has lacked. */
    public synchronized void settle() {
        isSettled = isSettled || lack().isPresent();
    }

    public synchronized boolean isOpen() {
        return !isSettled && !unmet.isEmpty();
    }

    /** Reads the cluster, whose faults may prevent that. What cannot be seen is no mistake of the test. */
    public static <T> T orIfUnknown(Supplier<T> read, T otherwise) {
        try {
            return read.get();
        } catch (RuntimeException unknown) {
            return otherwise;
        }
    }
}
