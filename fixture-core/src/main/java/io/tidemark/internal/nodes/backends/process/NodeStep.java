package io.tidemark.internal.nodes.backends.process;

import io.tidemark.internal.nodes.backends.BackendNode;
import java.util.concurrent.CompletableFuture;

/** A step in the life of a node that its own process executes. The others are signals to the process. */
enum NodeStep {
    START {
        @Override
        CompletableFuture<Void> runOn(BackendNode node, long seed) {
            return node.start();
        }
    },
    SHUTDOWN {
        @Override
        CompletableFuture<Void> runOn(BackendNode node, long seed) {
            return node.shutdown();
        }
    },
    /** Stops the event loop before the process is paused. */
    PAUSE {
        @Override
        CompletableFuture<Void> runOn(BackendNode node, long seed) {
            node.pause();
            return CompletableFuture.allOf();
        }
    },
    /** Starts the event loop after the process was resumed and has executed the commands that came meanwhile. */
    RESUME {
        @Override
        CompletableFuture<Void> runOn(BackendNode node, long seed) {
            node.resume();
            return CompletableFuture.allOf();
        }
    },
    LOSE_POWER {
        @Override
        CompletableFuture<Void> runOn(BackendNode node, long seed) {
            node.losePower(seed);
            return CompletableFuture.allOf();
        }
    },
    /** Does nothing. Its reply arrives after all events that the node has reported before. */
    SYNC {
        @Override
        CompletableFuture<Void> runOn(BackendNode node, long seed) {
            return CompletableFuture.allOf();
        }
    };

    /** Executes the step. The result completes when it is done. */
    abstract CompletableFuture<Void> runOn(BackendNode node, long seed);
}
