package io.tidemark.internal.nodes.backends.existing;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Partition;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.protocol.message.DescribeTopicPartitionsRequest;
import io.tidemark.broker.protocol.message.DescribeTopicPartitionsResponse;
import io.tidemark.broker.protocol.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponsePartition;
import io.tidemark.broker.protocol.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.internal.nodes.backends.apache.NodeClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The metadata that a broker tells its clients. It does not tell partition epochs, and configs are not asked for. */
final class ToldMetadata {
    private static final int UNKNOWN_EPOCH = 0;

    private ToldMetadata() {}

    /** @param lastOffset the offset of the last metadata record that the broker has */
    static MetadataReport readFrom(NodeClient broker, long lastOffset) throws IOException {
        SortedMap<Integer, Boolean> brokers = new TreeMap<>();
        broker.ask(new MetadataRequest(), MetadataResponse.class)
                .brokers()
                .forEach(active -> brokers.put(active.nodeId(), true));
        return new MetadataReport(lastOffset, brokers, Map.of(), topics(broker), Map.of());
    }

    /** Reads all topics, of which each answer contains a limited number of partitions. */
    private static SortedMap<String, Topic> topics(NodeClient broker) throws IOException {
        SortedMap<String, Topic> topics = new TreeMap<>();
        DescribeTopicPartitionsRequest request = new DescribeTopicPartitionsRequest();
        while (true) {
            DescribeTopicPartitionsResponse response = broker.ask(request, DescribeTopicPartitionsResponse.class);
            response.topics().forEach(topic -> add(topic, topics));
            DescribeTopicPartitionsResponse.@Nullable Cursor next = response.nextCursor();
            if (next == null) {
                return topics;
            }
            request.setCursor(new DescribeTopicPartitionsRequest.Cursor()
                    .setTopicName(next.topicName())
                    .setPartitionIndex(next.partitionIndex()));
        }
    }

    private static void add(DescribeTopicPartitionsResponseTopic told, SortedMap<String, Topic> topics) {
        String name = Objects.requireNonNull(told.name());
        SortedMap<Integer, Partition> partitions = new TreeMap<>();
        Topic begun = topics.get(name);
        if (begun != null) {
            partitions.putAll(begun.partitions());
        }
        told.partitions().forEach(partition -> partitions.put(partition.partitionIndex(), converted(partition)));
        topics.put(name, new Topic(name, told.topicId(), partitions));
    }

    private static Partition converted(DescribeTopicPartitionsResponsePartition told) {
        return new Partition(
                told.replicaNodes(),
                told.isrNodes().stream().sorted().toList(),
                Objects.requireNonNullElse(told.eligibleLeaderReplicas(), List.of()),
                told.leaderId(),
                told.leaderEpoch(),
                UNKNOWN_EPOCH);
    }
}
