package io.tidemark.conformance.internals;

import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.conformance.cluster.SuiteNode;
import java.util.Map;
import kafka.cluster.Partition;
import kafka.log.LogManager;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Option;

/** Shows the replicas of one node as Apache Kafka's partitions and logs. */
public record NodeReplicas(SuiteNode node) {
    public ReplicaManager replicaManager() {
        return StandIn.of(
                ReplicaManager.class,
                Map.of(
                        "onlinePartition", call -> replica(call.getArgument(0)).map(this::partition),
                        "localLog", call -> replica(call.getArgument(0)).map(NodeReplicas::log)));
    }

    /** It names no log directories, so the cases do not read the checkpoint files in them. */
    public LogManager logManager() {
        return StandIn.of(
                LogManager.class,
                Map.of(
                        "getLog", call -> replica(call.getArgument(0)).map(NodeReplicas::log),
                        "getLog$default$2", call -> false,
                        "liveLogDirs", call -> Option.empty().toList()));
    }

    private Option<ReplicaSnapshot> replica(TopicPartition partition) {
        return Option.apply(node.report().partition(partition.topic(), partition.partition()));
    }

    private Partition partition(ReplicaSnapshot replica) {
        return StandIn.of(
                Partition.class,
                Map.of(
                        "leaderIdIfLocal", call -> Option.when(replica.isLeader(), node::id),
                        "leaderLogIfLocal", call -> Option.when(replica.isLeader(), () -> log(replica)),
                        "getLeaderEpoch", call -> replica.leaderEpoch()));
    }

    private static UnifiedLog log(ReplicaSnapshot replica) {
        return StandIn.of(UnifiedLog.class, Map.of("highWatermark", call -> replica.highWatermark()));
    }
}
