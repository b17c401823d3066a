package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.internal.content.files.BatchSource;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.internal.content.records.HeapBudget;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ProducerState;
import io.tidemark.state.TransactionMarker;
import io.tidemark.state.TransactionOutcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state, the records and the producers of a partition. Records come from the files of the brokers.
 * Thread-safe.
 */
public record PartitionInspection(ClusterNodes nodes, TopicPartition partition) {
    /** Returns the current state; throws an exception if the partition does not exist. */
    public PartitionState state() {
        return view().partition(partition.topic(), partition.partition());
    }

    /** Returns the current state; empty if the partition does not exist. */
    public Optional<PartitionState> stateIfPresent() {
        return Optional.ofNullable(view().partitionOrNull(partition.topic(), partition.partition()));
    }

    private ClusterView view() {
        return nodes.view(partition.topic(), partition.partition());
    }

    public long highWatermark(PartitionState state) {
        return present(state.highWatermark(), "high watermark", state);
    }

    public long lastStableOffset(PartitionState state) {
        return present(state.lastStableOffset(), "last stable offset", state);
    }

    public long logStartOffset(PartitionState state) {
        return present(state.logStartOffset(), "log start offset", state);
    }

    private long present(OptionalLong value, String what, PartitionState state) {
        return value.orElseThrow(() -> new IllegalStateException("The " + what + " of " + partition
                + " is unknown, because the partition has no leader that is ready; wait for one with"
                + " assertThat(partition).eventually().\n" + state));
    }

    /** Returns the folder of the replica on one broker. */
    public Path folderOn(int brokerId) {
        return nodes.broker(brokerId).readableFolder(partition.toString());
    }

    /** Selects all records in the log of one broker, committed or not. Takes a view of the cluster. */
    public RecordScan on(int brokerId) {
        return on(brokerId, null);
    }

    /** Selects the records of {@link #on(int)} for a caller that has the state of the partition. Takes a view only for null. */
    public RecordScan on(int brokerId, @Nullable PartitionState state) {
        return RecordScan.of(batchesOn(nodes.broker(brokerId), state));
    }

    /** Selects the records that a consumer can read in a state. Takes no view. */
    public RecordScan readable(PartitionState state, boolean readCommitted) {
        long endOffset = readCommitted ? lastStableOffset(state) : highWatermark(state);
        RecordScan all = on(state.leader().orElseThrow(), state)
                .from(logStartOffset(state))
                .below(endOffset);
        return readCommitted ? all.without(TransactionOutcome.ABORTED).without(TransactionOutcome.OPEN) : all;
    }

    /** Returns the limit for a list of the records of this partition. */
    public HeapBudget budget() {
        return new HeapBudget("The records of " + partition, "Read them one by one with forEachRecordOn");
    }

    /** Returns the transaction markers in the log of one broker. Takes a view only if the state is null. */
    public List<TransactionMarker> markersOn(int brokerId, @Nullable PartitionState state) {
        List<TransactionMarker> markers = new ArrayList<>();
        batchesOn(nodes.broker(brokerId), state).forEach(batch -> {
            EndTransactionMarker marker = EndTransactionMarker.of(batch);
            if (marker != null) {
                markers.add(new TransactionMarker(
                        batch.baseOffset(),
                        batch.producerId(),
                        batch.producerEpoch(),
                        marker.commit() ? TransactionOutcome.COMMITTED : TransactionOutcome.ABORTED));
            }
        });
        return List.copyOf(markers);
    }

    /** Opens the log at the first read, because some backends have to copy it. */
    private BatchSource batchesOn(Node broker, @Nullable PartitionState state) {
        AtomicReference<BatchSource> opened = new AtomicReference<>();
        return (fromOffset, take) -> opened.updateAndGet(known -> known != null ? known : open(broker, state))
                .read(fromOffset, take);
    }

