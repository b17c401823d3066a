package io.tidemark.internal.observe.timeline;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MetadataRecordSerde;
import io.tidemark.broker.protocol.metadata.PartitionChangeRecord;
import io.tidemark.broker.protocol.metadata.RemoveTopicRecord;
import io.tidemark.broker.protocol.metadata.TopicRecord;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.state.ClusterState;
import io.tidemark.state.GroupState;
import io.tidemark.state.NodeState;
import io.tidemark.state.NodeStatus;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What has changed in a cluster between two moments, from the same logs as its timeline. The moments are offsets in these
 * logs, so no clock matters. A returned state is the given one with the logged changes; what no log has stays as given.
 */
public final class Period {
    private final ClusterNodes nodes;
    private final ClusterView from;
    private final ClusterView to;
    private final Map<Node, Integer> outagesBefore;
    private final List<ApiMessage> decisions = new ArrayList<>();
    /** The changes among the decisions, by topic id and partition number. */
    private final Map<String, List<PartitionChangeRecord>> changes = new HashMap<>();

    private Period(ClusterNodes nodes, ClusterView from, Map<Node, Integer> outagesBefore) {
        this.nodes = nodes;
        this.from = from;
        this.to = nodes.view();
        this.outagesBefore = outagesBefore;
        readDecisions();
    }

    /** Begins a period, which ends when the result is called. */
    public static Supplier<Period> fromNow(ClusterNodes nodes) {
        ClusterView from = nodes.view();
        Map<Node, Integer> outages = nodes.all().stream().collect(Collectors.toMap(node -> node, Node::outages));
        return () -> new Period(nodes, from, outages);
    }

    private void readDecisions() {
        MetadataReport before = from.metadata();
        NodeReport newest = to.snapshots().values().stream()
                .max(Comparator.comparingLong(report -> report.metadata().lastOffset()))
                .orElse(null);
        if (before == null || newest == null || !nodes.node(newest.nodeId()).hasFiles()) {
            return;
        }
        ReplicaFiles.intactBatches(nodes.node(newest.nodeId()).file(MetadataTimeline.METADATA_FOLDER))
                .read(before.lastOffset() + 1, batch -> {
                    if (!batch.isControl()
                            && batch.lastOffset() > before.lastOffset()
                            && batch.lastOffset() <= newest.metadata().lastOffset()) {
                        for (LogRecord record : batch.records()) {
                            ByteBuf value = record.value();
                            if (value != null) {
                                add(MetadataRecordSerde.read(value).message());
                            }
                        }
                    }
                    return true;
                });
    }

    private void add(ApiMessage decision) {
        decisions.add(decision);
        if (decision instanceof PartitionChangeRecord change) {
            changes.computeIfAbsent(change.topicId() + "-" + change.partitionId(), key -> new ArrayList<>())
                    .add(change);
        }
    }

    /** Returns true if a topic of this name was created or deleted. */
    public boolean createsOrDeletes(String topic) {
        Map<?, String> names = TopicNames.of(from.metadata()).byId();
        return decisions.stream()
                .anyMatch(decision -> decision instanceof TopicRecord created
                        ? created.name().equals(topic)
                        : decision instanceof RemoveTopicRecord removed && topic.equals(names.get(removed.topicId())));
    }

    /** Returns a partition after each change of its leader, its ISR or its ELR. */
    public List<PartitionState> of(PartitionState first) {
        List<PartitionState> states = new ArrayList<>();
        PartitionState state = in(from, first.topic(), first.partition()).orElse(first);
        for (PartitionChangeRecord change :
                changes.getOrDefault(state.topicId() + "-" + state.partition(), List.of())) {
            state = MetadataTimeline.changed(state, change);
            states.add(state);
        }
        return states;
    }

