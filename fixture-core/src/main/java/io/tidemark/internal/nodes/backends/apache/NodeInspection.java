package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeQuorumResponse;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.tidemark.internal.nodes.backends.MetadataReports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds out the state of a running node from outside. Each call blocks until the node has answered. Thread-safe. */
final class NodeInspection {
    private static final int NO_EPOCH = -1;

    /**
     * The shortest time between two reports. A test that waits asks again at once, and would take the processor from the
     * node that it waits for.
     */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final int nodeId;
    private final @Nullable NodeClient broker;
    private final @Nullable NodeClient controller;
    private final KafkaCluster cluster;
    private final Path metadataLog;
    private final MetadataCopy metadata;
    private final @Nullable ReplicaOffsets replicas;
    private final MetadataReports reports = new MetadataReports();
    private long lastReportNanos = System.nanoTime();

    /**
     * @param broker sends requests to the broker; null if the node is only a controller
     * @param controller sends requests to the controller; null if the node is only a broker
     * @param metadataLog the folder of the node's metadata log
     */
    NodeInspection(
            int nodeId,
            @Nullable NodeClient broker,
            @Nullable NodeClient controller,
            Path metadataLog,
            KafkaCluster cluster) {
        this.nodeId = nodeId;
        this.broker = broker;
        this.controller = controller;
        this.metadata = new MetadataCopy(metadataLog);
        this.replicas = broker == null ? null : new ReplicaOffsets(nodeId, broker);
        this.metadataLog = metadataLog;
        this.cluster = cluster;
    }

    /** Synchronized, so that the metadata never becomes older from one report to the next. */
    synchronized NodeReport report() throws IOException {
        LockSupport.parkNanos(lastReportNanos + PAUSE_NANOS - System.nanoTime());
        try {
            return reportNow();
        } finally {
            lastReportNanos = System.nanoTime();
        }
    }

    private NodeReport reportNow() throws IOException {
        int controllerEpoch = controller == null ? NO_EPOCH : controllerEpoch(controller);
        if (broker == null || replicas == null) {
            // A standby controller in a container cannot know what is committed. Its log has little more than that.
            MetadataImage image = cluster.hasOneNode() && controllerEpoch == NO_EPOCH
                    ? new MetadataCopy(metadataLog).upTo(Long.MAX_VALUE)
                    : metadata.upTo(cluster.committedMetadata().get());
            return new NodeReport(nodeId, reports.of(image), Map.of(), controllerEpoch);
        }
        MetadataResponse told = metadata(broker);
        MetadataImage image = metadata.appliedBy(
                candidate -> agrees(candidate, told),
                cluster.committedMetadata().get());
        MetadataReport report = reports.of(image);
        return new NodeReport(nodeId, report, replicas.read(report), controllerEpoch);
    }

    /** Returns true if the broker sees itself unfenced, or if the controller answers. */
    boolean isReady() throws IOException {
        if (broker != null) {
            return metadata(broker).brokers().stream().anyMatch(other -> other.nodeId() == nodeId);
        }
        if (controller != null) {
            controllerEpoch(controller);
        }
        return true;
    }

    /** Asks the broker how much metadata is committed. It forwards the question to the active controller. */
    int askForCommitted() throws IOException {
        return broker == null ? NO_EPOCH : controllerEpoch(broker);
    }

    private static MetadataResponse metadata(NodeClient broker) throws IOException {
        MetadataRequest all = new MetadataRequest().setTopics(null).setAllowAutoTopicCreation(false);
        return broker.ask(all, MetadataResponse.class);
    }

    /** Returns the epoch in which the controller is active, or -1, and notes how much metadata is committed. */
    private int controllerEpoch(NodeClient asked) throws IOException {
        DescribeQuorumResponse response = asked.describeQuorum();
        if (response.errorCode() != ErrorCode.NONE.code()) {
            return NO_EPOCH;
        }
        DescribeQuorumResponse.PartitionData quorum =
                response.topics().getFirst().partitions().getFirst();
        // A new leader has no high watermark until a majority has its first record, and is not active before.
        if (quorum.errorCode() != ErrorCode.NONE.code() || quorum.highWatermark() < 0) {
            return NO_EPOCH;
        }
        cluster.committedMetadata().accumulateAndGet(quorum.highWatermark(), Math::max);
        return quorum.leaderEpoch();
    }

    /** Returns whether a broker with this metadata gives this answer. */
    private static boolean agrees(MetadataImage image, MetadataResponse told) {
        Set<Integer> alive = image.cluster().brokers().keySet().stream()
                .filter(image.cluster()::isAlive)
                .collect(Collectors.toSet());
        Set<Integer> toldAlive =
                told.brokers().stream().map(MetadataResponseBroker::nodeId).collect(Collectors.toSet());
        return alive.equals(toldAlive)
                && told.topics().size() == image.topics().byName().size()
                && told.topics().stream()
                        .allMatch(topic -> agrees(image.topics().topic(topic.topicId()), topic));
    }

    private static boolean agrees(@Nullable TopicImage image, MetadataResponseTopic told) {
        return image != null
                && image.partitions().size() == told.partitions().size()
                && told.partitions().stream()
                        .allMatch(partition -> agrees(image.partition(partition.partitionIndex()), partition));
    }

    private static boolean agrees(@Nullable PartitionRegistration image, MetadataResponsePartition told) {
        return image != null
                && image.leaderEpoch() == told.leaderEpoch()
                && new HashSet<>(image.isr()).equals(new HashSet<>(told.isrNodes()))
                && new HashSet<>(image.replicas()).equals(new HashSet<>(told.replicaNodes()));
    }
}