    private BatchSource open(Node broker, @Nullable PartitionState state) {
        if (broker.hasTiers() && broker.state() == NodeState.RUNNING && !InternalTopics.contains(partition.topic())) {
            return new TierInspection(broker, partition)::read;
        }
        Path folder = broker.recordsOf(partition);
        if (isOfEarlierTopic(folder, broker.id(), state)) {
            return (fromOffset, take) -> {};
        }
        // A power loss may have torn the log, which the next start cuts there.
        return broker.state() == NodeState.KILLED && !broker.hasFlippedBit()
                ? ReplicaFiles.intactBatches(folder)
                : ReplicaFiles.batches(folder);
    }

    /**
     * Returns true if a folder belongs to a deleted topic with this name. A broker that is down still has such a folder if
     * it has missed the deletion, or if a power loss has undone it.
     *
     * @param state null to take a view
     */
    public boolean isOfEarlierTopic(Path folder, int brokerId, @Nullable PartitionState state) {
        if (state != null && state.logEndOffset(brokerId).isPresent()) {
            // A state has only the replicas with the id of its topic.
            return false;
        }
        Optional<String> stored = ReplicaFiles.topicId(folder).map(Uuid::toString);
        String current = stored.isEmpty() ? null : state != null ? state.topicId() : currentTopicId();
        return current != null && !stored.equals(Optional.of(current));
    }

    private @Nullable String currentTopicId() {
        MetadataReport metadata = nodes.viewOfMetadata().metadata();
        MetadataReport.Topic current = metadata == null ? null : metadata.topic(partition.topic());
        return current == null ? null : current.id().toString();
    }

    /** Returns the offset after the last batch that the leader has of earlier leader epochs, but at most {@code maxOffset}. */
    public long endBeforeLeaderEpoch(PartitionState state, int leaderEpoch, long maxOffset) {
        RecordScan log = on(state.leader().orElseThrow(), state);
        // Leader epochs rise along the log, so the batch just below the limit usually decides.
        long end = endBeforeLeaderEpoch(log.from(maxOffset - 1).below(maxOffset), leaderEpoch);
        return Math.min(maxOffset, end > 0 ? end : endBeforeLeaderEpoch(log, leaderEpoch));
    }

    /** Returns that offset among the selected batches; 0 if none is of an earlier leader epoch. */
    static long endBeforeLeaderEpoch(RecordScan log, int leaderEpoch) {
        AtomicLong end = new AtomicLong();
        log.forEachBatchWhile((batch, outcome) -> {
            if (batch.partitionLeaderEpoch() < leaderEpoch) {
                end.set(batch.nextOffset());
            }
            return batch.partitionLeaderEpoch() < leaderEpoch;
        });
        return end.get();
    }

    /** Returns the number of records that a group with the given committed offset still has to read in a state. */
    public long lagFrom(PartitionState state, long committedOffset) {
        long highWatermark = highWatermark(state);
        int leader = state.leader().orElseThrow();
        // The search for the marker of an open transaction stops where the log ends in this state, which saves listing
        // its segments.
        BatchSource log = batchesOn(nodes.broker(leader), state)
                .below(state.logEndOffset(leader).orElse(Long.MAX_VALUE));
        return RecordScan.of(log)
                .from(Math.max(logStartOffset(state), committedOffset))
                .below(highWatermark)
                .without(TransactionOutcome.ABORTED)
                .count();
    }

    /** Returns the producers that the leader knows; empty if no leader answers. */
    public Optional<List<ProducerState>> producers() {
        return stateIfPresent().flatMap(this::producers);
    }

    /** Returns the producers that the leader of a state knows; empty if it is not ready or does not answer. */
    public Optional<List<ProducerState>> producers(PartitionState state) {
        return state.highWatermark().isEmpty()
                ? Optional.empty()
                : TransactionInspection.producers(nodes.broker(state.leader().orElseThrow()), partition);
    }

    /** Returns the open transactions that no coordinator knows; empty if the leader or a coordinator does not answer. */
    public Optional<List<ProducerState>> orphanTransactions(PartitionState state) {
        return state.highWatermark().isEmpty()
                ? Optional.empty()
                : TransactionInspection.hanging(nodes, partition, state.leader().orElseThrow());
    }
}
