package io.tidemark.broker.simulation;

import io.tidemark.broker.Broker;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.world.Shortcut;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;

/** Tells the running nodes of a crash, as the fixture does unless a test kills a node silently. */
record CrashNotices(World world, SimulatedCluster cluster, ClusterOracle oracle) {
    private static final double SILENT_SHARE = 0.25;

    /** Much less than any timeout by which nodes detect a crash on their own. */
    private static final long AT_ONCE_US = 50 * World.MS;

    void onCrash(SimulatedNode crashed) {
        if (world.chance(SILENT_SHARE)) {
            return;
        }
        world.trace().note(world.nowUs(), 0, "CRASH of {1} is reported", crashed.id(), 0);
        for (SimulatedNode node : cluster.nodes()) {
            Broker running = node.broker();
            if (running != null) {
                running.onPeerCrash(crashed.id());
            }
        }
        boolean wasAlive = oracle.decided().cluster().isAlive(crashed.id());
        boolean isLeaderless = crashed.isController() && cluster.activeController() == null;
        world.after(AT_ONCE_US, 0, "noticed", () -> {
            if (wasAlive && !oracle.decided().cluster().isAlive(crashed.id())) {
                world.trace().onShortcut(Shortcut.BROKER_FENCED);
            }
            if (isLeaderless && !crashed.isUp() && cluster.activeController() != null) {
                world.trace().onShortcut(Shortcut.CONTROLLER_REPLACED);
            }
        });
    }
}
