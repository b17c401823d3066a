package io.tidemark.internal.explain.livepage.story;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.errors.ClusterException;
import io.tidemark.requests.RequestAnswer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes a record with {@code acks=1}, so that the write does not wait for a stalled follower. */
public final class LeaderWrite {
    /** A version of Produce that every Apache Kafka from 2.8 on has. */
    private static final int VERSION = 9;

    private LeaderWrite() {}

    /**
     * Returns when the record is in the leader's log.
     *
     * @param value null for a tombstone
     * @throws ClusterException if the leader refuses it
     */
    public static void send(PartitionHandle partition, String key, @Nullable String value) {
        Cluster cluster = partition.cluster();
        RecordBatchBuilder batch = new RecordBatchBuilder()
                .add(
                        cluster.clock().now().toEpochMilli(),
                        key.getBytes(StandardCharsets.UTF_8),
                        value == null ? null : value.getBytes(StandardCharsets.UTF_8));
        ProduceRequest.PartitionProduceData data = new ProduceRequest.PartitionProduceData()
                .setIndex(partition.partition())
                .setRecords(new BufferRecords(batch.build()));
        ProduceRequest request = new ProduceRequest()
                .setAcks((short) 1)
                .setTimeoutMs(Story.STEP_TIMEOUT_MS)
                .setTopicData(List.of(new ProduceRequest.TopicProduceData()
                        .setName(partition.topic())
                        .setPartitionData(List.of(data))));
        RequestAnswer answer = cluster.broker(partition.leader()).send(request, VERSION);
        if (answer.error() != ErrorCode.NONE) {
            throw new ClusterException("Broker " + answer.nodeId() + " has refused the record for " + partition
                    + " with " + answer.error());
        }
    }
}
