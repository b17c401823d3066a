package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.instances.StartedInstance;
import io.tidemark.internal.support.waiting.Deadline;
import java.util.HashMap;
import java.util.Map;

/** Finds the instances that replace their consumer after a fault, but fail at all input while a peer does their work. For one trial. */
final class FailingInstances {
    /** The fault itself explains one failure. */
    private static final int LEAST_FAILURES = 2;

    private final LiveApplication live;
    private final Map<StartedInstance, Suspicion> suspects = new HashMap<>();

    /** @param failures how often the instance had failed when the patience began */
    private record Suspicion(int failures, Deadline patience) {}

    FailingInstances(LiveApplication live) {
        this.live = live;
    }

    /** Returns true if an instance has failed again and again, and still has time to commit. Call it when the output is complete. */
    boolean needNewInput() {
        suspects.keySet().removeIf(started -> !isSuspect(started));
        live.instances.running().stream()
                .filter(this::isSuspect)
                .forEach(started -> suspects.putIfAbsent(
                        started, new Suspicion(failuresOf(started), Deadline.after(live.test.patience()))));
        return suspects.values().stream().anyMatch(one -> !one.patience().hasPassed());
    }

    /** Returns true if an instance has gone on failing for the whole patience. Call it when no input is needed. */
    boolean hasFailedForGood(StartedInstance started) {
        Suspicion suspicion = suspects.get(started);
        return suspicion != null && failuresOf(started) > suspicion.failures();
    }

    private boolean isSuspect(StartedInstance started) {
        return live.instances.running().contains(started)
                && live.traffic.hasUncommittedWork(started.instance())
                && failuresOf(started) >= LEAST_FAILURES;
    }

    private int failuresOf(StartedInstance started) {
        return live.traffic.of(started.instance()).failedReads();
    }
}
