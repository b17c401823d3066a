/**
 * Delays clients that are above their quotas. {@link io.tidemark.broker.api.quota.QuotaControl} wraps each handler. It
 * measures what requests use, tells clients in the response how long they are delayed, and does not read their next
 * request before (KIP-219).
 *
 * <p>Only the bytes of records count; Kafka also counts the rest of a request. Requests of other nodes are not
 * measured. Without quotas, requests go directly to their handlers. Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.quota;

import org.jspecify.annotations.NullMarked;
