/**
 * Implements the transaction coordinator. A {@link io.tidemark.broker.transaction.TransactionCoordinator} manages the
 * transactional ids of one partition of {@code __transaction_state}. {@code InitProducerIdRules} and
 * {@code EndTxnRules} decide which {@link io.tidemark.broker.transaction.TransactionMetadata} an id gets next.
 *
 * <p>Facts: the records have Kafka's format, at the version that the cluster has finalized. Committed and uncommitted
 * metadata are kept apart: a request for an id is decided only when the id's last record is committed and no markers
 * are being written. This package sends nothing: it requests markers and aborts after timeouts as
 * {@link io.tidemark.broker.transaction.TransactionEffect}, and markers only after the record of the decision is
 * committed. A new coordinator requests the markers of all prepared transactions again.
 *
 * <p>Pure: no I/O, threads, locks, clock or randomness; methods get the time as {@code nowMs}. Thread rule: a shard is
 * used by one loop only.
 *
 * <h2>The end of a transaction</h2>
 *
 * <p>{@code TransactionCoordinator} decides on transactional ids and writes no markers. When the end of a transaction
 * is committed to {@code __transaction_state}, it emits an effect, which {@code TransactionEffects} passes to
 * {@code transaction.markers}. There, one queue for each partition leader, including this node, sends WriteTxnMarkers
 * until every partition has answered or is deleted. Only then is the transaction logged as complete.
 *
 * <p>A new coordinator sends the markers of all prepared transactions again, with a higher coordinator epoch, which
 * fences the old coordinator. A request for a transactional id is decided only when the id's last record is committed,
 * so no answer depends on a record that a failover may remove.
 *
 * <p>Markers are sent over links with their own purpose ({@code LinkScope.TRANSACTION_MARKERS}). {@code holdMarkers}
 * cuts only these links, so that a coordinator decides and the partitions do not learn of it. A hanging transaction
 * that no coordinator knows is created by {@code Broker.appendUnverified}, which appends without asking the
 * coordinator.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.transaction;

import org.jspecify.annotations.NullMarked;
