package io.tidemark.timeline;

import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.inspection.PartitionInspection;
import io.tidemark.journal.ClusterJournal;
import io.tidemark.journal.JournalEntry;
import io.tidemark.node.ClusterNodes;
import io.tidemark.node.ClusterView;
import io.tidemark.node.Node;
import io.tidemark.settings.ClusterSpec;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Merges the histories from all sources of a cluster into one timeline. */
public final class ClusterTimeline {
    private static final int MOST = 5_000;

    private ClusterTimeline() {}

    public static List<TimelineEvent> of(ClusterNodes nodes, FaultLog faultLog, ClusterJournal journal) {
        List<TimelineEvent> longest = List.of();
        for (Node node : nodes.all()) {
            // A node that was down or cut off may lack the newest part of the metadata log.
            List<TimelineEvent> known = MetadataTimeline.in(node.file(MetadataTimeline.METADATA_FOLDER));
            if (known.size() > longest.size()) {
                longest = known;
            }
        }
        List<TimelineEvent> events = new ArrayList<>(longest);
        events.addAll(faultLog.all());
        add(journal.connections(), Kind.CONNECTION, events);
        add(journal.lines(), Kind.LOG, events);
        add(journal.refusals(), Kind.REFUSAL, events);
        ClusterView view = nodes.view();
        TopicNames topics = TopicNames.of(view.metadata());
        for (PartitionState partition : view.partitions()) {
            if (partition.topic().equals(InternalTopics.CONSUMER_OFFSETS)) {
                List<ReplicaRecord> records = recordsOf(nodes, partition);
                events.addAll(GroupTimeline.of(records));
                events.addAll(AssignmentTimeline.of(records, topics));
            } else if (partition.topic().equals(InternalTopics.SHARE_GROUP_STATE)) {
                events.addAll(DeliveryTimeline.of(recordsOf(nodes, partition), topics));
            } else if (partition.topic().equals(InternalTopics.TRANSACTION_STATE)) {
                events.addAll(TransactionTimeline.of(recordsOf(nodes, partition)));
            }
        }
        events.sort(Comparator.comparingLong(TimelineEvent::timestampMs));
        return List.copyOf(events.subList(Math.max(0, events.size() - MOST), events.size()));
    }

    private static List<ReplicaRecord> recordsOf(ClusterNodes nodes, PartitionState partition) {
        return partition.leader().isEmpty()
                        || !nodes.broker(partition.leader().getAsInt()).hasFiles()
                ? List.of()
                : new PartitionInspection(nodes, new TopicPartition(partition.topic(), partition.partition()))
                        .recordsOn(partition.leader().getAsInt());
    }

    private static void add(List<JournalEntry> entries, Kind kind, List<TimelineEvent> events) {
        for (JournalEntry entry : entries) {
            events.add(new TimelineEvent(entry.timestampMs(), kind, nameOf(entry.nodeId()), entry.text()));
        }
    }

    /** Returns the name of a node, which may have been removed from the cluster. */
    private static String nameOf(int nodeId) {
        return (nodeId < ClusterSpec.CONTROLLER_ID ? "broker " : "controller ") + nodeId;
    }
}
