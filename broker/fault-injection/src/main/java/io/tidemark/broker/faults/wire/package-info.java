/**
 * The encoding of the protocol of {@link io.tidemark.broker.faults.control} for a node in another process. {@link
 * io.tidemark.broker.faults.wire.CommandEncoding} encodes commands and their replies, and {@link
 * io.tidemark.broker.faults.wire.EventEncoding} events.
 *
 * <p>Facts: messages consist of Kafka's primitive types. They have no versions, because both ends run the same jars. A
 * new command, event, fault or action needs an entry in its table, which a test checks. Thread rule: everything is
 * immutable and may be used on any thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.faults.wire;

import org.jspecify.annotations.NullMarked;
