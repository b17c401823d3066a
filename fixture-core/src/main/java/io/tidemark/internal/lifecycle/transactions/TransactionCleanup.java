package io.tidemark.internal.lifecycle.transactions;

import io.tidemark.broker.protocol.message.WriteTxnMarkersRequest;
import io.tidemark.broker.protocol.message.WriteTxnMarkersResponse;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.state.OrphanTransaction;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ProducerState;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Aborts the transactions that a test has left open, and waits for their markers. */
public record TransactionCleanup(ClusterNodes nodes) {
    /** Aborts the transaction of one producer epoch. Later transactions with the same id belong to someone else. */
    public void abort(String transactionalId, long producerId, int producerEpoch) {
        if (!nodes.viewOfMetadata().hasTopic(InternalTopics.TRANSACTION_STATE)) {
            return;
        }
        TransactionRequests requests = new TransactionRequests(nodes);
        // The coordinator refuses this if the transaction has ended in another way.
        requests.end(transactionalId, producerId, producerEpoch, false);
        await(
                "The transaction of " + transactionalId,
                () -> !requests.describe(transactionalId)
                        .response()
                        .transactionStates()
                        .getFirst()
                        .transactionState()
                        .startsWith("Prepare"));
    }

    /** Writes the marker that no coordinator sends, as an operator does (KIP-664). */
    public void abort(OrphanTransaction orphan) {
        PartitionInspection partition =
                new PartitionInspection(nodes, new TopicPartition(orphan.topic(), orphan.partition()));
        await("The transaction of producer " + orphan.producerId() + " in " + partition.partition(), () -> {
            Optional<PartitionState> state = partition.stateIfPresent();
            if (state.isEmpty() || state.get().isr().stream().noneMatch(nodes::has)) {
                return true;
            }
            Optional<List<ProducerState>> producers = partition.producers();
            if (producers.isEmpty()) {
                return false;
            }
            boolean isOpen = producers.get().stream()
                    .anyMatch(producer -> producer.producerId() == orphan.producerId()
                            && producer.transactionStartOffset().isPresent());
            if (isOpen) {
                state.get()
                        .leader()
                        .ifPresent(leader -> nodes.broker(leader)
                                .callUnlessEnded(
                                        abortMarker(orphan), WriteTxnMarkersResponse.class, "abort " + orphan));
            }
            return !isOpen;
        });
    }

    private static WriteTxnMarkersRequest abortMarker(OrphanTransaction orphan) {
        return new WriteTxnMarkersRequest()
                .setMarkers(List.of(new WriteTxnMarkersRequest.WritableTxnMarker()
                        .setProducerId(orphan.producerId())
                        .setProducerEpoch((short) orphan.producerEpoch())
                        .setTransactionResult(false)
                        .setTopics(List.of(new WriteTxnMarkersRequest.WritableTxnMarkerTopic()
                                .setName(orphan.topic())
                                .setPartitionIndexes(List.of(orphan.partition()))))));
    }

    private void await(String transaction, BooleanSupplier hasEnded) {
        Readiness.awaitNothing(
                nodes,
                () -> hasEnded.getAsBoolean() ? List.of() : List.of("its markers; commit or abort it in the test"),
                transaction + " has not ended",
                nodes.timeoutMs());
    }
}
