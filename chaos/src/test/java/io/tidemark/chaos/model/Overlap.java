package io.tidemark.chaos.model;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.chaos.Chaos;
import io.tidemark.requests.RequestFault;
import io.tidemark.state.NodeState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** A fault that arrives during a call, and is healed after it. */
record Overlap(Overlap.Type type, int nodeId, int delayMicros) {

    enum Type {
        /** The controller carries out a forwarded request, and its answer is lost. */
        LOST_ANSWER,
        /** The node stays down until the call has returned. */
        KILL,
        KILL_AND_RESTART,
        STOP_AND_RESTART
    }

    /** Runs a call. Returns true if the fault took effect after the call began and before it returned. */
    boolean during(Cluster cluster, Runnable call) {
        if (type == Type.LOST_ANSWER) {
            try (RequestFault lost = cluster.requests()
                    .fromNodes()
                    .on("ENVELOPE")
                    .once()
                    .loseAnswer()
                    .maybe()) {
                call.run();
                return lost.triggerCount() > 0;
            }
        }
        ClusterNode node = cluster.node(nodeId);
        CompletableFuture<Void> begun = new CompletableFuture<>();
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicBoolean hasEnded = new AtomicBoolean();
        try (Chaos chaos = Chaos.on(cluster)) {
            CompletableFuture<Void> fault = CompletableFuture.runAsync(
                    () -> {
                        begun.join();
                        LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(delayMicros));
                        if (!isOver.get()) {
                            strike(chaos, hasEnded);
                        }
                    },
                    task -> new Thread(task, "overlap").start());
            try {
                begun.complete(null);
                call.run();
                return node.state() != NodeState.RUNNING || hasEnded.get();
            } finally {
                isOver.set(true);
                fault.join();
            }
        }
    }

    private void strike(Chaos chaos, AtomicBoolean hasEnded) {
        if (type == Type.STOP_AND_RESTART) {
            chaos.stop(nodeId);
        } else {
            chaos.kill(nodeId);
        }
        hasEnded.set(true);
        if (type != Type.KILL) {
            chaos.heal();
        }
    }

    String java(String call) {
        return "new Overlap(Overlap.Type.%s, %s, %s).during(cluster, () -> %s)"
                .formatted(type, nodeId, delayMicros, call);
    }
}
