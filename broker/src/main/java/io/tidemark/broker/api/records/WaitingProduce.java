package io.tidemark.broker.api.records;

import io.tidemark.broker.replication.AppendQueue;
import io.tidemark.broker.time.Loop;
import java.util.ArrayDeque;
import java.util.Queue;

/** The appends of a produce request that wait for a slow disk, one after the other. */
final class WaitingProduce {

    private final Queue<Append> appends = new ArrayDeque<>();
    private final Loop loop;

    private record Append(AppendQueue queue, Runnable task) {}

    WaitingProduce(Loop loop) {
        this.loop = loop;
    }

    void add(AppendQueue queue, Runnable task) {
        appends.add(new Append(queue, task));
    }

    /** Runs the appends, of which there must be at least one, and then a task. */
    void then(Runnable done) {
        Append next = appends.remove();
        next.queue().whenWritable(() -> {
            next.task().run();
            if (appends.isEmpty()) {
                done.run();
            } else {
                // A task for each partition keeps the stack flat.
                loop.execute(() -> then(done));
            }
        });
    }
}
