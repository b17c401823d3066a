/**
 * Runs nodes as processes of their own. {@link io.tidemark.internal.nodes.backends.process.JvmProcess} starts a JVM, pauses it with
 * SIGSTOP and kills it with SIGKILL.
 *
 * <p>No process outlives the JVM that has started it, even if that JVM is killed while the process is paused: a shell
 * beside each process waits for the end of a pipe and then kills it. All types are thread-safe.
 *
 * <h2>A node in a process</h2>
 *
 * <p>A node's process ({@code NodeProgram}) contains an {@code InProcessBackend} with this one node, and executes the
 * commands that it receives over a socket ({@code CommandServer}, {@code NodeControl}). The package {@code faults.wire}
 * encodes them. It starts with an archive of its classes, which the first node of a class path leaves for the later
 * ones ({@code ClassArchive}).
 *
 * <ul>
 *   <li><b>Faults come first:</b> a node that starts or is resumed executes the commands that were sent meanwhile
 *       before its event loop runs. A cut link, for example, applies to the first frame.
 *   <li><b>Events are not late:</b> a client may see the effect of a fault before the test has received the event.
 *       Methods that return counts or records of events therefore first wait for the reports of all nodes
 *       ({@code ClusterCommands.awaitEvents}).
 *   <li><b>Nothing is left:</b> beside each process, a shell waits for the end of a pipe from the JVM of the test, and
 *       then kills the process ({@code OrphanGuard}). This also works if that JVM is killed and the process is paused.
 *       On Windows, an agent in the process does that, and stands in for SIGTERM ({@code JvmLaunch},
 *       {@code ExitAgent}). For containers, such a shell starts a program that removes them with requests to the engine
 *       ({@code CleanupGuard}, {@code RemoveContainers}).
 * </ul>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.backends.process;

import org.jspecify.annotations.NullMarked;
