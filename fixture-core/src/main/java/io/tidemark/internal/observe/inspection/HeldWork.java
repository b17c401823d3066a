package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.faults.control.FaultCommand.DeclareRequestFault;
import io.tidemark.broker.faults.control.FaultCommand.InjectDiskFault;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.faults.disk.DiskFault;
import io.tidemark.broker.faults.disk.DiskOperation;
import io.tidemark.broker.faults.request.AnswerAction;
import io.tidemark.broker.faults.request.FetchAction;
import io.tidemark.broker.faults.request.RequestAction;
import io.tidemark.broker.faults.request.RequestFaultSpec;
import io.tidemark.broker.faults.request.RequestScope;
import io.tidemark.broker.faults.request.TimingAction;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells, for one view of a cluster, which replication and which transaction markers its faults hold back. */
record HeldWork(ClusterView view, ClusterControl control) {
    /** A test cannot count on seeing the state before a shorter delay, so such a request is only under way. */
    private static final long SHORT_DELAY_MS = 200;

    private static final String MIN_ISR = "min.insync.replicas";
    private static final MetadataReport.Resource ALL_BROKERS = new MetadataReport.Resource((byte) 4, "");

    /** Returns true if the partition has no leader, or one that cannot do its work. */
    boolean holdsLeader(PartitionState partition) {
        return partition.leader().isEmpty()
                || holdsReplica(partition, partition.leader().getAsInt())
                || holdsLoading(partition, partition.leader().getAsInt());
    }

    private boolean holdsLoading(PartitionState partition, int leader) {
        ReplicaSnapshot log = logOn(partition, leader);
        return log != null
                && log.loading()
                && diskFaults(leader)
                        .anyMatch(fault ->
                                fault instanceof DiskFault.SlowLoading slow && slow.delayMs() > SHORT_DELAY_MS);
    }

    /** Returns true if a record that is appended now would not be committed. */
    boolean holdsAppends(PartitionState partition) {
        if (holdsLeader(partition)) {
            return true;
        }
        long end = partition.logEndOffset(partition.leader().getAsInt()).orElse(0) + 1;
        return reachableHighWatermark(partition, end) < end;
    }

    /** Returns how far the high watermark gets towards an offset by itself; 0 if it stays where it is. */
    long reachableHighWatermark(PartitionState partition, long goal) {
        int leader = partition.leader().orElseThrow();
        ReplicaSnapshot log = logOn(partition, leader);
        List<Integer> isr = log == null || getsMetadata(leader) ? partition.isr() : log.isr();
        return isr.size() < minIsr(partition)
                ? 0
                : isr.stream()
                        .mapToLong(id -> reachableEnd(partition, id, goal))
                        .min()
                        .orElse(0);
    }

    /**
     * Returns true if nothing is under way that could move the high watermark: the leader knows its ISR, each member has the
     * whole log, and no other replica can join. If it is below the log end then, min.insync.replicas was lowered, and it waits
     * for the next write.
     */
    boolean hasNothingToReplicate(PartitionState partition) {
        int leader = partition.leader().orElseThrow();
        ReplicaSnapshot log = logOn(partition, leader);
        NodeReport report = view.snapshots().get(leader);
        MetadataReport.Topic topic = report == null ? null : report.metadata().topic(partition.topic());
        MetadataReport.Partition known = topic == null ? null : topic.partition(partition.partition());
        if (log == null
                || known == null
                || known.partitionEpoch() != partition.partitionEpoch()
                || partition.isr().size() == partition.replicas().size()) {
            return false;
        }
        long end = log.logEndOffset();
        return partition.followers().stream()
                .allMatch(id -> partition.isr().contains(id)
                        ? log.followerLogEndOffsets()
                                        .getOrDefault(
                                                id, partition.logEndOffset(id).orElse(0))
                                >= end
                        : reachableEnd(partition, id, end) < end);
    }

    /** Returns true if the leader reports its own view of the followers, which Apache Kafka does not. */
    static boolean tellsFollowers(PartitionState partition) {
        ReplicaSnapshot log = logOn(partition, partition.leader().orElseThrow());
        return log != null && !log.followerLogEndOffsets().isEmpty();
    }

    /** Returns how far a replica copies the leader's log towards an offset; 0 if it does not fetch. */
    long reachableEnd(PartitionState partition, int brokerId, long goal) {
        int leader = partition.leader().orElseThrow();
        if (brokerId == leader) {
            return goal;
        }
        if (holdsReplica(partition, brokerId)
                || control.obstacles().blocks(brokerId, leader, LinkPurpose.REPLICA_FETCHER)
                || cannotRead(
                        partition, leader, partition.logEndOffset(brokerId).orElse(0))) {
            return 0;
        }
        long end = goal;
        for (RequestFaultSpec fault : requestFaults(ApiKey.FETCH, brokerId, leader)) {
            if (fault.action() instanceof FetchAction.WithholdRecords withheld) {
                if (covers(fault.scope(), partition) && withheld.fromOffset() < goal) {
                    end = Math.min(end, partition.logEndOffset(brokerId).orElse(0));
                }
            } else if (coversAnyFetched(fault.scope(), partition, brokerId)) {
                // One request fetches all partitions of a leader.
                return 0;
            }
        }
        return end;
    }

    /** Returns true if a scope has a partition that a broker fetches from the leader of the given one. */
    private boolean coversAnyFetched(RequestScope scope, PartitionState partition, int brokerId) {
        if (covers(scope, partition)) {
            return true;
        }
        MetadataReport.Topic topic = Objects.requireNonNull(view.metadata()).topic(scope.topic());
        if (topic == null) {
            return false;
        }
        return (scope.partition() < 0
                        ? topic.partitions().values().stream()
                        : Stream.ofNullable(topic.partition(scope.partition())))
                .anyMatch(other -> other.leader() == partition.leader().orElseThrow()
                        && other.replicas().contains(brokerId));
    }

