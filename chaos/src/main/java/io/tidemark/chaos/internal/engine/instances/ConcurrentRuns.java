package io.tidemark.chaos.internal.engine.instances;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Tells a verdict, or the replays of a test, which others have run in this JVM at the same time. Two that begin together keep the same
 * rhythm, so the writes of one would seem to follow the input of the other. Thread-safe.
 */
final class ConcurrentRuns implements AutoCloseable {
    /** Guarded by itself. */
    private static final ArrayList<ConcurrentRuns> OPEN = new ArrayList<>();

    private final Run own;
    private final List<Run> others = new CopyOnWriteArrayList<>();

    /** Views of what belongs to a run. */
    record Run(List<WatchedInstance> instances, Set<InetSocketAddress> brokers) {}

    ConcurrentRuns(Run own) {
        this.own = own;
    }

    void open() {
        synchronized (OPEN) {
            for (ConcurrentRuns other : OPEN) {
                others.add(other.own);
                other.others.add(own);
            }
            OPEN.add(this);
        }
    }

    List<Run> others() {
        return others;
    }

    @Override
    public void close() {
        synchronized (OPEN) {
            OPEN.remove(this);
        }
    }
}
