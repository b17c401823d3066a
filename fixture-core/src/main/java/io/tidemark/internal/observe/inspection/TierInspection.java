package io.tidemark.internal.observe.inspection;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.faults.control.BrokerCommand.MoveTiers;
import io.tidemark.broker.faults.control.BrokerCommand.ReadRemote;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.TierSnapshot;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.files.BatchSource;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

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

    /** Reads the batches of the replica in both tiers, as a {@link BatchSource}. */
    void read(long fromOffset, Predicate<RecordBatch> take) {
        BatchSource local = ReplicaFiles.batches(broker.recordsOf(partition));
        if (move(0, 0).isEmpty()) {
            local.read(fromOffset, take);
            return;
        }
        AtomicLong endOffset = new AtomicLong(Math.max(fromOffset, 0));
        AtomicBoolean wantsMore = new AtomicBoolean(true);
        Predicate<RecordBatch> once = batch -> {
            if (wantsMore.get() && batch.nextOffset() > endOffset.get()) {
                endOffset.set(batch.nextOffset());
                wantsMore.set(take.test(batch));
            }
            return wantsMore.get();
        };
        Runnable fillGap = () -> Readiness.awaitNothing(
                broker::requireNoHalt,
                () -> readRemote(endOffset.get(), once),
                "The records of " + partition + " on " + broker + " are not complete",
                broker.timeout().toMillis());
        // A segment may leave the disk at any time, so each gap is filled from remote storage.
        local.read(fromOffset, batch -> {
            if (batch.baseOffset() > endOffset.get()) {
                fillGap.run();
            }
            return once.test(batch);
        });
        if (wantsMore.get()) {
            fillGap.run();
        }
    }

    /** Passes on the batches from an offset up to the first local segment, and returns what is missing. */
    private List<String> readRemote(long fromOffset, Predicate<RecordBatch> take) {
        TierSnapshot tiers = move(0, 0).orElse(null);
        if (tiers == null) {
            return List.of();
        }
        long next = Math.max(fromOffset, tiers.logStartOffset());
        while (next < tiers.localBaseOffsets().getFirst()) {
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
                if (!take.test(batch)) {
                    return List.of();
                }
                next = batch.nextOffset();
            }
        }
        return List.of();
    }
}
