package io.tidemark.chaos;

import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Collects the declared faults of one {@link Chaos}. Thread-safe. */
final class DeclaredFaults {
    private static final long LAST_MOMENT_MS = 3_000;

    private final List<DeclaredFault> all = new ArrayList<>();

    synchronized void add(DeclaredFault fault) {
        all.add(fault);
    }

    synchronized List<DeclaredFault> all() {
        return List.copyOf(all);
    }

    synchronized void maybeLast() {
        if (all.isEmpty()) {
            throw new IllegalStateException("maybe() applies to the last declared fault, and none was declared:"
                    + " declare the fault first, then call maybe()");
        }
        all.getLast().maybe();
    }

    /** Gives each fault a last moment to be triggered, for example by the next heartbeat of a consumer. */
    void awaitTriggered() {
        try {
            Wait.upTo(LAST_MOMENT_MS, "the faults to be triggered")
                    .every(Duration.ofMillis(5))
                    .untilInterruptibly(() -> all().stream().noneMatch(DeclaredFault::awaitsTrigger));
        } catch (InterruptedException e) {
            // The faults must still be healed.
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Throws an AssertionError if a fault could not happen or was never triggered, and is not optional. Forgets all faults, so that a second
     * call does not report them again.
     */
    void requireTriggered() {
        List<DeclaredFault> declared;
        synchronized (this) {
            declared = List.copyOf(all);
            all.clear();
        }
        List<DeclaredFault> vain =
                declared.stream().filter(DeclaredFault::cannotComplete).toList();
        if (!vain.isEmpty()) {
            throw new AssertionError((vain.size() == 1 ? "A fault was" : vain.size() + " faults were")
                    + " never triggered, so the test has not shown what it claims to show:\n"
                    + lines(vain) + "\nAll declared faults:\n" + lines(declared)
                    + "\nCheck that the fault matches something that happens after it is declared."
                    + " If it is optional, call maybe().");
        }
    }

    private static String lines(List<DeclaredFault> faults) {
        return faults.stream().map(fault -> "  " + fault).collect(Collectors.joining("\n"));
    }
}
