package io.tidemark.broker.simulation.oracle;

import io.tidemark.broker.NodeInsight;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.partition.LeaderPartition;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the replicas on the brokers: their high watermarks, log end offsets, leader epochs and committed records
 * (INV-1 to INV-8, INV-12, INV-61).
 */
final class ReplicaOracle {
    private final World world;
    private final PartitionModels models;
    private long excusedCount;

    ReplicaOracle(World world, PartitionModels models) {
        this.world = world;
        this.models = models;
    }

    /** Returns how many leaders lacked committed records in a case in which that is allowed. */
    long excusedCount() {
        return excusedCount;
    }

    void look(SimulatedNode node, HostedPartition replica, long fetchAskedUs) throws IOException {
        PartitionModel model = models.model(replica.id().topicId(), replica.topicPartition());

        PartitionModel.Seen seen = model.seenOn(node.id());
        boolean isLeading = replica.isLeader();
        int leaderEpoch = replica.leaderEpoch();
        long highWatermark = replica.highWatermark();
        long endOffset = replica.logEndOffset();
        if (seen.life != node.incarnation() || seen.replica != replica) {
            seen.life = node.incarnation();
            seen.replica = replica;
            seen.leaderEpoch = -1;
            seen.isLeading = false;
            seen.highWatermark = 0;
            seen.endOffset = endOffset;
            seen.epochSinceUs = world.nowUs();
        }
        if (replica.isOffline() && highWatermark > endOffset) {
            // The disk has failed within PartitionLog.truncateTo or truncateFullyAndStartAt, and nobody reads the log.
            return;
        }
        if (highWatermark > endOffset || replica.logStartOffset() > highWatermark) {
            throw new InvariantViolation("[INV-2] Broker " + node.id() + " has " + model + " from "
                    + replica.logStartOffset() + " to " + endOffset + ", but a high watermark of " + highWatermark);
        }
        if (leaderEpoch < seen.leaderEpoch) {
            throw new InvariantViolation("[INV-7] The leader epoch of " + model + " on broker " + node.id()
                    + " falls from " + seen.leaderEpoch + " to " + leaderEpoch);
        }
        boolean isNewEpoch = leaderEpoch > seen.leaderEpoch;
        if (isNewEpoch) {
            seen.epochSinceUs = world.nowUs();
        }
        if (endOffset != seen.endOffset || isNewEpoch) {
            lookAtEnd(node, model, replica, seen, fetchAskedUs);
            seen.endOffset = endOffset;
        }
        if (isLeading && (isNewEpoch || !seen.isLeading)) {
            onLeading(node, model, replica, leaderEpoch);
        } else if (isLeading && highWatermark < seen.highWatermark) {
            throw new InvariantViolation("[INV-3] The high watermark of " + model + " on its leader " + node.id()
                    + " falls from " + seen.highWatermark + " to " + highWatermark);
        }
        if (highWatermark > seen.highWatermark || isNewEpoch) {
            if (replica.lastStableOffset() > highWatermark) {
                throw new InvariantViolation("[INV-2] The last stable offset of " + model + " on broker " + node.id()
                        + " is " + replica.lastStableOffset() + ", above its high watermark of " + highWatermark);
            }
            // A leader may commit records and lose its log directory in one task, which the oracle sees only after it.
            // It may also commit and step down in one task. A new leader's high watermark reaches it only in a later
            // one.
            boolean hasJustLed = seen.isLeading && !isLeading && isNewEpoch && highWatermark > seen.highWatermark;
            boolean hasLed = isLeading || hasJustLed || (seen.isLeading && !isNewEpoch && replica.isOffline());
            int ledEpoch = hasJustLed ? seen.leaderEpoch : leaderEpoch;
            boolean isDeposed = ledEpoch < model.lineageEpoch();
            if (hasLed && isDeposed && !model.isUnchecked()) {
                // Until it learns of an unclean election, a leader commits with its own ISR, which its successor is not
                // in (Kafka's Partition.maybeIncrementLeaderHW).
                int from = model.inheritedFrom(ledEpoch);
                model.lose(from, (int) highWatermark, model.values(replica, from, highWatermark));
            }
            if (!model.isUnchecked()) {
                // After a loss of records, a new leader's high watermark may be above what is committed. It commits the
                // records up to there.
                long from = Math.min(Math.min(seen.highWatermark, highWatermark), model.committed.size());
                onHighWatermark(node, model, replica, from, hasLed && !isDeposed);
            }
        }
        checkLatest(node, model, replica);
        seen.leaderEpoch = leaderEpoch;
        seen.isLeading = isLeading;
        seen.highWatermark = highWatermark;
    }

    /** Notes what a leader has committed in the task in which it closed its log, so that the records cannot be read. */
    void onClosed(HostedPartition replica) {
        if (replica.isLeader()) {
            models.model(replica.id().topicId(), replica.topicPartition()).committedAtClose = replica.highWatermark();
        }
    }

