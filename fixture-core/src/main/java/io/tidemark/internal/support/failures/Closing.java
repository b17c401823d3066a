package io.tidemark.internal.support.failures;

import io.tidemark.errors.ClusterException;
import org.jspecify.annotations.Nullable;

/**
 * Closes several resources, even if closing some of them fails. At the end it throws the first failure, with the others
 * as suppressed exceptions. Not thread-safe.
 *
 * <pre>{@code
 * Closing closing = new Closing();
 * closing.run(consumer);
 * closing.run(cluster);
 * closing.rethrow("clean up");
 * }</pre>
 */
public final class Closing {
    private @Nullable Throwable failure;

    /**
     * Closes a resource. An earlier interrupt, such as that of a test's timeout, is put off until afterwards, because
     * Kafka's clients would not wait for their threads to end.
     */
    public void run(AutoCloseable resource) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            resource.close();
        } catch (Exception | AssertionError e) {
            if (failure == null) {
                failure = e;
            } else {
                failure.addSuppressed(e);
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Throws an exception if closing a resource has failed. An {@link AssertionError}, such as that of a fault that was
     * never triggered, is thrown unchanged.
     *
     * @param task the task as it completes "Could not", for example {@code close the cluster}
     */
    public void rethrow(String task) {
        if (failure instanceof AssertionError verdict) {
            throw verdict;
        }
        if (failure != null) {
            throw new ClusterException("Could not " + task + ": " + failure, failure);
        }
    }
}
