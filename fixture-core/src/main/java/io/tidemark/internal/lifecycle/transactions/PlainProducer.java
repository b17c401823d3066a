package io.tidemark.internal.lifecycle.transactions;

import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.node.ClusterNodes;
import org.jspecify.annotations.Nullable;

/** Writes single records to a partition, outside of transactions. Thread-safe. */
public record PlainProducer(ClusterNodes nodes, TopicPartition partition, long timeoutMs) {
    /** Returns when all replicas of the ISR have the record. */
    public void append(long timestampMs, byte[] key, byte @Nullable [] value) {
        new TransactionRequests(nodes, timeoutMs)
                .produce(
                        partition,
                        null,
                        () -> new RecordBatchBuilder().add(timestampMs, key, value),
                        "produce to " + partition);
    }
}
