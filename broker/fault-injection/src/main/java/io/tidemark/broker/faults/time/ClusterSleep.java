package io.tidemark.broker.faults.time;

import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Decides when the nodes of a cluster stop their heartbeats and empty fetches, so that an idle cluster uses no CPU. The
 * cluster sleeps if no node is busy and nothing has happened for two seconds. All its nodes must be in this process.
 * See {@link Loop#whenAwake}. Thread-safe.
 */
public final class ClusterSleep {
    static final long IDLE_MS = 2_000;

    private final Clock clock;
    private final BooleanSupplier isBusy;

    /** Guarded by this object. */
    private final List<Runnable> sleepers = new ArrayList<>();

    private volatile long activeMs;
    private volatile boolean isAsleep;

    /**
     * @param isBusy returns whether a node keeps the cluster awake; called from any thread. Call {@link #keepAwake} after
     *     each change to true
     */
    public ClusterSleep(Clock clock, BooleanSupplier isBusy) {
        this.clock = clock;
        this.isBusy = isBusy;
        this.activeMs = clock.elapsedMs();
    }

    /** Wakes the cluster up if it sleeps, and keeps it awake for two seconds. */
    public void keepAwake() {
        activeMs = clock.elapsedMs();
        if (isAsleep) {
            wakeUp();
        }
    }

    private synchronized void wakeUp() {
        isAsleep = false;
        sleepers.forEach(Runnable::run);
        sleepers.clear();
    }

    /**
     * Returns whether the cluster sleeps.
     *
     * @param onWakeUp called once when it wakes up, on any thread, if the result is true
     */
    boolean join(Runnable onWakeUp) {
        return isIdle() && fallAsleep(onWakeUp);
    }

    private synchronized boolean fallAsleep(Runnable onWakeUp) {
        // Set before the checks: a call of keepAwake() then either fails them or sees the flag.
        isAsleep = true;
        if (!isIdle() || isBusy.getAsBoolean()) {
            keepAwake();
            return false;
        }
        sleepers.add(onWakeUp);
        return true;
    }

    private boolean isIdle() {
        return clock.elapsedMs() - activeMs >= IDLE_MS;
    }
}
