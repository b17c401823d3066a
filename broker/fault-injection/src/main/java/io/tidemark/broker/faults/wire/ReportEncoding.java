package io.tidemark.broker.faults.wire;

import static io.tidemark.broker.faults.wire.Encodings.BOOLEAN;
import static io.tidemark.broker.faults.wire.Encodings.DOUBLE;
import static io.tidemark.broker.faults.wire.Encodings.INT;
import static io.tidemark.broker.faults.wire.Encodings.LONG;
import static io.tidemark.broker.faults.wire.Encodings.TEXT;
import static io.tidemark.broker.faults.wire.Encodings.TOPIC_PARTITION;
import static io.tidemark.broker.faults.wire.Encodings.UUID;
import static io.tidemark.broker.faults.wire.Encodings.listOf;
import static io.tidemark.broker.faults.wire.Encodings.mapOf;
import static io.tidemark.broker.faults.wire.Encodings.sortedMapOf;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Partition;
import io.tidemark.broker.faults.control.MetadataReport.Resource;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.faults.network.ClientActivity;
import io.tidemark.broker.faults.network.ClientActivity.Connection;
import io.tidemark.broker.faults.network.ClientActivity.Fetched;
import io.tidemark.broker.types.Metric;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.ShareDeliveries;
import io.tidemark.broker.types.ShareDeliveries.InFlight;
import io.tidemark.broker.types.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** The encoding of the snapshot of a node. */
final class ReportEncoding {
    private static final Encoding<List<Integer>> INTS = listOf(INT);

    private static final Encoding<Partition> PARTITION = Encoding.of(
            (out, partition) -> {
                INTS.write(out, partition.replicas());
                INTS.write(out, partition.isr());
                INTS.write(out, partition.elr());
                out.writeInt(partition.leader());
                out.writeInt(partition.leaderEpoch());
                out.writeInt(partition.partitionEpoch());
            },
            in -> new Partition(INTS.read(in), INTS.read(in), INTS.read(in), INT.read(in), INT.read(in), INT.read(in)));

    private static final Encoding<SortedMap<Integer, Partition>> PARTITIONS = sortedMapOf(INT, PARTITION);

    private static final Encoding<Topic> TOPIC = Encoding.of(
            (out, topic) -> {
                TEXT.write(out, topic.name());
                UUID.write(out, topic.id());
                PARTITIONS.write(out, topic.partitions());
            },
            in -> new Topic(TEXT.read(in), UUID.read(in), PARTITIONS.read(in)));

    private static final Encoding<Resource> RESOURCE = Encoding.of(
            (out, resource) -> {
                out.writeByte(resource.type());
                TEXT.write(out, resource.name());
            },
            in -> new Resource(in.readByte("resource type"), TEXT.read(in)));

    private static final Encoding<SortedMap<Integer, Boolean>> BROKERS = sortedMapOf(INT, BOOLEAN);
    private static final Encoding<Map<Integer, Long>> EPOCHS = mapOf(INT, LONG);
    private static final Encoding<SortedMap<String, Topic>> TOPICS = sortedMapOf(TEXT, TOPIC);
    private static final Encoding<Map<Resource, SortedMap<String, String>>> CONFIGS =
            mapOf(RESOURCE, sortedMapOf(TEXT, TEXT));

    static final Encoding<MetadataReport> METADATA = Encoding.of(
            (out, metadata) -> {
                out.writeLong(metadata.lastOffset());
                BROKERS.write(out, metadata.brokers());
                EPOCHS.write(out, metadata.brokerEpochs());
                TOPICS.write(out, metadata.topics());
                CONFIGS.write(out, metadata.configs());
            },
            in -> new MetadataReport(
                    LONG.read(in), BROKERS.read(in), EPOCHS.read(in), TOPICS.read(in), CONFIGS.read(in)));

    private static final Encoding<Map<Integer, Long>> OFFSETS = mapOf(INT, LONG);

