package io.tidemark.internal.lifecycle;

import io.tidemark.broker.time.Threads;
import io.tidemark.internal.content.files.ClusterFiles;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.support.failures.Closing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * Kills all nodes of a cluster and deletes their files, in parallel with one thread for each node, because deleting
 * folders mostly waits for the file system.
 */
final class ClusterShutdown {
    private final List<FutureTask<?>> tasks = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    private ClusterShutdown(List<Node> nodes) {
        for (Node node : nodes) {
            FutureTask<?> task = new FutureTask<>(() -> end(node), null);
            tasks.add(task);
            threads.add(new Thread(task, "tidemark-end-" + node.id()));
        }
    }

    private static void end(Node node) {
        node.close(false);
        ClusterFiles.delete(node.directory());
    }

    /** Ends the nodes. On return no node runs and no thread is left, even if the caller was interrupted. */
    static void of(List<Node> nodes, Closing closing) {
        ClusterShutdown end = new ClusterShutdown(nodes);
        end.threads.forEach(Thread::start);
        end.threads.forEach(Threads::joinUninterruptibly);
        end.tasks.forEach(task -> closing.run(task::get));
    }
}
