package io.tidemark.internal.nodes.control;

import io.tidemark.broker.faults.control.FaultCommand.SetClock;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.internal.nodes.backends.ClusterCommands;

/**
 * The time of a cluster. A change of it is sent to all nodes. Thread-safe.
 *
 * <pre>{@code
 * control.clock().advance(60_000);
 * }</pre>
 */
public final class ClusterTime {
    private static final String KEY = "time of the cluster";

    private final ClusterCommands commands;
    private final SystemClock clock = new SystemClock();

    ClusterTime(ClusterCommands commands) {
        this.commands = commands;
    }

    /** Returns the time in milliseconds since 1970. */
    public long wallTimeMs() {
        return clock.wallTimeMs();
    }

    /**
     * Advances the time for all nodes. Timers that become due fire at once.
     *
     * @param ms milliseconds, 0 or more
     */
    public synchronized void advance(long ms) {
        clock.advance(ms);
        tellNodes();
    }

    /** Sets the wall time, in milliseconds since 1970. Running timers do not change. */
    public synchronized void set(long wallTimeMs) {
        clock.follow(wallTimeMs - System.currentTimeMillis(), clock.pushedMs());
        tellNodes();
    }

    /** Resets the wall time to the system's. Running timers do not change. */
    public synchronized void reset() {
        clock.reset();
        tellNodes();
    }

    private void tellNodes() {
        commands.begin(KEY, new SetClock(clock.wallOffsetMs(), clock.pushedMs()));
    }
}
