package io.tidemark.broker;

import io.tidemark.broker.metadata.ClusterImage;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.partition.LeaderPartition;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.types.Metric;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The metrics that are computed from the current state of a node. */
final class NodeGauges {
    private static final String REPLICAS = "ReplicaManager";

    /** How much longer than the longest allowed timeout a transaction must be silent to count as late (KIP-664). */
    private static final long LATE_TRANSACTION_MARGIN_MS = 5 * 60_000;

    private NodeGauges() {}

    /** Returns the gauges for the replicas of a broker. A partition counts as under-replicated on its leader only. */
    static List<Metric> ofReplicas(HostedPartitions partitions) {
        int leaders = 0;
        int underReplicated = 0;
        int underMinIsr = 0;
        int atMinIsr = 0;
        for (HostedPartition partition : partitions.partitions()) {
            LeaderPartition leader = partition.leader();
            if (leader != null) {
                leaders++;
                underReplicated += isUnderReplicated(partition.registration(), leader) ? 1 : 0;
                underMinIsr += leader.isUnderMinIsr() ? 1 : 0;
                atMinIsr += leader.isAtMinIsr() ? 1 : 0;
            }
        }
        return List.of(
                ofReplicas("PartitionCount", partitions.partitions().size()),
                ofReplicas("LeaderCount", leaders),
                ofReplicas("UnderReplicatedPartitions", underReplicated),
                ofReplicas("UnderMinIsrPartitionCount", underMinIsr),
                ofReplicas("AtMinIsrPartitionCount", atMinIsr));
    }

    /**
     * Returns the gauges that show hanging transactions. Every replica has a lag; a transaction counts as late on the
     * leader only.
     *
     * @param maxTimeoutMs the value of {@code transaction.max.timeout.ms}
     */
    static List<Metric> ofTransactions(HostedPartitions partitions, long wallTimeMs, long maxTimeoutMs) {
        long lateBeforeMs = wallTimeMs - maxTimeoutMs - LATE_TRANSACTION_MARGIN_MS;
        List<Metric> metrics = new ArrayList<>();
        int late = 0;
        for (HostedPartition partition : partitions.partitions()) {
            if (!partition.isOffline()) {
                late += partition.isLeader() && partition.log().producers().hasLateTransaction(lateBeforeMs) ? 1 : 0;
            }
            metrics.addAll(ofPartition(partition));
        }
        metrics.add(ofReplicas("PartitionsWithLateTransactionsCount", late));
        return metrics;
    }

    /** Returns all gauges that have the partition among their tags. */
    static List<Metric> ofPartition(HostedPartition partition) {
        if (partition.isOffline()) {
            return List.of();
        }
        Map<String, String> tags = new LinkedHashMap<>();
        tags.put("topic", partition.topicPartition().topic());
        tags.put("partition", Integer.toString(partition.topicPartition().partition()));
        long lag = partition.highWatermark() - partition.lastStableOffset();
        return List.of(Metric.gauge("kafka.cluster", "Partition", "LastStableOffsetLag", tags, (double) lag));
    }

    /** The replicas that a reassignment adds are not missed before it is complete (KIP-455). */
    private static boolean isUnderReplicated(PartitionRegistration registration, LeaderPartition leader) {
        int wanted =
                registration.replicas().size() - registration.addingReplicas().size();
        return leader.isr().committed().size() < wanted;
    }

    private static Metric ofReplicas(String name, int value) {
        return Metric.gauge("kafka.server", REPLICAS, name, value);
    }

    /** Returns the gauges of a controller: the cluster as the controller sees it, which may be a standby. */
    static List<Metric> ofController(MetadataImage image, boolean isActive) {
        int partitions = 0;
        int offline = 0;
        int notPreferred = 0;
        for (TopicImage topic : image.topics().byName().values()) {
            for (PartitionRegistration partition : topic.partitions().values()) {
                partitions++;
                offline += partition.hasLeader() ? 0 : 1;
                notPreferred += partition.leader() == partition.replicas().getFirst() ? 0 : 1;
            }
        }
        ClusterImage cluster = image.cluster();
        int live = (int)
                cluster.brokers().keySet().stream().filter(cluster::isAlive).count();
        return List.of(
                ofController("ActiveControllerCount", isActive ? 1 : 0),
                ofController("ActiveBrokerCount", live),
                ofController("FencedBrokerCount", cluster.brokers().size() - live),
                ofController("GlobalTopicCount", image.topics().byName().size()),
                ofController("GlobalPartitionCount", partitions),
                ofController("OfflinePartitionsCount", offline),
                ofController("PreferredReplicaImbalanceCount", notPreferred));
    }

    private static Metric ofController(String name, int value) {
        return Metric.gauge("kafka.controller", "KafkaController", name, value);
    }
}
