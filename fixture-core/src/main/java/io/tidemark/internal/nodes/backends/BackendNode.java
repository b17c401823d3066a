package io.tidemark.internal.nodes.backends;

import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.types.TopicPartition;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node, from its start to its kill or shutdown. Thread-safe.
 *
 * <pre>{@code
 * BackendNode node = backend.create(spec, listener);
 * node.start().get();
 * NodeReport state = node.send(new BrokerCommand.TakeSnapshot()).get();
 * node.kill();
 * }</pre>
 */
public interface BackendNode {
    /**
     * Starts the node. The result completes when the node accepts connections and, if it is a broker, is registered,
     * unfenced and caught up with the metadata.
     */
    CompletableFuture<Void> start();

    /** Shuts the node down cleanly. The result completes when only its files are left. */
    CompletableFuture<Void> shutdown();

    /**
     * Kills the node at once. On return none of its threads runs and its sockets are closed. Calling it again has no
     * effect.
     */
    void kill();

    /**
     * Kills the node like {@link #kill()}, and changes its files to a state that a power loss could have left.
     *
     * @param seed determines which data is lost, of all that was not forced to disk
     */
    default void losePower(long seed) {
        throw new UnsupportedOperationException("This backend cannot simulate a power loss");
    }

    /** Returns the error that stopped the node; null if there was none. */
    default @Nullable Throwable fault() {
        return null;
    }

    /** Pauses the node and leaves its sockets open, until {@link #resume()} is called. */
    void pause();

    void resume();

    /**
     * Sends a command to the node. Commands that inject or heal faults may be sent in every state of the node: before
     * its start they are in effect when it starts, and after its end they have no effect. The result is the reply.
     */
    <R> CompletableFuture<R> send(NodeCommand<R> command);

    /**
     * Makes the current records of a replica readable in a folder. Nodes that keep their files there do nothing.
     *
     * @param folder the folder of the replica on this machine
     */
    default CompletableFuture<Void> copyRecords(TopicPartition partition, Path folder) {
        return CompletableFuture.allOf();
    }

    /**
     * Completes when the listener of the node has received everything that the node has reported before this call. Nodes
     * in this JVM report without a delay.
     */
    default CompletableFuture<Void> awaitEvents() {
        return CompletableFuture.allOf();
    }
}
