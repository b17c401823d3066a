package io.tidemark.conformance.cluster;

import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.faults.event.TriggerQuestion;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Collects the errors that stop nodes. They fail a case even if its clients do not notice them. */
public record NodeErrors(int nodeId) implements NodeListener {
    private static final List<String> ERRORS = new ArrayList<>();

    /** Returns the errors of all nodes since the last call; empty if there were none. */
    public static String take() {
        synchronized (ERRORS) {
            String all = String.join("", ERRORS);
            ERRORS.clear();
            return all;
        }
    }

    @Override
    public void onEvent(NodeEvent event) {
        if (event instanceof NodeEvent.FailureExplained failure) {
            synchronized (ERRORS) {
                ERRORS.add(" Node " + nodeId + " has stopped: " + failure.reason());
            }
        }
    }

    @Override
    public CompletableFuture<Boolean> onQuestion(TriggerQuestion question) {
        return CompletableFuture.completedFuture(false);
    }
}
