package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Partition;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchRequest.FetchPartition;
import io.tidemark.broker.protocol.message.FetchRequest.FetchTopic;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ListOffsetsRequest;
import io.tidemark.broker.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.tidemark.broker.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.tidemark.broker.protocol.message.ListOffsetsResponse;
import io.tidemark.broker.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the offsets of a broker's replicas, of followers too, with two requests for all of them. Each replica reports
 * only its own log end offset. A leader in this JVM also reports those of its followers. Not thread-safe.
 *
 * <pre>{@code
 * Map<TopicPartition, ReplicaSnapshot> replicas = new ReplicaOffsets(1, client).read(metadata);
 * }</pre>
 */
public final class ReplicaOffsets {
    /** The replica id of a debugging consumer: every replica answers it, with its log end offset. */
    private static final int DEBUGGING_CONSUMER = -2;

    private static final long LATEST = -1;
    private static final int NO_SESSION = -1;

    private final int brokerId;
    private final NodeClient client;
    private final CoordinatorLoading loading;

    public ReplicaOffsets(int brokerId, NodeClient client) {
        this.brokerId = brokerId;
        this.client = client;
        this.loading = new CoordinatorLoading(client);
    }

    /** A replica that the metadata assigns to the broker. */
    private record Assigned(TopicPartition partition, Topic topic, Partition registration) {}

    /** Returns the replicas that the broker has opened, of those that the metadata assigns to it. */
    public Map<TopicPartition, ReplicaSnapshot> read(MetadataReport metadata) throws IOException {
        List<Assigned> assigned = assigned(metadata);
        if (assigned.isEmpty()) {
            return Map.of();
        }
        Map<TopicPartition, ListOffsetsPartitionResponse> ends = logEnds(assigned);
        Map<TopicPartition, FetchResponse.PartitionData> fetched = fetchFrom(ends, assigned);
        Map<TopicPartition, ReplicaSnapshot> replicas = new TreeMap<>();
        for (Assigned replica : assigned) {
            ListOffsetsPartitionResponse end = ends.get(replica.partition());
            FetchResponse.PartitionData marks = fetched.get(replica.partition());
            if (end != null && marks != null) {
                replicas.put(replica.partition(), snapshot(replica, end, marks));
            }
        }
        return replicas;
    }

    private ReplicaSnapshot snapshot(
            Assigned replica, ListOffsetsPartitionResponse end, FetchResponse.PartitionData marks) throws IOException {
        Partition registration = replica.registration();
        boolean leads = registration.leader() == brokerId && registration.leaderEpoch() == end.leaderEpoch();
        int partitionCount = replica.topic().partitions().size();
        return new ReplicaSnapshot(
                replica.partition(),
                replica.topic().id(),
                leads,
                end.leaderEpoch(),
                registration.isr(),
                marks.highWatermark(),
                marks.lastStableOffset(),
                marks.logStartOffset(),
                // More may have been written since the first request.
                Math.max(end.offset(), marks.highWatermark()),
                leads && loading.isLoading(replica.partition(), end.leaderEpoch(), partitionCount),
                Map.of(),
                ReplicaSnapshot.UNKNOWN_RECOVERY_POINT);
    }

    private List<Assigned> assigned(MetadataReport metadata) {
        List<Assigned> assigned = new ArrayList<>();
        metadata.topics()
                .forEach((name, topic) -> topic.partitions().forEach((number, registration) -> {
                    if (registration.replicas().contains(brokerId)) {
                        assigned.add(new Assigned(new TopicPartition(name, number), topic, registration));
                    }
                }));
        return assigned;
    }

    /** Returns the log end offset and the leader epoch of each replica that the broker has opened. */
    private Map<TopicPartition, ListOffsetsPartitionResponse> logEnds(List<Assigned> assigned) throws IOException {
        ListOffsetsRequest request = new ListOffsetsRequest().setReplicaId(DEBUGGING_CONSUMER);
        for (Assigned replica : assigned) {
            request.topics()
                    .add(new ListOffsetsTopic()
                            .setName(replica.partition().topic())
                            .setPartitions(List.of(new ListOffsetsPartition()
                                    .setPartitionIndex(replica.partition().partition())
                                    .setTimestamp(LATEST))));
        }
        Map<TopicPartition, ListOffsetsPartitionResponse> ends = new HashMap<>();
        client.ask(request, ListOffsetsResponse.class)
                .topics()
                .forEach(topic -> topic.partitions().stream()
                        .filter(end -> end.errorCode() == ErrorCode.NONE.code())
                        .forEach(end -> ends.put(new TopicPartition(topic.name(), end.partitionIndex()), end)));
        return ends;
    }

    /** Fetches from the end of each log, so that the answer has the offsets of the replica and no records. */
    private Map<TopicPartition, FetchResponse.PartitionData> fetchFrom(
            Map<TopicPartition, ListOffsetsPartitionResponse> ends, List<Assigned> assigned) throws IOException {
        FetchRequest request =
                new FetchRequest().setMaxWaitMs(0).setMinBytes(0).setMaxBytes(1).setSessionEpoch(NO_SESSION);
        Map<Uuid, String> names = new HashMap<>();
        for (Assigned replica : assigned) {
            ListOffsetsPartitionResponse end = ends.get(replica.partition());
            if (end != null) {
                names.put(replica.topic().id(), replica.topic().name());
                request.topics()
                        .add(new FetchTopic()
                                .setTopicId(replica.topic().id())
                                .setPartitions(List.of(new FetchPartition()
                                        .setPartition(replica.partition().partition())
                                        .setFetchOffset(end.offset())
                                        .setPartitionMaxBytes(1))));
            }
        }
        Map<TopicPartition, FetchResponse.PartitionData> fetched = new HashMap<>();
        client.ask(request, FetchResponse.class).responses().forEach(topic -> {
            String name = names.getOrDefault(topic.topicId(), "");
            topic.partitions().stream()
                    .filter(marks -> marks.errorCode() == ErrorCode.NONE.code())
                    .forEach(marks -> fetched.put(new TopicPartition(name, marks.partitionIndex()), marks));
        });
        return fetched;
    }
}