    /** Checks that a leader returns no latest offset below the committed records (KIP-207). */
    private void checkLatest(SimulatedNode node, PartitionModel model, HostedPartition replica) {
        LeaderPartition leader = replica.leader();
        PartitionRegistration decided = model.decided;
        if (leader != null
                && decided != null
                && decided.leaderEpoch() == leader.leaderEpoch()
                && leader.leaderEpoch() >= model.lineageEpoch()
                && !model.isUnchecked()
                && leader.isLatestOffsetAvailable()
                && leader.highWatermark() < model.committed.size()
                && !models.isDeleted(model.topicId)) {
            throw new InvariantViolation("[INV-61] Broker " + node.id() + ", which leads " + model + " in epoch "
                    + leader.leaderEpoch() + " from " + leader.epochStartOffset() + ", returns the latest offset "
                    + leader.highWatermark() + ", but records are committed up to " + model.committed.size());
        }
    }

    private static void lookAtEnd(
            SimulatedNode node, PartitionModel model, HostedPartition replica, PartitionModel.Seen seen, long askedUs)
            throws IOException {
        long endOffset = replica.logEndOffset();
        boolean isCut = endOffset < seen.endOffset;
        if (!replica.isLeader() && endOffset != seen.endOffset && askedUs < seen.epochSinceUs) {
            throw new InvariantViolation("[INV-12] Broker " + node.id() + " follows " + model + " in epoch "
                    + replica.leaderEpoch() + ", but applied the response to a fetch of an older epoch: its log ended"
                    + " at " + seen.endOffset + " and now ends at " + endOffset);
        }
        Map<Integer, Long> starts = replica.log().epochStarts();
        long lastStart = starts.values().stream().reduce(-1L, (before, start) -> {
            if (start <= before) {
                throw new InvariantViolation("[INV-7] The leader epochs of " + model + " on broker " + node.id()
                        + " have start offsets that do not increase: "
                        + replica.log().epochStarts());
            }
            return start;
        });
        if (lastStart > endOffset || (isCut && lastStart >= endOffset && endOffset > 0)) {
            throw new InvariantViolation("[INV-7] The log of " + model + " on broker " + node.id() + " ends at "
                    + endOffset + ", but has leader epochs that start later: " + starts);
        }
        if (replica.isLeader() && !starts.containsKey(replica.leaderEpoch())) {
            throw new InvariantViolation("[INV-8] Broker " + node.id() + " leads " + model + " in epoch "
                    + replica.leaderEpoch() + ", but its log has no start offset for that epoch: " + starts);
        }
        // A log may go offline while PartitionLog.truncateTo rebuilds its producers, and is then no longer used.
        if (isCut && !replica.isOffline()) {
            ProducerStateCheck.check(node, model, replica);
        }
    }

    private void onLeading(SimulatedNode node, PartitionModel model, HostedPartition replica, int leaderEpoch)
            throws IOException {
        world.trace()
                .note(
                        world.nowUs(),
                        node.id(),
                        "LEADS " + model.name + " in epoch {1} from {2}",
                        leaderEpoch,
                        replica.logEndOffset());
        Integer other = model.leaders.put(leaderEpoch, node.id());
        if (other != null && other != node.id()) {
            throw new InvariantViolation("[one leader] " + model + " has two leaders of epoch " + leaderEpoch + ": "
                    + other + " and " + node.id());
        }
        if (models.isDeleted(model.topicId) || model.isUnchecked()) {
            return;
        }
        ProducerStateCheck.check(node, model, replica);
        int due = model.committedBefore(leaderEpoch).size();
        int kept = agreeing(model, replica);
        if (leaderEpoch < model.lineageEpoch()) {
            // A broker may learn of its election after a later one. If it lacks records, its clients lose them.
            if (kept < due) {
                model.lose(kept, model.committed.size(), model.committed.subList(kept, model.committed.size()));
            }
            return;
        }
        String excuse = excuse(model, leaderEpoch);
        if (kept >= due) {
            if (excuse != null) {
                // The previous leader may not know of this election yet, and what it still commits will be lost.
                model.beginLineage(leaderEpoch, model.committed.size());
                model.tainted.remove(node.id());
            }
            return;
        }
        if (excuse == null) {
            throw new InvariantViolation("[INV-5] Broker " + node.id() + " leads " + model + " in epoch " + leaderEpoch
                    + ", but its log differs from the committed records from offset " + kept + " to " + due
                    + ": " + model.at(kept) + " is lost; its log ends at " + replica.logEndOffset());
        }
        world.trace()
                .note(
                        world.nowUs(),
                        node.id(),
                        "LOSES {1} records of " + model.name + " from {2}, which is allowed after " + excuse,
                        model.committed.size() - kept,
                        kept);
        excusedCount++;
        model.beginLineage(leaderEpoch, kept);
        model.tainted.remove(node.id());
    }

    /**
     * Returns why a leader may lack committed records; null if it may not. The reason may come from an earlier epoch
     * whose leader never took over.
     */
    private static @Nullable String excuse(PartitionModel model, int leaderEpoch) {
        for (int epoch = leaderEpoch; epoch > model.lineageEpoch(); epoch--) {
            String excuse = model.allowedLosses.get(epoch);
            if (excuse != null) {
                return excuse;
            }
        }
        return null;
    }

