package io.tidemark.internal.lifecycle.transactions;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.InitProducerIdRequest;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.state.ProducerState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A transactional producer that writes records without keys, except in compacted topics. Thread-safe. */
public final class TransactionalProducer {
    private final ClusterNodes nodes;
    private final TransactionRequests requests;
    private final String transactionalId;
    private final long producerId;
    private final short producerEpoch;
    /** True if this producer has begun the epoch, so that the sequence numbers of all partitions start at 0. */
    private final boolean isNewEpoch;

    private final Map<TopicPartition, Integer> nextSequences = new HashMap<>();

    private TransactionalProducer(
            ClusterNodes nodes, String transactionalId, long producerId, short producerEpoch, boolean isNewEpoch) {
        this.nodes = nodes;
        this.requests = new TransactionRequests(nodes);
        this.transactionalId = transactionalId;
        this.producerId = producerId;
        this.producerEpoch = producerEpoch;
        this.isNewEpoch = isNewEpoch;
    }

    /**
     * Initializes a transactional id, which fences its earlier producer and aborts the transaction of that one.
     *
     * @param timeout how long a transaction may stay open
     * @param task what this is done for, for the message of an error, for example {@code initialize}
     */
    public static TransactionalProducer initialize(
            ClusterNodes nodes, String transactionalId, Duration timeout, String task) {
        // The coordinator refuses a timeout above its limit, or below 1 ms.
        long timeoutMs = Math.max(0, Math.min(Integer.MAX_VALUE, TimeUnit.MILLISECONDS.convert(timeout)));
        InitProducerIdResponse response = new TransactionRequests(nodes)
                .ofCoordinator(
                        transactionalId,
                        new InitProducerIdRequest()
                                .setTransactionalId(transactionalId)
                                .setTransactionTimeoutMs((int) timeoutMs),
                        InitProducerIdResponse.class,
                        answer -> ErrorCode.forCode(answer.errorCode()),
                        task)
                .response();
        TransactionRequests.requireNone(response.errorCode(), task + " transactional id " + transactionalId);
        return new TransactionalProducer(nodes, transactionalId, response.producerId(), response.producerEpoch(), true);
    }

    /** Continues the work of another producer, given by its id and epoch. */
    public static TransactionalProducer resume(
            ClusterNodes nodes, String transactionalId, long producerId, int producerEpoch) {
        return new TransactionalProducer(nodes, transactionalId, producerId, (short) producerEpoch, false);
    }

    public long producerId() {
        return producerId;
    }

    public int producerEpoch() {
        return producerEpoch;
    }

    /**
     * Appends records to a partition in the open transaction, or begins one.
     *
     * @param timestampMs the timestamp of the records
     * @return the offset of the first of these records
     */
    public synchronized long append(TopicPartition partition, long timestampMs, List<String> values) {
        int sequence = nextSequences.computeIfAbsent(partition, this::nextSequence);
        String task = "produce to " + partition + " in transactional id " + transactionalId;
        boolean needsKeys = requests.isCompacted(partition);
        // If a retried request was already appended, its sequence number identifies it as a duplicate.
        long offset = requests.produce(
                partition,
                transactionalId,
                () -> batch(producerId, producerEpoch, sequence, timestampMs, values, needsKeys),
                task);
        nextSequences.put(partition, sequence + values.size());
        return offset;
    }

    /** Returns the next sequence number; another producer with this epoch may have written to the partition before. */
    private int nextSequence(TopicPartition partition) {
        if (isNewEpoch) {
            return 0;
        }
        return new PartitionInspection(nodes, partition)
                .producers().stream()
                        .flatMap(List::stream)
                        .filter(this::isSameProducer)
                        .mapToInt(producer -> producer.lastSequence() + 1)
                        .findFirst()
                        .orElse(0);
    }

    private boolean isSameProducer(ProducerState producer) {
        return producer.producerId() == producerId && producer.producerEpoch() == producerEpoch;
    }

    /** Returns a batch of a transaction. Each key is new, so that compaction removes no record because of it. */
    public static RecordBatchBuilder batch(
            long producerId,
            short producerEpoch,
            int sequence,
            long timestampMs,
            List<String> values,
            boolean needsKeys) {
        RecordBatchBuilder batch = new RecordBatchBuilder()
                .producer(producerId, producerEpoch, sequence)
                .transactional();
        for (int i = 0; i < values.size(); i++) {
            String key = "tidemark-" + producerId + "-" + producerEpoch + "-" + (sequence + i);
            batch.add(
                    timestampMs,
                    needsKeys ? key.getBytes(StandardCharsets.UTF_8) : null,
                    values.get(i).getBytes(StandardCharsets.UTF_8));
        }
        return batch;
    }

    /** Adds an offset of a group to the transaction, without being a member of the group. */
    public void sendOffset(String groupId, TopicPartition partition, long offset) {
        requests.sendOffset(
                new TxnOffsetCommitRequest()
                        .setTransactionalId(transactionalId)
                        .setGroupId(groupId)
                        .setProducerId(producerId)
                        .setProducerEpoch(producerEpoch)
                        .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                                .setName(partition.topic())
                                .setPartitions(List.of(new TxnOffsetCommitRequestPartition()
                                        .setPartitionIndex(partition.partition())
                                        .setCommittedOffset(offset))))),
                "send offset " + offset + " of " + partition + " for group " + groupId + " in transactional id "
                        + transactionalId);
    }

    /** Commits or aborts the transaction. On return this is decided, but the markers may not be written yet. */
    public void end(boolean commit) {
        TransactionRequests.requireNone(
                requests.end(transactionalId, producerId, producerEpoch, commit),
                (commit ? "commit" : "abort") + " transactional id " + transactionalId);
    }
}
