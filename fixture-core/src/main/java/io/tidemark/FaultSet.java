package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.lifecycle.ClusterHealing;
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
 *
 * <pre>{@code
 * try (FaultSet faults = new FaultSet(cluster, node -> {})) {
 *     cluster.broker(2).kill();
 *     faults.addNode(2);
 * }
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class FaultSet implements AutoCloseable {
    private static final Duration HEAL_TIMEOUT = Duration.ofSeconds(60);

    private final Cluster cluster;
    private final Consumer<ClusterNode> listener;
    private final ClusterHealing.Steps steps = new ClusterHealing.Steps();
    private final Queue<Runnable> aborts = new ConcurrentLinkedQueue<>();

    /** @param listener is called with each node before a heal resumes or restarts it */
    public FaultSet(Cluster cluster, Consumer<ClusterNode> listener) {
        this.cluster = cluster;
        this.listener = listener;
    }

    /**
     * Adds a fault that ends before nodes are restarted, such as that of a link or a disk.
     *
     * @param end ends the fault; returns false if it had ended before
     */
    public void addFault(BooleanSupplier end) {
        steps.addEnd(end);
    }

    /**
     * Adds a fault that lasts as long as its node belongs to the cluster, and that other sets may have there too.
     *
     * @param part what it affects, as {@code FaultClaims} names it
     * @param inject injects it again after the heal of another set
     * @param endAll ends all faults of this part of the node
     */
    public void addNodeFault(int nodeId, String part, Runnable inject, Runnable endAll) {
        Node node = cluster.members().node(nodeId);
        node.claims().add(this, part, inject);
        addFault(() -> {
            if (cluster.members().all().contains(node)) {
                node.claims().end(this, part, endAll);
            }
            return true;
        });
    }

    /** Adds a node that may be paused or down. */
    public void addNode(int nodeId) {
        steps.addNode(nodeId);
    }

    /** Adds a change that is undone when all nodes run again, such as that of a password. The last one is undone first. */
    public void addChange(Runnable undo) {
        steps.addUndo(undo);
    }

    /** Adds a change of leaders, which is undone by the election of the preferred ones. */
    public void addChangeOfLeaders() {
        addChange(() -> cluster.running().healing().elect(cluster.leadership()::electPreferred));
    }

    /** Returns false if {@link #close()} would leave its transactions to {@link Cluster#heal()}. */
    public static boolean canAbortNow(Cluster cluster) {
        return cluster.running().healing().isUndisturbed();
    }

    /** Adds a transaction that {@link #close()} aborts if it is still open. */
    public void addTransaction(OpenTransaction open) {
        aborts.add(() -> new TransactionCleanup(cluster.members())
                .abort(open.transactionalId(), open.producerId(), open.producerEpoch()));
    }

    /** Adds a transaction without a coordinator, which {@link #close()} aborts if it is still open. */
    public void addTransaction(OrphanTransaction orphan) {
        aborts.add(() -> new TransactionCleanup(cluster.members()).abort(orphan));
    }

    /**
     * Ends the faults, brings the nodes back, and undoes the changes.
     *
     * @throws io.tidemark.errors.ClusterException if the cluster has not recovered after 60 seconds
     */
    public void heal() {
        cluster.services().inTurn(() -> {
            if (cluster.running()
                    .healing()
                    .heal(steps, HEAL_TIMEOUT, node -> listener.accept(cluster.handleOf(node)))) {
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
                cluster.services().inTurn(() -> cluster.running().healing().whenUndisturbed(due));
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
