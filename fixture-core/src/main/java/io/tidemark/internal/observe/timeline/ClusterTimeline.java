package io.tidemark.internal.observe.timeline;

import io.tidemark.broker.faults.event.NodeEvent.ClientConnected;
import io.tidemark.broker.faults.event.NodeEvent.ClientDisconnected;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.journal.ClusterJournal;
import io.tidemark.internal.nodes.journal.JournalEntry;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.settings.ClusterSpec;
import io.tidemark.state.EventDetail;
import io.tidemark.state.EventDetail.Mark;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Merges the histories from all sources of a cluster into one timeline. */
public final class ClusterTimeline {
    private ClusterTimeline() {}

    public static List<TimelineEvent> of(ClusterNodes nodes, FaultLog faultLog, ClusterJournal journal) {
        KeptEvents events = new KeptEvents();
        events.read(
                "the metadata log",
                () -> metadataOf(nodes, faultLog.forgottenOffset()).forEach(events::add));
        faultLog.addTo(events);
        add(journal.connections(), Kind.CONNECTION, events);
        add(journal.lines(), Kind.LOG, events);
        add(journal.refusals(), Kind.REFUSAL, events);
        journal.dropped().forEach(events::lacks);
        events.read("the coordinators", () -> addCoordinators(nodes, events));
        return events.toList();
    }

    private static List<TimelineEvent> metadataOf(ClusterNodes nodes, long forgottenOffset) {
        // A node that was down or cut off may lack the newest part of the metadata log.
        return nodes.all().stream()
                .map(node -> MetadataTimeline.in(node.file(MetadataTimeline.METADATA_FOLDER), forgottenOffset))
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    private static void addCoordinators(ClusterNodes nodes, KeptEvents events) {
        ClusterView view = nodes.view();
        TopicNames topics = TopicNames.of(view.metadata());
        AssignmentTimeline assignments = new AssignmentTimeline(topics);
        Map<String, Consumer<ReplicaRecord>> readers = Map.of(
                InternalTopics.CONSUMER_OFFSETS,
                        reader(GroupTimeline::eventOf, events)
                                .andThen(
                                        record -> assignments.read(record).ifPresent(each -> events.add(each.event()))),
                InternalTopics.SHARE_GROUP_STATE, reader(record -> DeliveryTimeline.eventOf(record, topics), events),
                InternalTopics.TRANSACTION_STATE, reader(TransactionTimeline::eventOf, events));
        for (PartitionState partition : view.partitions()) {
            Consumer<ReplicaRecord> reader = readers.get(partition.topic());
            int leader = partition.leader().orElse(-1);
            if (reader != null && leader >= 0 && nodes.broker(leader).hasFiles()) {
                PartitionInspection log =
                        new PartitionInspection(nodes, new TopicPartition(partition.topic(), partition.partition()));
                events.read(partition.name(), () -> log.on(leader, partition).forEach(reader));
            }
        }
    }

    private static Consumer<ReplicaRecord> reader(
            Function<ReplicaRecord, @Nullable TimelineEvent> eventOf, KeptEvents events) {
        return record -> Optional.ofNullable(eventOf.apply(record)).ifPresent(events::add);
    }

    private static void add(List<JournalEntry> entries, Kind kind, KeptEvents events) {
        for (JournalEntry entry : entries) {
            events.add(new TimelineEvent(
                    entry.timestampMs(), kind, nameOf(entry.nodeId()), entry.text(), detailOf(entry)));
        }
    }

    private static EventDetail detailOf(JournalEntry entry) {
        if (entry.connection() instanceof ClientConnected client) {
            return new EventDetail.Connection(client.clientId(), true, false);
        }
        if (entry.connection() instanceof ClientDisconnected client) {
            return new EventDetail.Connection(client.clientId(), false, client.cause() != null);
        }
        return entry.isWarning() ? Mark.PROBLEM_LOGGED : Mark.NONE;
    }

    /** Returns the name of a node, which may have been removed from the cluster. */
    private static String nameOf(int nodeId) {
        return (nodeId < ClusterSpec.CONTROLLER_ID ? "broker " : "controller ") + nodeId;
    }
}
