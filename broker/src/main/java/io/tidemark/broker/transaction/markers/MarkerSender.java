package io.tidemark.broker.transaction.markers;

import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.metadata.BrokerRegistration;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.MetadataListener;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.WriteTxnMarkersResponse;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transaction.TransactionEffect.SendMarkers;
import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.broker.transport.Peers;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the markers of ended transactions to the leaders of their partitions until all are written. */
public final class MarkerSender implements MetadataListener {
    private static final NodeLog LOG = NodeLog.of(MarkerSender.class);
    private static final int NO_LEADER = -1;

    private final Peers peers;
    private final Loop loop;
    private final String listener;
    private final Supplier<MetadataImage> image;
    private final Completion completion;
    private final Map<Integer, Destination> destinations = new TreeMap<>();
    private final Set<Marker> leaderless = new LinkedHashSet<>();
    private final Set<EndingTransaction> ending = new LinkedHashSet<>();

    /** A listener for transactions whose markers are all written. */
    @FunctionalInterface
    public interface Completion {
        /** Called on the loop, but never during {@link MarkerSender#add}. */
        void onAllWritten(int coordinatorPartition, SendMarkers markers);
    }

    private record Destination(Endpoint endpoint, MarkerQueue queue) {}

    /**
     * @param listener the name of the inter-broker listener
     * @param image returns the metadata that this node has applied
     */
    public MarkerSender(Peers peers, Loop loop, String listener, Supplier<MetadataImage> image, Completion completion) {
        this.peers = peers;
        this.loop = loop;
        this.listener = listener;
        this.image = image;
        this.completion = completion;
    }

    /**
     * Starts to send the markers of a transaction.
     *
     * @param coordinatorPartition the partition of {@code __transaction_state} that contains the transactional id
     * @param coordinatorEpoch the leader epoch in which this node leads that partition
     */
    public void add(int coordinatorPartition, int coordinatorEpoch, SendMarkers markers) {
        EndingTransaction transaction = new EndingTransaction(coordinatorPartition, coordinatorEpoch, markers);
        ending.add(transaction);
        if (transaction.isWritten()) {
            finish(transaction);
        }
        markers.partitions().forEach(partition -> place(new Marker(transaction, partition)));
    }

    /** Drops the transactions of a partition of {@code __transaction_state} that this node no longer leads. */
    public void drop(int coordinatorPartition) {
        ending.removeIf(transaction -> {
            boolean isGone = transaction.coordinatorPartition() == coordinatorPartition;
            if (isGone) {
                transaction.drop();
            }
            return isGone;
        });
        leaderless.removeIf(marker -> marker.transaction().isDropped());
    }

    /** Returns the partitions that already have the marker, if the id's transaction is still ending; else none. */
    public Set<TopicPartition> written(String transactionalId) {
        for (EndingTransaction transaction : ending) {
            if (transaction.markers().transactionalId().equals(transactionalId)) {
                return transaction.written();
            }
        }
        return Collections.emptySet();
    }

    /** Returns the number of transactions with missing markers. */
    public int endingCount() {
        return ending.size();
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage newImage) {
        List<Marker> misplaced = new ArrayList<>(leaderless);
        leaderless.clear();
        for (Destination destination : destinations.values()) {
            misplaced.addAll(destination.queue().takeWaiting());
        }
        misplaced.forEach(this::place);
    }

    private void place(Marker marker) {
        EndingTransaction transaction = marker.transaction();
        if (transaction.isDropped()) {
            return;
        }
        PartitionRegistration partition = image.get().topics().partition(marker.partition());
        if (partition == null) {
            // The partition was deleted, or __consumer_offsets does not exist yet. It needs no marker.
            onWritten(marker);
            return;
        }
        MarkerQueue queue = partition.leader() == NO_LEADER ? null : queueTo(partition.leader());
        if (queue == null) {
            leaderless.add(marker);
        } else {
            queue.add(marker);
        }
    }

    private @Nullable MarkerQueue queueTo(int brokerId) {
        BrokerRegistration broker = image.get().cluster().broker(brokerId);
        Endpoint endpoint = broker == null ? null : broker.endpoint(listener);
        if (endpoint == null) {
            return null;
        }
        Destination destination = destinations.get(brokerId);
        if (destination != null && !destination.endpoint().equals(endpoint)) {
            destination.queue().takeWaiting().forEach(leaderless::add);
            destination.queue().close();
            destination = null;
        }
        if (destination == null) {
            MarkerQueue queue = new MarkerQueue(
                    peers.open(endpoint.host(), endpoint.port(), LinkPurpose.TRANSACTION_MARKERS), loop, new Answers());
            destination = new Destination(endpoint, queue);
            destinations.put(brokerId, destination);
        }
        return destination.queue();
    }

    private void onWritten(Marker marker) {
        if (marker.transaction().onWritten(marker.partition())) {
            finish(marker.transaction());
        }
    }

    private void finish(EndingTransaction transaction) {
        loop.execute(() -> {
            if (ending.remove(transaction)) {
                completion.onAllWritten(transaction.coordinatorPartition(), transaction.markers());
            }
        });
    }

    public void close() {
        destinations.values().forEach(destination -> destination.queue().close());
        destinations.clear();
        ending.forEach(EndingTransaction::drop);
        ending.clear();
        leaderless.clear();
    }

    private final class Answers implements MarkerQueue.Outcomes {
        @Override
        public boolean onAnswer(List<Marker> sent, WriteTxnMarkersResponse response) {
            Map<Long, Map<TopicPartition, ErrorCode>> outcomes = MarkerRequests.outcomes(response);
            boolean isRetryNeeded = false;
            for (Marker marker : sent) {
                isRetryNeeded |= !isSettled(marker, MarkerRequests.outcome(marker, outcomes));
            }
            return isRetryNeeded;
        }

        private boolean isSettled(Marker marker, ErrorCode error) {
            return switch (error) {
                case NONE, UNSUPPORTED_FOR_MESSAGE_FORMAT, UNSUPPORTED_VERSION -> {
                    onWritten(marker);
                    yield true;
                }
                case INVALID_PRODUCER_EPOCH, TRANSACTION_COORDINATOR_FENCED -> {
                    LOG.info(
                            "Stopped sending markers of transactional id {}: {} has already seen a newer"
                                    + " coordinator or producer ({})",
                            marker.transaction().markers().transactionalId(),
                            marker.partition(),
                            error);
                    marker.transaction().drop();
                    ending.remove(marker.transaction());
                    yield true;
                }
                default -> {
                    LOG.debug(
                            "Sending the marker of transactional id {} to {} again after {}",
                            marker.transaction().markers().transactionalId(),
                            marker.partition(),
                            error);
                    place(marker);
                    yield false;
                }
            };
        }

        @Override
        public void onNoAnswer(List<Marker> sent) {
            sent.forEach(MarkerSender.this::place);
        }
    }
}
