/**
 * Writes the records that a share group gives up to its dead-letter queue (KIP-1191), which is an ordinary topic.
 *
 * <p>Facts: each record in the queue has headers that say where it comes from and why it was given up; the original key
 * and value are copied on request. A record can be in the queue twice after a failover. If the queue cannot be written,
 * the group gives up the record nevertheless.
 *
 * <p>{@link io.tidemark.broker.share.deadletter.DeadLetterQueues} is the entry. Thread rule: used on the node's loop only.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.share.deadletter;

import org.jspecify.annotations.NullMarked;
