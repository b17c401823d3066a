package io.tidemark.broker.simulation.oracle;

import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.Feature;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Checks brokers with several log directories (INV-99). A replica that has moved has the same offsets and leader epoch, and in the end the
 * controller knows its directory. The other oracles check its records again.
 */
public final class DirectoryOracle {
    private final World world;
    private final Map<Integer, SimulatedNode> nodes;
    private final PartitionModels models;

    DirectoryOracle(World world, Map<Integer, SimulatedNode> nodes, PartitionModels models) {
        this.world = world;
        this.nodes = nodes;
        this.models = models;
    }

    void look(SimulatedNode node, PartitionModel model, HostedPartition replica) throws IOException {
        PartitionModel.Seen seen = model.seenOn(node.id());
        PartitionLog before = seen.log;
        PartitionLog now = replica.log();
        seen.log = now;
        if (seen.replica != replica || before == now) {
            return;
        }
        world.trace().note(world.nowUs(), node.id(), "MOVED " + model.name, 0, 0);
        world.trace().cover(Coverage.REPLICA_MOVED);
        if (now.logStartOffset() != before.logStartOffset() || now.logEndOffset() != before.logEndOffset()) {
            throw new InvariantViolation("[INV-99] Broker " + node.id() + " has replaced " + before + " with " + now);
        }
        if (before.latestEpoch().isPresent() && !now.latestEpoch().equals(before.latestEpoch())) {
            throw new InvariantViolation("[INV-99] The move of " + model + " on broker " + node.id()
                    + " has changed its epochs from " + before.epochStarts() + " to " + now.epochStarts());
        }
        ProducerStateCheck.check(node, model, replica);
    }

    /** Describes a replica that is not where the controller expects it; empty if there is none. */
    public String missing(PartitionModel model) {
        if (!world.has(Feature.DIRECTORIES)) {
            return "";
        }
        for (int broker : model.decided.replicas()) {
            Path folder = models.replica(broker, model).log().directory().getParent();
            if (!nodes.get(broker).identity(folder).contains("directory.id=" + model.decided.directory(broker))) {
                return "[INV-99] the controller does not know that it is in " + folder + ": " + model.decided;
            }
        }
        return "";
    }
}