    /** Returns a cluster with each change of a partition, each node that was out for a time, and an election. */
    public List<ClusterState> of(ClusterState first) {
        List<ClusterState> states = new ArrayList<>();
        for (int index = 0; index < first.partitions().size(); index++) {
            for (PartitionState changed : of(first.partitions().get(index))) {
                List<PartitionState> all = new ArrayList<>(first.partitions());
                all.set(index, changed);
                states.add(new ClusterState(first.clusterId(), first.nodes(), first.controller(), all, first.seed()));
            }
        }
        List<NodeStatus> flipped = first.nodes().stream().map(this::withOutage).toList();
        OptionalInt controller = quorumEpoch(from) == quorumEpoch(to) ? first.controller() : OptionalInt.empty();
        states.add(new ClusterState(first.clusterId(), flipped, controller, first.partitions(), first.seed()));
        return states;
    }

    /** A node that has had an outage was running before it, and was not in it. */
    private NodeStatus withOutage(NodeStatus status) {
        boolean hadOutage = outagesBefore.entrySet().stream()
                .anyMatch(node ->
                        node.getKey().id() == status.nodeId() && node.getKey().outages() != node.getValue());
        NodeState other = status.state() == NodeState.RUNNING ? NodeState.STOPPED : NodeState.RUNNING;
        return new NodeStatus(
                status.nodeId(),
                hadOutage ? other : status.state(),
                status.metadataOffset(),
                status.controllerEpoch(),
                status.leads(),
                status.follows());
    }

    private static int quorumEpoch(ClusterView view) {
        return view.snapshots().values().stream()
                .mapToInt(NodeReport::controllerEpoch)
                .max()
                .orElse(-1);
    }

    /** Returns a group after each rebalance, each new assignment and each commit. */
    public List<GroupState> of(GroupState first) {
        GroupChanges group = new GroupChanges(first, TopicNames.of(to.metadata()));
        for (PartitionState stored : Selection.storing(InternalTopics.CONSUMER_OFFSETS, first.groupId())
                .in(to)) {
            long startOffset = startOffset(stored);
            logIfGrown(stored).forEach(record -> {
                if (record.offset() < startOffset) {
                    group.readEarlier(record);
                } else {
                    group.read(record);
                }
            });
        }
        return group.states();
    }

    /** Returns a transactional id with each state and each set of partitions that its coordinator has logged. */
    public List<TransactionSnapshot> of(TransactionSnapshot first) {
        List<TransactionSnapshot> states = new ArrayList<>();
        for (PartitionState stored : Selection.storing(InternalTopics.TRANSACTION_STATE, first.transactionalId())
                .in(to)) {
            forEachNewRecord(
                    stored.name(),
                    record -> TransactionTimeline.changed(first, record).ifPresent(states::add));
        }
        return states;
    }

    /** Passes on the records that the high watermark of a partition, such as {@code orders-0}, has passed. */
    public void forEachNewRecord(String partitionName, Consumer<ReplicaRecord> take) {
        newRecords(partitionName).forEach(take);
    }

    /** Selects the records of {@link #forEachNewRecord}. */
    public RecordScan newRecords(String partitionName) {
        PartitionState now = to.partitionNamed(partitionName);
        return now == null ? RecordScan.EMPTY : logIfGrown(now).from(startOffset(now));
    }

    private static Optional<PartitionState> in(ClusterView view, String topic, int partition) {
        return Optional.ofNullable(view.metadata() == null ? null : view.partitionOrNull(topic, partition));
    }

    private long startOffset(PartitionState now) {
        return in(from, now.topic(), now.partition())
                .map(before -> before.highWatermark().orElse(Long.MAX_VALUE))
                .orElse(0L);
    }

    /** Selects all records of a partition, or none if it has no new ones. */
    private RecordScan logIfGrown(PartitionState now) {
        return now.highWatermark().orElse(0) > startOffset(now)
                        && nodes.broker(now.leader().orElseThrow()).hasFiles()
                ? new PartitionInspection(nodes, new TopicPartition(now.topic(), now.partition())).readable(now, false)
                : RecordScan.EMPTY;
    }
}
