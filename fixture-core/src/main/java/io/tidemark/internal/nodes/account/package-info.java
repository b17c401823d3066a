/**
 * Internal: the account of what clients have sent to a cluster, and what they were answered.
 *
 * <p>Each node reports the messages of its clients as the client sees them, that is, after all faults. {@link
 * io.tidemark.internal.nodes.account.AccountKeeper} folds them into writes, deliveries, commits and errors, on the thread that reports. {@link
 * io.tidemark.internal.nodes.account.Account} is an immutable copy. Whether a write was replicated or truncated follows from the logs.
 *
 * <p>Memory is bounded: each list keeps its newest entries, and a write only the head of its batch. A reader that concludes from
 * the absence of an entry must therefore ask whether the account is complete. Fetched records are not read, so fetches stay
 * zero-copy. Clients with the same {@code client.id} count as one, and deliveries to share groups are only in the timeline.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.account;

import org.jspecify.annotations.NullMarked;
