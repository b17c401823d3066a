package io.tidemark.internal.lifecycle;

import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Outcome;
import io.tidemark.internal.support.waiting.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Starts all nodes of a cluster in parallel. If one fails, the start fails without waiting for the others. */
final class ClusterStart {
    private final Map<Node, CompletableFuture<Void>> starting = new LinkedHashMap<>();
    private final CompletableFuture<Void> outcome = new CompletableFuture<>();

    private ClusterStart(List<Node> nodes) {
        // Controllers come first. A broker that finds no controller waits 20 ms before it tries again.
        List<Node> ordered = new ArrayList<>(nodes);
        ordered.sort(Comparator.comparing(Node::isBroker));
        for (Node node : ordered) {
            starting.put(node, node.begin());
        }
        starting.forEach((node, started) -> started.whenComplete((nothing, failure) -> {
            if (failure != null) {
                outcome.completeExceptionally(Outcome.failed("start " + node, failure));
            }
        }));
        CompletableFuture.allOf(starting.values().toArray(new CompletableFuture<?>[0]))
                .thenRun(() -> outcome.complete(null));
    }

    /** Starts the nodes and returns without waiting for them. */
    static ClusterStart begin(List<Node> nodes) {
        return new ClusterStart(nodes);
    }

    /**
     * Returns when all nodes are ready.
     *
     * @param missing describes what the brokers still lack, for the message after a timeout
     * @throws ClusterException if a node cannot start, or not in time
     */
    void await(long timeoutMs, Supplier<List<String>> missing) {
        try {
            Wait.get(outcome, timeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ClusterException failure
                    ? failure
                    : new ClusterException("Could not start the cluster: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new ClusterException(
                    "The cluster did not start within " + timeoutMs + " ms. Not serving: " + unfinished()
                            + ". Missing:\n  " + String.join("\n  ", missing.get())
                            + "\nGive a slow machine longer with startTimeout().",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("Interrupted while starting the cluster", e);
        }
    }

    private List<Node> unfinished() {
        List<Node> unfinished = new ArrayList<>();
        starting.forEach((node, started) -> {
            if (!started.isDone()) {
                unfinished.add(node);
            }
        });
        return unfinished;
    }
}