    /** Returns true if a coordinator cannot get a marker committed in a partition. */
    boolean holdsMarker(int coordinator, PartitionState partition) {
        if (holdsAppends(partition) || !learnsOfLeader(partition, coordinator)) {
            return true;
        }
        int leader = partition.leader().orElseThrow();
        return control.obstacles().blocks(coordinator, leader, LinkPurpose.TRANSACTION_MARKERS)
                || !requestFaults(ApiKey.WRITE_TXN_MARKERS, coordinator, leader).isEmpty();
    }

    private boolean holdsReplica(PartitionState partition, int brokerId) {
        return !learnsOfLeader(partition, brokerId)
                || (control.hasFailedDisk(brokerId) && logOn(partition, brokerId) == null)
                || diskFaults(brokerId)
                        .anyMatch(fault -> (fault instanceof DiskFault.SlowWrites slow
                                        && slow.delayMs() > SHORT_DELAY_MS)
                                || (fault instanceof DiskFault.SlowFolder one
                                        && one.delayMs() > SHORT_DELAY_MS
                                        && control.disk(brokerId).hasMet(DiskOperation.Kind.WRITE, partition.name())));
    }

    private Stream<DiskFault> diskFaults(int brokerId) {
        return control.inEffectOn(brokerId).stream()
                .flatMap(fault -> fault instanceof InjectDiskFault disk ? Stream.of(disk.fault()) : Stream.empty());
    }

    /** Returns true if a leader cannot give its followers intact records from an offset on. */
    private boolean cannotRead(PartitionState partition, int leader, long offset) {
        return control.isDamagedFrom(leader, partition.name(), offset)
                || diskFaults(leader)
                        .anyMatch(fault -> (fault instanceof DiskFault.FailingReads reads
                                        && List.of(DiskFault.ALL_BUT_METADATA, partition.name())
                                                .contains(reads.folder()))
                                || (fault instanceof DiskFault.SlowReads all && all.delayMs() > SHORT_DELAY_MS)
                                || (fault instanceof DiskFault.SlowColdReads slow
                                        && slow.delayMs() > SHORT_DELAY_MS
                                        && hasReadColdData(leader)));
    }

    /** One request fetches all partitions of a leader, so each of them can hold up the others. */
    private boolean hasReadColdData(int leader) {
        return Objects.requireNonNull(view.metadata()).topics().values().stream()
                .anyMatch(topic -> topic.partitions().keySet().stream()
                        .anyMatch(number ->
                                control.disk(leader).hasMet(DiskOperation.Kind.READ, topic.name() + "-" + number)));
    }

    private boolean learnsOfLeader(PartitionState partition, int brokerId) {
        NodeReport report = view.snapshots().get(brokerId);
        if (report == null) {
            return false;
        }
        MetadataReport.Topic topic = report.metadata().topic(partition.topic());
        MetadataReport.Partition known = topic == null || !topic.id().toString().equals(partition.topicId())
                ? null
                : topic.partition(partition.partition());
        return (known != null && known.leaderEpoch() == partition.leaderEpoch()) || getsMetadata(brokerId);
    }

    private boolean getsMetadata(int brokerId) {
        return view.activeController().stream()
                .anyMatch(controller -> !control.obstacles().mayBlockMetadata(brokerId, controller));
    }

    private List<RequestFaultSpec> requestFaults(ApiKey api, int sender, int receiver) {
        return control.inEffectOn(receiver).stream()
                .flatMap(fault ->
                        fault instanceof DeclareRequestFault declared ? Stream.of(declared.fault()) : Stream.empty())
                .filter(fault -> covers(fault.scope(), api, sender, receiver) && !isBrief(fault.action()))
                .toList();
    }

    private static boolean isBrief(RequestAction action) {
        return action instanceof AnswerAction.Duplicate
                || (action instanceof TimingAction.Delay delay && delay.byMs() + delay.jitterMs() <= SHORT_DELAY_MS);
    }

    private static boolean covers(RequestScope scope, ApiKey api, int sender, int receiver) {
        boolean isOfNodes = scope.kind() != RequestScope.Senders.CLIENTS
                || scope.clientIds().stream().anyMatch(id -> id.equals("*") || id.startsWith("node-"));
        return isOfNodes
                && scope.group().isEmpty()
                && scope.transactionalId().isEmpty()
                && (scope.apis().isEmpty() || scope.apis().contains(api))
                && (scope.senders().isEmpty() || scope.senders().contains(sender))
                && (scope.receivers().isEmpty() || scope.receivers().contains(receiver));
    }

    private static boolean covers(RequestScope scope, PartitionState partition) {
        return scope.topic().isEmpty()
                || (scope.topic().equals(partition.topic())
                        && (scope.partition() < 0 || scope.partition() == partition.partition()));
    }

    private int minIsr(PartitionState partition) {
        MetadataReport metadata = Objects.requireNonNull(view.metadata());
        Map<String, String> config = new HashMap<>(view.brokerConfig());
        config.putAll(metadata.configs().getOrDefault(ALL_BROKERS, Collections.emptySortedMap()));
        config.putAll(metadata.configsOfTopic(partition.topic()));
        return Math.min(
                partition.replicas().size(),
                Integer.parseInt(config.getOrDefault(MIN_ISR, "1").strip()));
    }

    private static @Nullable ReplicaSnapshot logOn(PartitionState partition, int brokerId) {
        ReplicaState replica = partition.replica(brokerId);
        return replica == null ? null : replica.log();
    }
}