    private static final Encoding<ReplicaSnapshot> REPLICA = Encoding.of(
            (out, replica) -> {
                TOPIC_PARTITION.write(out, replica.topicPartition());
                UUID.write(out, replica.topicId());
                out.writeBoolean(replica.isLeader());
                out.writeInt(replica.leaderEpoch());
                INTS.write(out, replica.isr());
                out.writeLong(replica.highWatermark());
                out.writeLong(replica.lastStableOffset());
                out.writeLong(replica.logStartOffset());
                out.writeLong(replica.logEndOffset());
                out.writeBoolean(replica.loading());
                OFFSETS.write(out, replica.followerLogEndOffsets());
                out.writeLong(replica.recoveryPoint());
            },
            in -> new ReplicaSnapshot(
                    TOPIC_PARTITION.read(in),
                    UUID.read(in),
                    BOOLEAN.read(in),
                    INT.read(in),
                    INTS.read(in),
                    LONG.read(in),
                    LONG.read(in),
                    LONG.read(in),
                    LONG.read(in),
                    BOOLEAN.read(in),
                    OFFSETS.read(in),
                    LONG.read(in)));

    private static final Encoding<InFlight> IN_FLIGHT = Encoding.of(
            (out, records) -> {
                out.writeLong(records.firstOffset());
                out.writeLong(records.lastOffset());
                out.writeByte(records.state());
                out.writeInt(records.deliveryCount());
                TEXT.write(out, records.memberId());
            },
            in -> new InFlight(LONG.read(in), LONG.read(in), in.readByte("state"), INT.read(in), TEXT.read(in)));

    private static final Encoding<List<InFlight>> ALL_IN_FLIGHT = listOf(IN_FLIGHT);

    static final Encoding<List<ShareDeliveries>> SHARE_DELIVERIES = listOf(Encoding.of(
            (out, deliveries) -> {
                TOPIC_PARTITION.write(out, deliveries.partition());
                out.writeLong(deliveries.startOffset());
                ALL_IN_FLIGHT.write(out, deliveries.inFlight());
            },
            in -> new ShareDeliveries(TOPIC_PARTITION.read(in), LONG.read(in), ALL_IN_FLIGHT.read(in))));

    private static final Encoding<Map<TopicPartition, ReplicaSnapshot>> REPLICAS = mapOf(TOPIC_PARTITION, REPLICA);

    static final Encoding<NodeReport> NODE = node(METADATA);

    private static final Encoding<Map<String, String>> TAGS = mapOf(TEXT, TEXT);
    private static final Encoding<SortedMap<String, Double>> VALUES = sortedMapOf(TEXT, DOUBLE);

    static final Encoding<List<Metric>> METRICS = listOf(Encoding.of(
            (out, metric) -> {
                TEXT.write(out, metric.domain());
                TEXT.write(out, metric.type());
                TEXT.write(out, metric.name());
                TAGS.write(out, metric.tags());
                VALUES.write(out, metric.values());
            },
            in -> new Metric(TEXT.read(in), TEXT.read(in), TEXT.read(in), TAGS.read(in), VALUES.read(in))));

    private static final Encoding<Fetched> FETCHED = Encodings.enumOf(Fetched.class);

    private static final Encoding<List<Connection>> CONNECTIONS = listOf(Encoding.of(
            (out, connection) -> {
                TEXT.write(out, connection.clientId());
                TEXT.write(out, connection.pendingChange());
                FETCHED.write(out, connection.fetched());
            },
            in -> new Connection(TEXT.read(in), TEXT.read(in), FETCHED.read(in))));

    static final Encoding<ClientActivity> CLIENTS = Encoding.of(
            (out, clients) -> {
                out.writeLong(clients.changeCount());
                TEXT.write(out, clients.newestChange());
                CONNECTIONS.write(out, clients.connections());
            },
            in -> new ClientActivity(LONG.read(in), TEXT.read(in), CONNECTIONS.read(in)));

    private ReportEncoding() {}

    static Encoding<NodeReport> node(Encoding<MetadataReport> metadata) {
        return Encoding.of(
                (out, node) -> {
                    out.writeInt(node.nodeId());
                    metadata.write(out, node.metadata());
                    REPLICAS.write(out, node.partitions());
                    out.writeInt(node.controllerEpoch());
                },
                in -> new NodeReport(INT.read(in), metadata.read(in), REPLICAS.read(in), INT.read(in)));
    }
}
