package io.tidemark.requests;

import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.tidemark.broker.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceRequest.PartitionProduceData;
import io.tidemark.broker.protocol.message.ProduceRequest.TopicProduceData;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.types.ApiStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the requests that tests most often send with {@link io.tidemark.ClusterNode#send}. All fields can still be
 * changed. The other requests are in {@code io.tidemark.broker.protocol.message}, with the names from Kafka's protocol
 * guide.
 *
 * <pre>{@code
 * int coordinator = cluster.transaction("payments").coordinator();
 * RequestAnswer answer = cluster.broker(coordinator).send(KafkaRequests.endTransaction("payments", 7, 0, true));
 * assertThat(answer.error()).isEqualTo(ErrorCode.PRODUCER_FENCED);
 * }</pre>
 */
@ApiStatus.Experimental
public final class KafkaRequests {
    private static final int TIMEOUT_MS = 10_000;
    private static final short ALL_IN_SYNC = -1;

    private KafkaRequests() {}

    /**
     * Creates an EndTxn request, for the coordinator of the transactional id.
     *
     * @param commit true to commit, false to abort
     */
    public static EndTxnRequest endTransaction(
            String transactionalId, long producerId, int producerEpoch, boolean commit) {
        return new EndTxnRequest()
                .setTransactionalId(transactionalId)
                .setProducerId(producerId)
                .setProducerEpoch((short) producerEpoch)
                .setCommitted(commit);
    }

    /**
     * Creates a Produce request with one batch and acks=all, for the leader of the partition.
     *
     * @param producerId the id of an idempotent producer; -1 for none
     * @param producerEpoch the epoch of that producer; -1 for none
     * @param sequence the sequence number of the first record; -1 for none
     * @param values the values of the records, at least one; the records have no key
     */
    public static ProduceRequest produce(
            String topic, int partition, long producerId, int producerEpoch, int sequence, String... values) {
        return produce(null, topic, partition, producerId, producerEpoch, sequence, List.of(values));
    }

    /**
     * Creates a Produce request like {@link #produce(String, int, long, int, int, String...)}, in the open transaction
     * of a transactional id.
     */
    public static ProduceRequest produceInTransaction(
            String transactionalId,
            String topic,
            int partition,
            long producerId,
            int producerEpoch,
            int sequence,
            String... values) {
        return produce(transactionalId, topic, partition, producerId, producerEpoch, sequence, List.of(values));
    }

    private static ProduceRequest produce(
            @Nullable String transactionalId,
            String topic,
            int partition,
            long producerId,
            int producerEpoch,
            int sequence,
            List<String> values) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException("A batch has at least one record: give a value for " + topic);
        }
        RecordBatchBuilder batch = new RecordBatchBuilder().producer(producerId, (short) producerEpoch, sequence);
        if (transactionalId != null) {
            batch.transactional();
        }
        long nowMs = System.currentTimeMillis();
        values.forEach(value -> batch.add(nowMs, null, value.getBytes(StandardCharsets.UTF_8)));
        return new ProduceRequest()
                .setTransactionalId(transactionalId)
                .setAcks(ALL_IN_SYNC)
                .setTimeoutMs(TIMEOUT_MS)
                .setTopicData(List.of(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(new BufferRecords(batch.build()))))));
    }

    /** Creates an OffsetCommit request for a group without members, for the group's coordinator. */
    public static OffsetCommitRequest commitOffset(String groupId, String topic, int partition, long offset) {
        return new OffsetCommitRequest()
                .setGroupId(groupId)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName(topic)
                        .setPartitions(List.of(new OffsetCommitRequestPartition()
                                .setPartitionIndex(partition)
                                .setCommittedOffset(offset)))));
    }
}
