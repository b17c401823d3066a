package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ResponseAggregator;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ListOffsetsRequest;
import io.tidemark.broker.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.tidemark.broker.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.tidemark.broker.protocol.message.ListOffsetsResponse;
import io.tidemark.broker.transport.Peer;
import io.tidemark.broker.transport.Peers;
import io.tidemark.broker.types.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads the end offsets of partitions from their leaders, also from those on this node. Admin clients rarely need them. */
final class EndOffsets {
    private static final String PURPOSE = "share-group-lag";
    private static final int TIMEOUT_MS = 5_000;
    private static final int CONSUMER = -1;
    private static final long LATEST_TIMESTAMP = -1;

    private final Peers peers;
    private final String listener;

    /** @param listener the name of the listener for connections between brokers */
    EndOffsets(Peers peers, String listener) {
        this.peers = peers;
        this.listener = listener;
    }

    /** Passes on the end offsets, without those of partitions whose leader has not answered. */
    void read(
            MetadataImage image, TopicImage topic, Collection<Integer> partitions, Consumer<Map<Integer, Long>> done) {
        Map<Endpoint, List<ListOffsetsPartition>> byLeader = new LinkedHashMap<>();
        for (int number : partitions) {
            PartitionRegistration partition = topic.partition(number);
            Endpoint leader = partition == null ? null : image.cluster().liveEndpoint(partition.leader(), listener);
            if (leader != null) {
                byLeader.computeIfAbsent(leader, _ -> new ArrayList<>())
                        .add(new ListOffsetsPartition()
                                .setPartitionIndex(number)
                                .setTimestamp(LATEST_TIMESTAMP));
            }
        }
        ResponseAggregator.collect(
                List.copyOf(byLeader.entrySet()),
                (Map.Entry<Endpoint, List<ListOffsetsPartition>> leader, Consumer<Map<Integer, Long>> answer) ->
                        read(leader.getKey(), topic.name(), leader.getValue(), answer),
                answers -> {
                    Map<Integer, Long> all = new TreeMap<>();
                    answers.forEach(all::putAll);
                    done.accept(all);
                });
    }

    private void read(
            Endpoint leader, String topic, List<ListOffsetsPartition> partitions, Consumer<Map<Integer, Long>> done) {
        ListOffsetsRequest request = new ListOffsetsRequest()
                .setReplicaId(CONSUMER)
                .setTopics(List.of(new ListOffsetsTopic().setName(topic).setPartitions(partitions)));
        Peer link = peers.open(leader.host(), leader.port(), PURPOSE);
        link.send(request, TIMEOUT_MS, new Peer.Reply() {
            @Override
            public void onResponse(ApiMessage response) {
                link.close();
                done.accept(offsets((ListOffsetsResponse) response));
            }

            @Override
            public void onFailure(IOException cause) {
                link.close();
                done.accept(Map.of());
            }
        });
    }

    private static Map<Integer, Long> offsets(ListOffsetsResponse response) {
        Map<Integer, Long> offsets = new TreeMap<>();
        response.topics()
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> partition.errorCode() == ErrorCode.NONE.code())
                        .forEach(partition -> offsets.put(partition.partitionIndex(), partition.offset())));
        return offsets;
    }
}
