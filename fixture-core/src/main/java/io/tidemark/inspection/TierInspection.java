package io.tidemark.inspection;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.faults.control.BrokerCommand.MoveTiers;
import io.tidemark.broker.faults.control.BrokerCommand.ReadRemote;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.TierSnapshot;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.errors.ClusterException;
import io.tidemark.files.ReplicaFiles;
import io.tidemark.node.Node;
import io.tidemark.node.Readiness;
import io.tidemark.state.ReplicaRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Inspects and moves the segments of a tiered partition on one running broker. Thread-safe. */
public record TierInspection(Node broker, TopicPartition partition) {
    /** Sends {@link MoveTiers}. The result is empty if the broker does not answer or has no tiered replica. */
    public Optional<TierSnapshot> move(long copyBelow, long evictBelow) {
        return CoordinatorRequests.command(
                        broker,
                        new MoveTiers(partition, copyBelow, evictBelow),
                        broker.timeout().toMillis())
                .flatMap(reply -> reply);
    }

    /** Returns the records of the replica in both tiers. */
    List<ReplicaRecord> records() {
        // The files come first: a segment that leaves the disk meanwhile is then read from remote storage.
        NavigableMap<Long, RecordBatch> batches = new TreeMap<>();
        ReplicaFiles.forEachBatch(broker.recordsOf(partition), batch -> batches.put(batch.baseOffset(), batch));
        Readiness.awaitNothing(
                broker::requireNoHalt,
                () -> addRemote(batches),
                "The records of " + partition + " on " + broker + " are not complete",
                broker.timeout().toMillis());
        return ReplicaFiles.records(batches.values()::forEach);
    }

    /** Adds the batches below the first local segment, and returns what is missing. */
    private List<String> addRemote(NavigableMap<Long, RecordBatch> batches) {
        TierSnapshot tiers = move(0, 0).orElse(null);
        if (tiers == null) {
            return List.of();
        }
        long next = tiers.logStartOffset();
        while (next < tiers.localBaseOffsets().get(0)) {
            Optional<ByteBuffer> read;
            try {
                read = CoordinatorRequests.command(
                                broker,
                                new ReadRemote(partition, next),
                                broker.timeout().toMillis())
                        .filter(ByteBuffer::hasRemaining);
            } catch (ClusterException e) {
                // The broker may still be reading its remote metadata, or the segment has just expired.
                return List.of("offset " + next + ": " + e.getMessage());
            }
            if (read.isEmpty()) {
                return List.of("offset " + next + ", which cannot be read from remote storage: " + tiers);
            }
            for (RecordBatch batch : RecordBatches.of(Unpooled.wrappedBuffer(read.get()))) {
                batches.put(batch.baseOffset(), batch);
                next = batch.nextOffset();
            }
        }
        return List.of();
    }
}
