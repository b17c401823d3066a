package io.tidemark.control;

import io.tidemark.backend.ClusterCommands;
import io.tidemark.broker.faults.control.FaultCommand.HealDisk;
import io.tidemark.broker.faults.control.FaultCommand.InjectDiskFault;
import io.tidemark.broker.faults.disk.DiskFault;
import io.tidemark.broker.faults.event.NodeEvent.DiskFaultTriggered;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * The faults of one node's disk, which last until they are healed, also over restarts of the node. Thread-safe.
 *
 * <pre>{@code
 * control.disk(2).inject(new DiskFault.LimitedSpace(0));
 * control.disk(2).heal();
 * }</pre>
 */
public final class DiskControl {
    private final int nodeId;
    private final ClusterCommands commands;
    private final List<Long> injected = new ArrayList<>();
    private final AtomicLong triggerCount = new AtomicLong();
    private final Map<String, Long> lastDamagedOffsets = new ConcurrentHashMap<>();
    private long lastId;
    private volatile BiConsumer<String, String> triggerListener = (how, operation) -> {};

    DiskControl(int nodeId, ClusterCommands commands) {
        this.nodeId = nodeId;
        this.commands = commands;
    }

    /** Injects a fault. It affects every operation that begins afterwards. */
    public synchronized void inject(DiskFault fault) {
        long id = ++lastId;
        injected.add(id);
        commands.begin(nodeId, new Key(id), new InjectDiskFault(id, fault)).join();
    }

    /** Notes that a replica has a flipped bit until the next heal. */
    public void onBitFlipped(String partition, long offset) {
        lastDamagedOffsets.merge(partition, offset, Math::max);
    }

    boolean isDamagedFrom(String partition, long offset) {
        return lastDamagedOffsets.getOrDefault(partition, -1L) >= offset;
    }

    /** Ends all faults. Errors that already occurred stay. */
    public synchronized void heal() {
        commands.end(nodeId, injected.stream().map(Key::new).toList(), new HealDisk())
                .join();
        injected.clear();
        lastDamagedOffsets.clear();
    }

    private record Key(long faultId) {}

    /**
     * Registers a listener that receives each fault that took effect: its kind, and the operation. It is called on the
     * thread of the node that uses the disk.
     */
    public void onTriggered(BiConsumer<String, String> listener) {
        triggerListener = listener;
    }

    void onTriggered(DiskFaultTriggered event) {
        triggerCount.incrementAndGet();
        triggerListener.accept(event.how(), event.operation());
    }

    /** Returns how many operations failed, were delayed or found the disk full so far, also by faults that are healed. */
    public long triggerCount() {
        commands.awaitEvents();
        return triggerCount.get();
    }
}
