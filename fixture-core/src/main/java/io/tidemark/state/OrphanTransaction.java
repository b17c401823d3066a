package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;

/**
 * A hanging transaction that no coordinator knows. Consumers with {@code isolation.level=read_committed} receive
 * nothing from its first record on. No timeout ends it: an operator must abort it with
 * {@code kafka-transactions.sh abort} or the admin client's {@code abortTransaction}.
 *
 * <pre>{@code
 * OrphanTransaction orphan = cluster.transactions().orphan(cluster.partition("orders", 0), "one");
 * assertThat(cluster.partition("orders", 0)).hasOpenTransaction(orphan.producerId(), orphan.firstOffset());
 * }</pre>
 *
 * @param topic the topic that contains the records
 * @param partition the number of the partition that contains the records
 * @param producerId a producer id that the cluster has not assigned to any producer
 * @param producerEpoch the producer epoch of the records
 * @param firstOffset the offset of the first record
 */
@ApiStatus.Stable
public record OrphanTransaction(String topic, int partition, long producerId, int producerEpoch, long firstOffset) {}
