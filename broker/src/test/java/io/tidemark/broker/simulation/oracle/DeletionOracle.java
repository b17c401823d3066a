package io.tidemark.broker.simulation.oracle;

import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.util.function.LongConsumer;

/**
 * Checks DeleteRecords. A log starts no later than an operator has asked for, except for what compaction has removed
 * (INV-96). A deletion is acknowledged only after every replica in the ISR has made it (INV-97). A crash may bring
 * deleted records back, because the log start offset is written later (Kafka's {@code LogManager.checkpointLogStartOffsets}).
 */
public final class DeletionOracle {
    private final World world;
    private final PartitionModels models;

    DeletionOracle(World world, PartitionModels models) {
        this.world = world;
        this.models = models;
    }

    /** Notes a request. Returns the check of the low watermark with which it succeeds. */
    public LongConsumer onAsked(PartitionModel model, long offset) {
        world.trace().note(world.nowUs(), 0, "DELETE " + model.name + " below {1}", offset, 0);
        model.deletableBelow = Math.max(model.deletableBelow, offset);
        PartitionRegistration known =
                models.replica(model.decided.leader(), model).registration();
        return lowWatermark -> {
            if (lowWatermark < offset) {
                throw new InvariantViolation("[INV-97] The deletion of " + model + " below " + offset
                        + " succeeds with a low watermark of " + lowWatermark);
            }
            for (int member : known.isr()) {
                long startOffset = model.seenOn(member).highestStartOffset;
                if (known.equals(model.decided) && startOffset < offset) {
                    throw new InvariantViolation("[INV-97] The deletion of " + model + " below " + offset
                            + " is acknowledged, but broker " + member + " starts at " + startOffset);
                }
            }
            if (offset > 0) {
                world.trace().cover(Coverage.RECORDS_DELETED);
            }
        };
    }

    void look(SimulatedNode node, PartitionModel model, HostedPartition replica) {
        long startOffset = replica.logStartOffset();
        if (startOffset == 0) {
            return;
        }
        PartitionModel.Seen seen = model.seenOn(node.id());
        if (seen.replica == replica && startOffset > seen.endOffset && startOffset == replica.logEndOffset()) {
            world.trace().cover(Coverage.FOLLOWER_RESTARTED_AT_LOG_START);
        }
        seen.highestStartOffset = Math.max(seen.highestStartOffset, startOffset);
        model.logStarts.add(startOffset);
        if (!model.isUnchecked() && startOffset > model.compacted.nextClearBit((int) model.deletableBelow)) {
            throw new InvariantViolation("[INV-96] Broker " + node.id() + " has " + model + " from " + startOffset
                    + ", but records were deleted only below " + model.deletableBelow);
        }
    }
}