    /** Returns how many of the first committed records a replica has. */
    private static int agreeing(PartitionModel model, HostedPartition replica) throws IOException {
        List<String> values = model.values(replica, 0, model.committed.size());
        int count = Math.min(values.size(), model.committed.size());
        for (int i = 0; i < count; i++) {
            if (!values.get(i).equals(model.committed.get(i)) || model.isOfOtherEpoch(replica, i)) {
                return i;
            }
        }
        return count;
    }

    private void onHighWatermark(
            SimulatedNode node, PartitionModel model, HostedPartition replica, long from, boolean isLeading)
            throws IOException {
        long highWatermark = replica.highWatermark();
        List<String> values = model.values(replica, from, highWatermark);

        if (values.size() != highWatermark - from) {
            throw new InvariantViolation(
                    "[INV-1] The log of " + model + " on broker " + node.id() + " from " + from + " to "
                            + highWatermark + " has only " + values.size() + " records; its segments start at "
                            + replica.log().compaction().segments().stream()
                                    .map(Object::toString)
                                    .toList() + ", its epochs are "
                            + replica.log().epochStarts());
        }
        for (int i = 0; i < values.size(); i++) {
            int offset = (int) from + i;
            if (offset < model.committed.size()) {
                boolean differs = !model.committed.get(offset).equals(values.get(i))
                        || (model.misdated.get(offset) && hasOtherAttempt(model, replica, offset));
                if (differs && (model.misdated.get(offset) || (!isLeading && model.isDeleted(offset)))) {
                    // A leader that has copied a compacted log reports the end of an epoch too late, because a follower
                    // starts an epoch at the first batch that it gets of it (Kafka's UnifiedLog.append). So does one
                    // that has deleted the start of the next epoch (Kafka's LeaderEpochFileCache.endOffsetFor).
                    excusedCount++;
                    model.isForked = true;
                    return;
                }
                // A follower keeps lost records until a fetch tells it to truncate (Kafka's Partition.readRecords).
                if (differs && (isLeading || !model.isLost(offset))) {
                    throw new InvariantViolation("[INV-6] Broker " + node.id() + " has " + values.get(i) + " at offset "
                            + offset
                            + " of " + model + ", where " + model.at(offset) + " is committed; its high watermark is "
                            + highWatermark);
                }
            } else if (isLeading) {
                model.commit(values.get(i), replica);
            } else if (offset >= model.committedAtClose && !model.isLost(offset) && !replica.isOffline()) {
                // An offline replica may have become leader, committed and lost its disk between two checks.
                throw new InvariantViolation(
                        "[INV-4] Follower " + node.id() + " of " + model + " has a high watermark of " + highWatermark
                                + ", but no leader had more than " + model.committed.size());
            }
        }
        if (isLeading) {
            checkHeldBack(node, model, replica);
            keepWritten(node, model, replica);
        }
    }

    /** Returns true if the batch at a committed offset is of another epoch. It may have the same records, because they were sent again. */
    private static boolean hasOtherAttempt(PartitionModel model, HostedPartition replica, int offset)
            throws IOException {
        RecordBatch batch = new RecordBatch(model.read(replica, offset, replica.logEndOffset()), 0);
        return model.isOfOtherEpoch(offset, batch.partitionLeaderEpoch());
    }

    private void keepWritten(SimulatedNode node, PartitionModel model, HostedPartition leader) throws IOException {
        while (!model.isForked && model.written.endOffset() < leader.highWatermark()) {
            RecordBatch batch =
                    new RecordBatch(model.read(leader, model.written.endOffset(), leader.logEndOffset()), 0);
            CodecCheck.check(world, NodeInsight.image(node.broker()), model, batch);
            model.written.add(batch, model.records(batch));
        }
    }

    /** Checks that every broker in the ISR and the ELR has the records below the leader's high watermark. */
    private void checkHeldBack(SimulatedNode node, PartitionModel model, HostedPartition replica) {
        PartitionRegistration now = model.decided;
        if (now == null || now.leaderEpoch() != replica.leaderEpoch() || models.isDeleted(model.topicId)) {
            return;
        }
        List<Integer> eligible = new ArrayList<>(now.isr());
        eligible.addAll(now.elr());
        // As in Kafka, a broker that a reassignment has removed can stay in the ELR. Only a replica is elected.
        eligible.retainAll(now.replicas());
        for (int member : eligible) {
            HostedPartition theirs = models.replica(member, model);
            if (theirs != null
                    && !model.tainted.containsKey(member)
                    && theirs.logEndOffset() < replica.highWatermark()) {
                throw new InvariantViolation("[INV-4] The high watermark of " + model + " on its leader " + node.id()
                        + " is "
                        + replica.highWatermark() + ", but broker " + member + ", which may be elected, ends at "
                        + theirs.logEndOffset() + "; the controller decided " + now);
            }
        }
    }
}
