package io.tidemark.internal.nodes.node;

import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.HaltCheck;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.internal.support.waiting.Wait;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Waits for the result of an operation on a node, and turns every kind of failure into a {@link ClusterException}. */
public final class Outcome {
    /** Healthy nodes answer sooner, so that a cluster with a halted node can still be inspected. */
    private static final long STALL_MS = 1_000;

    private Outcome() {}

    /**
     * Returns the result of the operation.
     *
     * @param task the operation as it completes "Could not", for example {@code restart broker 2}
     * @throws ClusterException if the operation failed or took too long, or this thread was interrupted
     */
    public static <T> T await(CompletableFuture<T> pending, long timeoutMs, String task) {
        try {
            return Wait.get(pending, timeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw failed(task, e);
        } catch (TimeoutException e) {
            throw new ClusterException("Could not " + task + " within " + timeoutMs + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("Interrupted before it was done: " + task, e);
        }
    }

    /**
     * Returns the result of an operation that needs other nodes. If it fails or stalls while a node has halted, throws that
     * node's reason.
     */
    public static <T> T await(CompletableFuture<T> pending, long timeoutMs, String task, HaltCheck halts) {
        Deadline stall = Deadline.after(STALL_MS);
        awaitUnless(
                () -> {
                    if (pending.isCompletedExceptionally() || stall.hasPassed()) {
                        halts.requireNoHalt();
                    }
                    return false;
                },
                pending,
                timeoutMs,
                task);
        return pending.join();
    }

    /**
     * Returns the result like {@link #await}, or null if the node can no longer answer.
     *
     * @param isGone returns true if the node will not answer any more
     */
    public static <T> @Nullable T awaitUnless(
            BooleanSupplier isGone, CompletableFuture<T> pending, long timeoutMs, String task) {
        if (!Wait.upTo(timeoutMs, "the cluster to " + task).untilDone(pending, isGone)) {
            throw new ClusterException("Could not " + task + " within " + timeoutMs + " ms", new TimeoutException());
        }
        return !pending.isDone() || (pending.isCompletedExceptionally() && isGone.getAsBoolean())
                ? null
                : await(pending, timeoutMs, task);
    }

    /** Returns an exception that names the task and the cause of its failure. */
    public static ClusterException failed(String task, Throwable failure) {
        Throwable cause = failure;
        if ((failure instanceof ExecutionException || failure instanceof CompletionException)
                && failure.getCause() != null) {
            cause = failure.getCause();
        }
        return new ClusterException("Could not " + task + ": " + cause.getMessage(), cause);
    }
}
