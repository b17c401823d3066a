package io.tidemark.chaos;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.ClusterNode;
import io.tidemark.ClusterService;
import io.tidemark.OpenTransaction;
import io.tidemark.internal.lifecycle.ClusterHealing;
import io.tidemark.internal.lifecycle.RunningCluster;
import io.tidemark.internal.lifecycle.transactions.TransactionCleanup;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.state.OrphanTransaction;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Faults that are healed together, while the other faults of their cluster stay in force. Each {@code Chaos} has one.
 * Thread-safe.
 */
final class FaultSet implements AutoCloseable {
    private static final Duration HEAL_TIMEOUT = Duration.ofSeconds(60);

    private final Cluster cluster;
    private final RunningCluster running;
    private final Consumer<ClusterNode> listener;
    private final ClusterHealing.Steps steps = new ClusterHealing.Steps();
    private final Queue<Runnable> aborts = new ConcurrentLinkedQueue<>();

    /** @param listener is called with each node before a heal resumes or restarts it */
    FaultSet(Cluster cluster, Consumer<ClusterNode> listener) {
        this.cluster = cluster;
        this.running = ClusterInternals.running(cluster);
        this.listener = listener;
    }

    /**
     * Adds a fault that ends before nodes are restarted, such as that of a link or a disk.
     *
     * @param end ends the fault; returns false if it had ended before
     */
    void addFault(BooleanSupplier end) {
        steps.addEnd(end);
    }

    /**
     * Adds a fault that lasts as long as its node belongs to the cluster, and that other sets may have there too.
     *
     * @param part what it affects, as {@code FaultClaims} names it
     * @param inject injects it again after the heal of another set
     * @param endAll ends all faults of this part of the node
     */
    void addNodeFault(int nodeId, String part, Runnable inject, Runnable endAll) {
        Node node = running.nodes().node(nodeId);
        node.claims().add(this, part, inject);
        addFault(() -> {
            if (running.nodes().all().contains(node)) {
                node.claims().end(this, part, endAll);
            }
            return true;
        });
    }

    /** Adds a node that may be paused or down. */
    void addNode(int nodeId) {
        steps.addNode(nodeId);
    }

    /** Adds a change that is undone when all nodes run again, such as that of a password. The last one is undone first. */
    void addChange(Runnable undo) {
        steps.addUndo(undo);
    }

    /** Adds a change of leaders, which is undone by the election of the preferred ones. */
    void addChangeOfLeaders() {
        addChange(() -> running.healing().elect(cluster.leadership()::electPreferred));
    }

    /** Adds a transaction that {@link #close()} aborts if it is still open. */
    void addTransaction(OpenTransaction open) {
        aborts.add(() -> new TransactionCleanup(running.nodes())
                .abort(open.transactionalId(), open.producerId(), open.producerEpoch()));
    }

    /** Adds a transaction without a coordinator, which {@link #close()} aborts if it is still open. */
    void addTransaction(OrphanTransaction orphan) {
        aborts.add(() -> new TransactionCleanup(running.nodes()).abort(orphan));
    }

    /**
     * Ends the faults, brings the nodes back, and undoes the changes.
     *
     * @throws io.tidemark.errors.ClusterException if the cluster has not recovered after 60 seconds
     */
    void heal() {
        ClusterInternals.inTurn(cluster, () -> {
            if (running.healing()
                    .heal(steps, HEAL_TIMEOUT, node -> listener.accept(ClusterInternals.handleOf(cluster, node)))) {
                cluster.services().all().forEach(ClusterService::heal);
            }
        });
    }

    /**
     * Heals, and aborts the transactions. If other faults disturb the nodes, {@link Cluster#heal()} aborts them later. Does
     * nothing if the cluster is closed.
     */
    @Override
    public void close() {
        if (cluster.isClosed()) {
            return;
        }
        // The timeout of a test must not leave its faults to the next one.
        boolean wasInterrupted = Thread.interrupted();
        try {
            heal();
            for (Runnable abort = aborts.poll(); abort != null; abort = aborts.poll()) {
                Runnable due = abort;
                ClusterInternals.inTurn(cluster, () -> running.healing().whenUndisturbed(due));
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
