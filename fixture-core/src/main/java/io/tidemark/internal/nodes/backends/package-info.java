/**
 * Runs the nodes of a cluster. A {@link io.tidemark.internal.nodes.backends.NodeRunner} creates nodes and declares its capabilities.
 * {@link io.tidemark.internal.nodes.backends.InProcessBackend} runs each node on its own event loop in this JVM.
 *
 * <p>The methods of {@link io.tidemark.internal.nodes.backends.BackendNode} start, pause and end a node, as signals do with a process.
 * Everything else is a message of the protocol in {@code io.tidemark.broker.faults.control}, which nodes in this JVM
 * get without serialization. {@link io.tidemark.internal.nodes.backends.ClusterCommands} sends such messages to all nodes of a cluster.
 *
 * <p>The address and the folder of a node are part of its {@link io.tidemark.internal.nodes.backends.NodeSpec} and stay the same when
 * the node is restarted. Operations that a backend does not support fail before they change anything. All types are
 * thread-safe.
 *
 * <h2>Nodes, commands and events</h2>
 *
 * <p>{@code Cluster} reserves a port for each listener, assigns a folder to each node, and writes each node's
 * configuration with Kafka's property names ({@code NodeSpec}). A {@code NodeRunner} creates the nodes, which start in
 * parallel, and declares its capabilities. {@code InProcessBackend} runs the nodes in this JVM, and
 * {@code ProcessBackend} runs each one in a JVM of its own.
 *
 * <p>The methods of {@code BackendNode} start, pause and end a node. Everything else is a message of plain values: a
 * {@code NodeCommand} to a node, with a typed reply, or a {@code NodeEvent} from it. Nodes in this JVM get the messages
 * without serialization. All backends pass the same tests ({@code AnyBackend}), and those with Tidemark's own nodes
 * also {@code BackendContract}. {@code ClusterCommands} repeats the commands whose effect lasts to nodes that are
 * restarted or added.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.backends;

import org.jspecify.annotations.NullMarked;
