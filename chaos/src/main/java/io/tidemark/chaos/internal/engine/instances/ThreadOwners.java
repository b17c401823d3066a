package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells which instances of one run have started a thread. It asks each instance once about each thread, because a replay has many of both and
 * asks again after each fault. Used by one thread at a time.
 */
final class ThreadOwners {
    private final List<WatchedInstance> instances;
    private final Map<Writer, Known> threads = new HashMap<>();

    private static final class Known {
        final List<WatchedInstance> owners = new ArrayList<>(0);
        int askedInstances;
    }

    /** @param instances a view of a list that only grows at its end */
    ThreadOwners(List<WatchedInstance> instances) {
        this.instances = instances;
    }

    List<WatchedInstance> of(Writer thread) {
        Known known = threads.computeIfAbsent(thread, first -> new Known());
        known.owners.removeIf(instance -> !instance.owns(thread));
        if (known.owners.isEmpty() && WatchedInstance.mayBeClaimedLater(thread)) {
            known.askedInstances = 0;
        }
        while (known.askedInstances < instances.size()) {
            WatchedInstance instance = instances.get(known.askedInstances++);
            if (instance.owns(thread)) {
                known.owners.add(instance);
            }
        }
        return known.owners;
    }
}
