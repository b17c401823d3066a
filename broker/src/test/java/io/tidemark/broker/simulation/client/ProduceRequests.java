package io.tidemark.broker.simulation.client;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.simulation.world.ClientRecords;
import io.tidemark.broker.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the produce requests of the simulated producers, and lists the errors after which they retry. */
final class ProduceRequests {
    static final Set<ErrorCode> RETRIABLE = Set.of(
            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.KAFKA_STORAGE_ERROR,
            ErrorCode.LEADER_NOT_AVAILABLE,
            ErrorCode.FENCED_LEADER_EPOCH,
            ErrorCode.UNKNOWN_LEADER_EPOCH);

    private ProduceRequests() {}

    /** @param producerId -1 for a producer that is not idempotent */
    static ByteBuf records(
            World world,
            List<String> values,
            long writtenAtMs,
            long producerId,
            short producerEpoch,
            int firstSequence) {
        RecordBatchBuilder builder = new RecordBatchBuilder();
        if (producerId >= 0) {
            builder.producer(producerId, producerEpoch, firstSequence);
        }
        return ClientRecords.build(world, builder, values, writtenAtMs);
    }

    /** @param name the topic's name, or null to identify the topic by its id */
    static ProduceRequest request(
            SimulatedClient.Topic topic, @Nullable String name, int partition, short acks, ByteBuf records) {
        ProduceRequest.TopicProduceData data = new ProduceRequest.TopicProduceData()
                .setPartitionData(new ArrayList<>(List.of(new ProduceRequest.PartitionProduceData()
                        .setIndex(partition)
                        .setRecords(new BufferRecords(records)))));
        if (name == null) {
            data.setTopicId(topic.id);
        } else {
            data.setName(name);
        }
        return new ProduceRequest().setAcks(acks).setTimeoutMs(2_000).setTopicData(new ArrayList<>(List.of(data)));
    }
}
