package io.tidemark.broker.simulation.world;

import io.tidemark.broker.BrokerEnvironment;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.RemoteAccess;
import io.tidemark.broker.faults.disk.DiskFaults;
import io.tidemark.broker.faults.disk.FaultyDisk;
import io.tidemark.broker.faults.disk.SimulatedDisk;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.transport.NodeHost;
import java.util.function.Consumer;

/** The machine of a node or a client, with its clock, disk and network. It outlasts each incarnation of the node. */
public final class SimulatedMachine implements BrokerEnvironment {
    private final World world;
    private final NetworkFabric fabric;
    private final int id;
    private final long seed;
    private final SimulatedClock clock;
    private final SimulatedDisk disk = new SimulatedDisk();
    private final DiskFaults faults = new DiskFaults(ms -> {});
    private final Disk faultyDisk = new FaultyDisk(disk, faults);
    private final MachineDiskFaults diskFaults;
    private boolean isPowered = true;
    private long stallUs;

    SimulatedMachine(World world, NetworkFabric fabric, int id, long seed, SimulatedClock clock) {
        this.world = world;
        this.fabric = fabric;
        this.id = id;
        this.seed = seed;
        this.clock = clock;
        this.diskFaults = new MachineDiskFaults(world, this, faults);
        fabric.add(this);
    }

    public int id() {
        return id;
    }

    /** Returns the host name under which other machines connect to this one. */
    String host() {
        return NetworkFabric.hostOf(id);
    }

    @Override
    public SimulatedClock clock() {
        return clock;
    }

    @Override
    public long seed() {
        return seed;
    }

    @Override
    public NodeHost newHost(String threadName, HostLimits limits, Consumer<Throwable> onFault) {
        return new SimulatedHost(world, this, fabric, limits.connectTimeoutMs(), onFault);
    }

    @Override
    public Disk disk(int nodeId) {
        return faultyDisk;
    }

    @Override
    public Disk remoteDisk(int nodeId) {
        return world.remoteStore().disk();
    }

    @Override
    public RemoteAccess remoteAccess(int nodeId) {
        return world.remoteStore();
    }

    SimulatedDisk disk() {
        return disk;
    }

    public MachineDiskFaults diskFaults() {
        return diskFaults;
    }

    boolean isPowered() {
        return isPowered;
    }

    void power(boolean isOn) {
        isPowered = isOn;
    }

    /** Makes the loop wait for the disk before its next task, for this much longer. */
    void stall(long us) {
        stallUs += us;
    }

    long takeStallUs() {
        long taken = stallUs;
        stallUs = 0;
        return taken;
    }

    Clock asClock() {
        return clock;
    }
}
