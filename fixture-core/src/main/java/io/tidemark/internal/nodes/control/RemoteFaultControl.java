package io.tidemark.internal.nodes.control;

import io.tidemark.broker.faults.control.FaultCommand.HealRemoteFault;
import io.tidemark.broker.faults.control.FaultCommand.InjectRemoteFault;
import io.tidemark.broker.faults.disk.RemoteFault;
import io.tidemark.internal.nodes.backends.ClusterCommands;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The faults of the remote store on all nodes, and how often each was triggered. Thread-safe.
 *
 * <pre>{@code
 * long id = control.remoteFaults().inject(new RemoteFault.Slow(500));
 * control.remoteFaults().heal(id);
 * }</pre>
 */
public final class RemoteFaultControl {
    private final ClusterCommands commands;
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, Long> triggerCounts = new ConcurrentHashMap<>();

    RemoteFaultControl(ClusterCommands commands) {
        this.commands = commands;
    }

    /** Injects a fault, also into nodes that start later, and returns its id. */
    public long inject(RemoteFault fault) {
        long id = lastId.incrementAndGet();
        commands.begin(key(id), new InjectRemoteFault(id, fault));
        return id;
    }

    public void heal(long id) {
        commands.end(key(id), new HealRemoteFault(id));
    }

    public long triggerCount(long id) {
        commands.awaitEvents();
        return triggerCounts.getOrDefault(id, 0L);
    }

    void onTriggered(long id) {
        triggerCounts.merge(id, 1L, Long::sum);
    }

    private static String key(long id) {
        return "remote fault " + id;
    }
}
