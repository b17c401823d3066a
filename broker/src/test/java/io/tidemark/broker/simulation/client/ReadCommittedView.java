package io.tidemark.broker.simulation.client;

import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;

/** The records that a read_committed consumer keeps. It drops those of the aborted transactions in a fetch response. */
public final class ReadCommittedView {
    private final Oracle oracle;
    private final int client;
    private final String topic;
    private final Map<Integer, List<String>> kept = new TreeMap<>();

    /** Knows which records of a partition are committed, and checks what the consumer has received. */
    public interface Oracle {
        /** Checks a record that the consumer has kept. */
        void onRead(int client, TopicPartition partition, long offset, String value);

        /** Checks a latest offset that the consumer has received. */
        void onLatest(int client, TopicPartition partition, long offset);

        /** Returns whether a consumer at an offset has read everything that is committed in a partition. */
        boolean isWhole(TopicPartition partition, long offset);

        /** Checks that the consumer has kept exactly the committed records of a partition. */
        void checkRead(int client, TopicPartition partition, List<String> kept);
    }

    public ReadCommittedView(Oracle oracle, int client, String topic) {
        this.oracle = oracle;
        this.client = client;
        this.topic = topic;
    }

    private TopicPartition name(int partition) {
        return new TopicPartition(topic, partition);
    }

    /** @param from the consumer's position; records below it were read before */
    void read(FetchResponse.PartitionData data, Iterable<RecordBatch> batches, long from) {
        List<FetchResponse.AbortedTransaction> said = data.abortedTransactions();
        PriorityQueue<FetchResponse.AbortedTransaction> next =
                new PriorityQueue<>(Comparator.comparingLong(FetchResponse.AbortedTransaction::firstOffset));
        next.addAll(said == null ? List.of() : said);
        Set<Long> aborted = new HashSet<>();
        for (RecordBatch batch : batches) {
            while (!next.isEmpty() && next.peek().firstOffset() <= batch.lastOffset()) {
                aborted.add(next.remove().producerId());
            }
            EndTransactionMarker marker = EndTransactionMarker.of(batch);
            if (marker != null) {
                if (!marker.commit()) {
                    aborted.remove(batch.producerId());
                }
            } else if (batch.isTransactional() && !aborted.contains(batch.producerId())) {
                keep(data.partitionIndex(), batch, from);
            }
        }
    }

    private void keep(int partition, RecordBatch batch, long from) {
        for (LogRecord record : batch.records()) {
            if (record.offset() >= from) {
                String value = PartitionModel.text(record);
                oracle.onRead(client, name(partition), record.offset(), value);
                kept.computeIfAbsent(partition, number -> new ArrayList<>()).add(value);
            }
        }
    }

    void onLatest(int partition, long offset) {
        oracle.onLatest(client, name(partition), offset);
    }

    boolean isWhole(int partition, long offset) {
        return oracle.isWhole(name(partition), offset);
    }

    void rewind() {
        kept.clear();
    }

    void check() {
        kept.forEach((partition, values) -> oracle.checkRead(client, name(partition), values));
    }
}
