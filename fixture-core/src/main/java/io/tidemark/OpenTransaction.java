package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.lifecycle.transactions.TransactionalProducer;
import io.tidemark.state.TransactionSnapshot;
import java.time.Duration;
import java.util.List;

/**
 * A transaction that stays open until the test ends it. Consumers with {@code isolation.level=read_committed} receive
 * nothing from its first record on. End it with {@link #commit()} or {@link #abort()}. To simulate a crashed producer,
 * do neither and advance {@link Cluster#clock()} past the transaction's timeout. Thread-safe.
 *
 * <pre>{@code
 * OpenTransaction open = cluster.transactions().open("billing", cluster.partition("orders", 0), "one", "two");
 * assertThat(cluster.partition("orders", 0)).hasOpenTransaction(open.producerId(), open.firstOffset());
 * open.write("three");
 * open.write(cluster.partition("refunds", 0), "four");
 * open.abort();
 * }</pre>
 *
 * <p>{@link ClusterTransactions#resume} returns a transaction that another producer has left open.
 */
@ApiStatus.Stable
public final class OpenTransaction {
    private final Cluster cluster;
    private final TransactionalProducer producer;
    private final String transactionalId;
    private final PartitionHandle firstPartition;
    private final long firstOffset;

    private OpenTransaction(
            Cluster cluster,
            TransactionalProducer producer,
            String transactionalId,
            PartitionHandle firstPartition,
            long firstOffset) {
        this.cluster = cluster;
        this.producer = producer;
        this.transactionalId = transactionalId;
        this.firstPartition = firstPartition;
        this.firstOffset = firstOffset;
    }

    static OpenTransaction begin(
            Cluster cluster, String transactionalId, PartitionHandle partition, Duration timeout, List<String> values) {
        TransactionalProducer producer =
                TransactionalProducer.initialize(cluster.members(), transactionalId, timeout, "initialize");
        long firstOffset = producer.append(partition.topicPartition(), cluster.wallTimeMs(), values);
        return new OpenTransaction(cluster, producer, transactionalId, partition, firstOffset);
    }

    static OpenTransaction resume(Cluster cluster, TransactionSnapshot found) {
        String name = found.partitions().getFirst();
        int dash = name.lastIndexOf('-');
        PartitionHandle partition =
                cluster.partition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
        TransactionalProducer producer = TransactionalProducer.resume(
                cluster.members(), found.transactionalId(), found.producerId(), found.producerEpoch());
        long firstOffset = partition.producers().stream()
                .filter(known -> known.producerId() == found.producerId())
                .mapToLong(known -> known.transactionStartOffset().orElse(-1))
                .findFirst()
                .orElse(-1);
        return new OpenTransaction(cluster, producer, found.transactionalId(), partition, firstOffset);
    }

    /**
     * Writes more records into the first partition of the transaction.
     *
     * @param values the values of the records, at least one; only in a compacted topic do they have keys, all different
     * @return the offset of the first of these records
     * @throws ClusterException if the producer is fenced, or the transaction has ended
     */
    public long write(String... values) {
        return write(firstPartition, values);
    }

    /**
     * Writes records like {@link #write(String...)}, but into any partition. The partition is added to the transaction
     * if necessary.
     */
    public long write(PartitionHandle partition, String... values) {
        if (values.length == 0) {
            throw new IllegalArgumentException("Nothing to write to " + partition + ": give at least one value");
        }
        return producer.append(partition.topicPartition(), cluster.wallTimeMs(), List.of(values));
    }

    /**
     * Adds an offset of a group to the transaction, as {@code sendOffsetsToTransaction} does. Until the transaction ends, a
     * consumer of the group that is assigned the partition gets no position there, and so no records (KIP-447). The offset counts
     * only after a commit.
     *
     * <pre>{@code
     * OpenTransaction hung = chaos.openTransaction("old-instance", bills, "bill-1").sendOffset("billing", orders, 1);
     * }</pre>
     *
     * @param offset the offset of the next record that the group is to read
     * @return this transaction
     * @throws IllegalArgumentException if the partition does not exist, or the offset is negative
     * @throws ClusterException if the producer is fenced, or the transaction has ended
     */
    public OpenTransaction sendOffset(String groupId, PartitionHandle partition, long offset) {
        String name = partition.snapshot().name();
        if (offset < 0) {
            throw new IllegalArgumentException(
                    "A group cannot have the offset [" + offset + "] in " + name + ": 0 or more");
        }
        producer.sendOffset(groupId, partition.topicPartition(), offset);
        cluster.faultLog()
                .add(
                        "transactions",
                        transactionalId + " holds offset " + offset + " of group " + groupId + " in " + name,
                        "The open transaction " + transactionalId + " now holds offset " + offset + " of " + name
                                + " for group " + groupId + ".");
        return this;
    }

    public String transactionalId() {
        return transactionalId;
    }

    public long producerId() {
        return producer.producerId();
    }

    /**
     * Returns the producer epoch in which the transaction began. {@link ClusterTransactions#resume} needs it together
     * with the producer id.
     */
    public int producerEpoch() {
        return producer.producerEpoch();
    }

    /**
     * Returns the offset of the first record of the transaction. The last stable offset cannot pass it while the
     * transaction is open.
     */
    public long firstOffset() {
        return firstOffset;
    }

    /**
     * Commits the transaction. On return the commit is decided, but the transaction markers may not be written yet.
     *
     * @throws ClusterException if the producer is fenced, or the transaction was aborted
     */
    public void commit() {
        producer.end(true);
    }

    /**
     * Aborts the transaction. On return the abort is decided, but the transaction markers may not be written yet.
     *
     * @throws ClusterException if the producer is fenced, or the transaction has already ended
     */
    public void abort() {
        producer.end(false);
    }

    @Override
    public String toString() {
        return "open transaction of " + transactionalId + " from offset " + firstOffset;
    }
}
