package io.tidemark.broker.simulation.oracle;

import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.MachineDiskFaults;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.util.IdentityHashMap;

/**
 * Checks that the appends to a log on a slow disk are at least its delay apart (INV-100). Coordinators append at once, and
 * delay their answers instead ({@code HostedCoordinatorLog.append}).
 */
final class SlowDiskCheck {
    /** A clock may be fast by 2 %, and counts whole milliseconds. */
    private static final long LEAST_US_PER_MS = 970;

    private final World world;
    private final IdentityHashMap<PartitionLog, Append> lastAppends = new IdentityHashMap<>();

    private record Append(long atUs, int leaderEpoch) {}

    SlowDiskCheck(World world) {
        this.world = world;
    }

    void look(SimulatedNode node, PartitionModel model, HostedPartition replica) {
        MachineDiskFaults.SlowAppends slow = node.machine().diskFaults().slowAppends();
        PartitionLog log = replica.log();
        PartitionModel.Seen seen = model.seenOn(node.id());
        if (slow == null
                || seen.replica != replica
                || log.logEndOffset() <= seen.endOffset
                || log.sizeInBytes() == 0
                || !log.directory().startsWith(slow.folder())
                || model.name.topic().startsWith("__")) {
            return;
        }
        Append last = lastAppends.put(log, new Append(world.nowUs(), replica.leaderEpoch()));
        if (last == null || last.atUs < slow.sinceUs() || last.leaderEpoch != replica.leaderEpoch()) {
            return;
        }
        if (world.nowUs() - last.atUs < (slow.delayMs() - 1) * LEAST_US_PER_MS) {
            throw new InvariantViolation("[INV-100] Broker " + node.id() + " appends to " + model + " twice within "
                    + (world.nowUs() - last.atUs) + " us, but its disk takes " + slow.delayMs() + " ms");
        }
        world.trace().cover(replica.isLeader() ? Coverage.LEADER_APPEND_DELAYED : Coverage.FOLLOWER_APPEND_DELAYED);
    }
}
