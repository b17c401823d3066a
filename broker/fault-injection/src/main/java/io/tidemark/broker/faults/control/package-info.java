/**
 * The protocol between a test and the nodes of its cluster: {@link io.tidemark.broker.faults.control.NodeCommand}s with
 * a typed reply go to a node, and the events of {@link io.tidemark.broker.faults.event} come back.
 *
 * <p>Facts: messages are records of plain values and messages of Kafka's protocol. A node in this JVM gets the records
 * themselves. For a node in another process, {@link io.tidemark.broker.faults.wire} encodes them. On both,
 * {@link io.tidemark.broker.faults.control.NodeCommand#runOn} executes a command. Nodes are started, killed and paused
 * from outside, so there are no commands for that.
 *
 * <p>Thread rule: commands are executed on any thread and never block it.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.faults.control;

import org.jspecify.annotations.NullMarked;
