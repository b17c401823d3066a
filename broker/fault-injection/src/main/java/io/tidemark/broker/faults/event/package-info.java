/**
 * The events that a node reports while it runs: triggered faults, connections of clients, changes of replicas, lines of
 * its log. They are part of the protocol of {@link io.tidemark.broker.faults.control}.
 *
 * <p>Facts: every event is a record of plain values, so a node in another process can send it. A node asks one question
 * back, {@link io.tidemark.broker.faults.event.TriggerQuestion}. Thread rule: a {@link
 * io.tidemark.broker.faults.event.NodeListener} is called on the threads of all nodes and must not block.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.faults.event;

import org.jspecify.annotations.NullMarked;
