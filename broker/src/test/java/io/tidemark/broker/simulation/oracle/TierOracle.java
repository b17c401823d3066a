package io.tidemark.broker.simulation.oracle;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.fetch.FetchItem;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.PartitionRead;
import io.tidemark.broker.replication.Reader;
import io.tidemark.broker.replication.RemoteTier;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks tiered storage: a local segment goes only after its copy is finished (INV-90), and remote reads return the
 * batches and aborted transactions that the local segments had (INV-91).
 */
public final class TierOracle {
    private static final Reader READER = new Reader.Consumer(true, true);
    private static final int READ_BYTES = 400;
    private static final long PATIENCE_US = 30 * World.SECOND;

    private final World world;
    private final ClusterOracle oracle;

    /** The state in which each replica was last checked. A check after every event would take minutes. */
    private final IdentityHashMap<HostedPartition, List<Object>> checked = new IdentityHashMap<>();

    private boolean isUsed;
    private long remoteBatches;

    TierOracle(World world, ClusterOracle oracle) {
        this.world = world;
        this.oracle = oracle;
    }

    /** Returns whether the run has a tiered replica. */
    public boolean isUsed() {
        return isUsed;
    }

    void look(SimulatedNode node, PartitionModel model, HostedPartition replica) throws IOException {
        isUsed = true;
        model.isTiered = true;
        model.archive.add(replica);
        long localStart = replica.log().localStartOffset();
        RemoteTier remote = replica.remote();
        List<Object> state = List.of(replica.logStartOffset(), localStart, replica.leaderEpoch(), remote != null);
        if (state.equals(checked.put(replica, state))) {
            return;
        }
        // A replica that was away learns of DeleteRecords only after the leader has removed the remote segments
        // (Kafka's RemoteLogManager.RLMExpirationTask.cleanupExpiredRemoteLogSegments).
        if (remote != null
                && !model.isUnchecked()
                && !model.isDeleted(localStart - 1)
                && localStart > Math.max(replica.logStartOffset(), remote.endOffset())) {
            throw new InvariantViolation("[INV-90] Broker " + node.id() + " has " + model + " from "
                    + replica.logStartOffset() + ", on its disk from " + localStart + ", and in remote storage below "
                    + remote.endOffset());
        }
    }

    /** Reads the remote records of every replica. To be called when the cluster has recovered. */
    public void checkReads() throws IOException {
        for (PartitionModel model : oracle.existingPartitions()) {
            for (int broker : model.decided.replicas()) {
                HostedPartition replica = oracle.replica(broker, model);
                if (replica != null && replica.log().config().tiered() && !model.isUnchecked()) {
                    checkReads(broker, model, replica);
                }
            }
        }
    }

    private void checkReads(int broker, PartitionModel model, HostedPartition replica) throws IOException {
        Set<Long> aborted = abortedBatches(model, replica);
        long end = Math.min(replica.log().localStartOffset(), replica.lastStableOffset());
        long limitUs = world.nowUs() + PATIENCE_US;
        long next = model.readableFrom(replica);
        // A late reassignment or fault may still take the replica away.
        while (next < end && oracle.replica(broker, model) == replica) {
            FetchItem item = new FetchItem(
                    model.topicId,
                    model.name.topic(),
                    model.name.partition(),
                    -1,
                    next,
                    -1,
                    -1,
                    READ_BYTES,
                    Long.MAX_VALUE);
            PartitionRead read = replica.reader().read(READER, item, READ_BYTES, true);
            String where = "[INV-91] Broker " + broker + " reads offset " + next + " of " + model;
            if (world.nowUs() > limitUs) {
                throw new InvariantViolation(where + " in vain: " + read.error());
            }
            for (RecordBatch batch : RecordBatches.of(
                    read.records() == null
                            ? Unpooled.EMPTY_BUFFER
                            : read.records().toByteBuf())) {
                if (next >= end) {
                    // The transactions from here on may have ended after the aborted batches were collected.
                    break;
                }
                boolean isAborted = !batch.isControl()
                        && read.abortedTransactions().stream()
                                .anyMatch(transaction -> transaction.producerId() == batch.producerId()
                                        && transaction.firstOffset() <= batch.baseOffset()
                                        && batch.baseOffset() < transaction.lastOffset());
                if (!batch.bytes().equals(new RecordBatch(model.archive.read(replica, next, Long.MAX_VALUE), 0).bytes())
                        || isAborted != aborted.contains(batch.baseOffset())) {
                    throw new InvariantViolation(where + ", and gets " + batch + " with " + read.abortedTransactions()
                            + ", unlike from the local log");
                }
                next = batch.nextOffset();
                remoteBatches++;
                world.trace().cover(Coverage.REMOTE_BATCH_READ);
            }
            world.runFor(World.MS);
            next = Math.max(next, replica.logStartOffset());
        }
    }

    private static Set<Long> abortedBatches(PartitionModel model, HostedPartition replica) throws IOException {
        Set<Long> aborted = new HashSet<>();
        Map<Long, List<Long>> open = new HashMap<>();
        for (RecordBatch batch : RecordBatches.of(EndChecks.whole(model, replica))) {
            EndTransactionMarker marker = EndTransactionMarker.of(batch);
            List<Long> offsets = open.computeIfAbsent(batch.producerId(), id -> new ArrayList<>());
            if (marker != null) {
                aborted.addAll(marker.commit() ? List.of() : offsets);
                offsets.clear();
            } else if (batch.isTransactional()) {
                offsets.add(batch.baseOffset());
            }
        }
        return aborted;
    }

    String summary() {
        return isUsed ? ", " + remoteBatches + " remote batches" : "";
    }
}
