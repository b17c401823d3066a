package io.tidemark.broker.simulation.world;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.RemoteAccess;
import io.tidemark.broker.faults.disk.SimulatedDisk;

/** The store of tiered storage, which all machines share. It survives their power losses. */
public final class SimulatedRemoteStore implements RemoteAccess {
    private static final double FAILURE_RATE = 0.1;
    private static final double HOLD_RATE = 0.5;

    private final World world;
    private final Disk disk = new SimulatedDisk();
    private boolean isFaulty;

    SimulatedRemoteStore(World world) {
        this.world = world;
    }

    Disk disk() {
        return disk;
    }

    /** Sets whether calls fail and wait at random. */
    public void faulty(boolean faulty) {
        isFaulty = faulty;
    }

    @Override
    public Decision decide(Call call, long waitedMs) {
        if (isFaulty && world.chance(FAILURE_RATE)) {
            return world.chance(0.5) ? Decision.UNAVAILABLE : Decision.NOT_FOUND;
        }
        return isFaulty && world.chance(HOLD_RATE) ? Decision.HOLD : Decision.PASS;
    }
}
