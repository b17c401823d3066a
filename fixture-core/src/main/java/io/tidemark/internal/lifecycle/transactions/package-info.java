/**
 * Internal: writes transactions and ends them, as a producer does, but without a client.
 * {@link io.tidemark.internal.lifecycle.transactions.TransactionRequests} finds the coordinator or the leader and retries.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.lifecycle.transactions;

import org.jspecify.annotations.NullMarked;
