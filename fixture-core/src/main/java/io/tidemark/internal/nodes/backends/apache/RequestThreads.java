package io.tidemark.internal.nodes.backends.apache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Threads for requests to nodes, each of which blocks one. A thread without work ends soon, so that none is left after the
 * cluster.
 *
 * <pre>{@code
 * CompletableFuture<ApiMessage> answer = threads.ask("node 1", () -> client.ask(request));
 * }</pre>
 */
public final class RequestThreads implements Executor {
    private static final long IDLE_SECONDS = 1;

    private final Executor threads = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                Thread thread = new Thread(task, "tidemark-kafka-request");
                thread.setDaemon(true);
                return thread;
            });

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    /**
     * Sends requests on a thread of its own.
     *
     * @param node the name of the node for the message of an error
     */
    public <R> CompletableFuture<R> ask(String node, Callable<R> question) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return question.call();
                    } catch (RuntimeException e) {
                        throw e;
                    } catch (Exception e) {
                        throw new CompletionException(node + " gave no answer: " + e.getMessage(), e);
                    }
                },
                threads);
    }
}
