package io.tidemark.broker.simulation.oracle;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.world.InvariantViolation;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Keeps every batch that a tiered partition had on a disk, so that the oracles can read a whole log without its remote tier. */
final class BatchArchive {
    private static final int READ_BYTES = 1 << 20;

    /** The batches by leader epoch and base offset, which together identify one. */
    private final Map<Integer, NavigableMap<Long, ByteBuf>> batches = new HashMap<>();

    private final IdentityHashMap<HostedPartition, Long> ends = new IdentityHashMap<>();

    /** Adds the batches that a replica has appended since the last call. */
    void add(HostedPartition replica) throws IOException {
        long next = Math.max(replica.log().localStartOffset(), ends.getOrDefault(replica, 0L));
        while (next < replica.logEndOffset()) {
            for (RecordBatch batch : RecordBatches.of(read(replica, next++, replica.logEndOffset()))) {
                batches.computeIfAbsent(batch.partitionLeaderEpoch(), epoch -> new TreeMap<>())
                        .putIfAbsent(batch.baseOffset(), batch.bytes());
                next = batch.nextOffset();
            }
        }
        ends.put(replica, replica.logEndOffset());
    }

    /** Returns batches of a replica from the one with an offset on. Local ones end at or below {@code bound}. */
    ByteBuf read(HostedPartition replica, long offset, long bound) throws IOException {
        PartitionLog log = replica.log();
        if (!log.config().tiered() || offset >= log.localStartOffset()) {
            return log.reader().read(offset, READ_BYTES, bound, true).toByteBuf();
        }
        Map.Entry<Long, ByteBuf> found = batches.getOrDefault(
                        log.epochForOffset(offset).orElse(-1), Collections.emptyNavigableMap())
                .floorEntry(offset);
        if (found == null) {
            throw new InvariantViolation("[INV-91] No leader has written offset " + offset + " in the epochs "
                    + log.epochStarts() + " of " + log);
        }
        return found.getValue().slice();
    }
}
