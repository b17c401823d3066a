/**
 * Handlers of the APIs of transactions, on both sides: those that the transaction coordinator answers (InitProducerId,
 * AddPartitionsToTxn, EndTxn and others), and those that the leader of a partition answers (WriteTxnMarkers,
 * TxnOffsetCommit).
 *
 * <p>Clients before Kafka 4.0 use transactions version 1 and get the older error codes. Thread rule: everything runs on
 * the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.transaction;

import org.jspecify.annotations.NullMarked;
