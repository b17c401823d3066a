package io.tidemark;

import io.tidemark.broker.coordinator.CoordinatorPartition;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.lifecycle.transactions.TransactionRequests;
import io.tidemark.internal.lifecycle.transactions.TransactionalProducer;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.state.OrphanTransaction;
import io.tidemark.state.TransactionSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Creates hanging transactions, in every way in which they occur in production. While a transaction hangs, the last
 * stable offset of its partition does not advance, and read_committed consumers receive nothing beyond it. Thread-safe.
 *
 * <p>In a test, prefer {@code chaos.openTransaction} and {@code chaos.transaction(id)},
 * which are built on this class.
 *
 * <pre>{@code
 * OpenTransaction stuck = cluster.transactions().open("payments", cluster.partition("orders", 0), "order-1");
 * // how does the application behave while it receives nothing?
 * stuck.abort();
 * }</pre>
 *
 * <ul>
 *   <li>A producer that is alive but does not end its transaction: {@link #open}, and later commit or abort.
 *   <li>A producer that has crashed: {@link #open}, then {@code cluster.clock().advance(...)} past its timeout.
 *   <li>A coordinator that has decided on the outcome but sends no markers to the partitions: {@link #holdMarkers},
 *       until the fault is healed.
 *   <li>An orphan, which no coordinator knows: {@link #orphan}, until an operator aborts it.
 * </ul>
 */
@ApiStatus.Stable
public final class ClusterTransactions {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    /** Far above the producer ids that a controller assigns in a test. */
    private static final long FIRST_ORPHAN_PRODUCER_ID = 1L << 40;

    private final Cluster cluster;
    private final AtomicLong nextOrphanProducerId;

    ClusterTransactions(Cluster cluster) {
        this.cluster = cluster;
        this.nextOrphanProducerId = new AtomicLong(FIRST_ORPHAN_PRODUCER_ID);
    }

    /**
     * Opens a transaction like {@link #open(String, PartitionHandle, Duration, List)}, with Kafka's default timeout of
     * one minute.
     */
    public OpenTransaction open(String transactionalId, PartitionHandle partition, String... values) {
        return open(transactionalId, partition, DEFAULT_TIMEOUT, List.of(values));
    }

    /**
     * Opens a transaction, writes records in it, and leaves it open. An earlier producer with the same transactional id
     * is fenced.
     *
     * @param timeout how long until the coordinator aborts the transaction; at most {@code transaction.max.timeout.ms}
     * @param values the values of the records, at least one; only in a compacted topic do they have keys, all different
     * @throws ClusterException if the cluster refuses the transaction
     */
    public OpenTransaction open(
            String transactionalId, PartitionHandle partition, Duration timeout, List<String> values) {
        requireValues(values);
        OpenTransaction opened = OpenTransaction.begin(cluster, transactionalId, partition, timeout, values);
        cluster.faultLog()
                .add(
                        "transactions",
                        "opened " + transactionalId + " in " + partition.topic() + "-" + partition.partition()
                                + " at offset " + opened.firstOffset(),
                        "The transaction " + transactionalId + " was opened at offset " + opened.firstOffset() + " of "
                                + partition.topic() + "-" + partition.partition() + ".");
        return opened;
    }

    /**
     * Resumes a transaction that another producer has left open. Sinks do this after a restart, with the producer id
     * and epoch that they stored before. The transaction accepts more records and can be committed or aborted.
     *
     * <pre>{@code
     * TransactionSnapshot left = cluster.transaction("sink-1").snapshot();
     * cluster.transactions().resume("sink-1", left.producerId(), left.producerEpoch()).commit();
     * }</pre>
     *
     * @param producerId the id of the producer that opened the transaction
     * @param producerEpoch the epoch of that producer
     * @throws IllegalStateException if the transactional id has no such open transaction; the message shows its state
     */
    public OpenTransaction resume(String transactionalId, long producerId, int producerEpoch) {
        TransactionSnapshot found = cluster.transaction(transactionalId).snapshot();
        if (!found.state().equals("Ongoing")
                || found.partitions().isEmpty()
                || found.producerId() != producerId
                || found.producerEpoch() != producerEpoch) {
            throw new IllegalStateException("Transactional id [" + transactionalId
                    + "] has no open transaction of producer id [" + producerId + "] and epoch [" + producerEpoch
                    + "] that could be resumed: " + found);
        }
        return OpenTransaction.resume(cluster, found);
    }

    /**
     * Holds back all transaction markers that the coordinator on a broker sends. The outcome of the transactions does
     * not change: the markers are sent when the fault is healed or another coordinator takes over.
     *
     * @throws IllegalArgumentException if a broker does not exist
     */
    public LinkFault holdMarkers(int coordinatorId) {
        return cluster.links().holdMarkers(coordinatorId, List.of());
    }

    /**
     * Holds back markers like {@link #holdMarkers(int)}, but only those for partitions that the given brokers lead.
     *
     * @throws IllegalArgumentException if a broker does not exist
     */
    public LinkFault holdMarkers(int coordinatorId, List<Integer> leaderIds) {
        return cluster.links().holdMarkers(coordinatorId, leaderIds);
    }

    /**
     * Appends records of a transaction that no coordinator knows. This is what a delayed produce request caused before
     * brokers verified transactions (KIP-890). On return the ISR has the records, unless a fault holds them back.
     *
     * @param values the values of the records, at least one; only in a compacted topic do they have keys, all different
     * @throws UnsupportedOperationException if the backend cannot do that
     */
    public OrphanTransaction orphan(PartitionHandle partition, String... values) {
        requireValues(List.of(values));
        long producerId = unusedProducerId(partition);
        short producerEpoch = 0;
        boolean needsKeys = new TransactionRequests(cluster.members()).isCompacted(partition.topicPartition());
        Node leader = cluster.members().broker(partition.leader());
        long firstOffset = leader.appendUnverified(
                partition.topicPartition(),
                TransactionalProducer.batch(
                                producerId, producerEpoch, 0, cluster.wallTimeMs(), List.of(values), needsKeys)
                        .build()
                        .nioBuffer());
        cluster.faultLog()
                .add(
                        "transactions",
                        "orphan in " + partition.topic() + "-" + partition.partition() + " at offset " + firstOffset,
                        "A transaction that no coordinator knows was opened at offset " + firstOffset + " of "
                                + partition.topic() + "-" + partition.partition() + ".");
        try {
            partition.settle();
        } catch (ClusterException e) {
            // After an interrupt the caller still needs the orphan, to abort it.
            if (!Thread.currentThread().isInterrupted()) {
                throw e;
            }
        }
        return new OrphanTransaction(partition.topic(), partition.partition(), producerId, producerEpoch, firstOffset);
    }

    /** A cluster from a saved folder may know earlier orphans. Its leader would take a batch with their id for a retry. */
    private long unusedProducerId(PartitionHandle partition) {
        new PartitionInspection(cluster.members(), partition.topicPartition())
                .producers()
                .orElse(List.of())
                .forEach(known -> nextOrphanProducerId.accumulateAndGet(known.producerId() + 1, Math::max));
        return nextOrphanProducerId.getAndIncrement();
    }

    /**
     * Fences the producer that uses a transactional id, as a second producer with the same id would. Its open
     * transaction is aborted, and its next request fails.
     *
     * @throws ClusterException if the coordinator refuses
     */
    public void fence(String transactionalId) {
        TransactionSnapshot before = cluster.transaction(transactionalId).snapshot();
        TransactionalProducer second =
                TransactionalProducer.initialize(cluster.members(), transactionalId, before.timeout(), "fence");
        cluster.faultLog()
                .add(
                        "transactional id " + transactionalId,
                        "fenced on purpose, epoch " + before.producerEpoch() + " to " + second.producerEpoch(),
                        "The producer with the transactional id " + transactionalId
                                + " was fenced: its producer epoch rose from " + before.producerEpoch() + " to "
                                + second.producerEpoch() + ".");
    }

    /**
     * Makes an open transaction time out: advances the clock of every node past its timeout, and waits until the
     * coordinator aborts it. Everything else that is due by then happens too.
     *
     * @throws IllegalStateException if the transactional id has no open transaction
     */
    public void expire(String transactionalId) {
        TransactionSnapshot before = cluster.transaction(transactionalId).snapshot();
        if (!before.state().equals("Ongoing")) {
            throw new IllegalStateException("Transactional id [" + transactionalId
                    + "] has no open transaction that could expire: it is [" + before.state() + "]");
        }
        cluster.faultLog()
                .add(
                        "transactional id " + transactionalId,
                        "expired on purpose",
                        "The transactional id " + transactionalId + " was expired.");
        cluster.clock().advance(before.timeout().plusSeconds(1));
        Readiness.awaitNothing(
                cluster.members(),
                () -> {
                    String state =
                            cluster.transaction(transactionalId).snapshot().state();
                    return state.equals("Ongoing") ? List.of("it is " + state) : List.of();
                },
                "The coordinator of " + transactionalId + " does not abort its transaction",
                cluster.members().timeoutMs());
    }

    /**
     * Moves the coordinator of a transactional id to another broker. On return the new coordinator has loaded the id's
     * state and answers requests.
     *
     * @return the id of the new coordinator
     */
    public int moveCoordinator(String transactionalId) {
        int partitions =
                cluster.topic(InternalTopics.TRANSACTION_STATE).partitions().size();
        int coordinator = cluster.leadership()
                .move(InternalTopics.TRANSACTION_STATE, CoordinatorPartition.of(transactionalId, partitions));
        cluster.faultLog()
                .add(
                        "transactional id " + transactionalId,
                        "coordinated by broker " + coordinator + " on purpose",
                        "The coordinator of the transactional id " + transactionalId + " was moved to broker "
                                + coordinator + ".");
        return coordinator;
    }

    private static void requireValues(List<String> values) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException(
                    "A transaction without records holds back no consumer: give it at least one value");
        }
    }

    @Override
    public String toString() {
        return "transactions of " + cluster;
    }
}
