package io.tidemark.lifecycle;

import io.tidemark.backend.Capability;
import io.tidemark.control.ClusterControl;
import io.tidemark.errors.ClusterException;
import io.tidemark.node.ClusterNodes;
import io.tidemark.node.Node;
import io.tidemark.node.Readiness;
import io.tidemark.state.NodeState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Ends the faults of a cluster and brings its nodes back. */
final class ClusterHealing {
    /** The interval at which nodes are checked: one that goes down after the heal is restarted then. */
    private static final long LOOK_MS = 1_000;

    private final ClusterNodes nodes;
    private final ClusterControl control;

    ClusterHealing(ClusterNodes nodes, ClusterControl control) {
        this.nodes = nodes;
        this.control = control;
    }

    /** Ends all faults. On return every node runs, and every broker sees all others unfenced. */
    void healAll() {
        Set<Capability> capabilities = control.capabilities();
        if (capabilities.contains(Capability.CUT_LINKS)) {
            control.links().releaseAll();
        }
        if (capabilities.contains(Capability.REQUEST_FAULTS)) {
            control.requestFaults().healAll();
        }
        if (capabilities.contains(Capability.DISK_FAULTS)) {
            nodes.all().forEach(node -> node.disk().heal());
        }
        if (capabilities.contains(Capability.ADVANCE_CLOCK)) {
            control.clock().reset();
        }
        if (capabilities.contains(Capability.SKEW_CLOCK)) {
            nodes.all().forEach(node -> control.skewClock(node.id(), 0));
        }
        recover(nodes.all(), List::of, nodes.timeoutMs(), node -> {});
    }

    /**
     * Resumes the nodes that are paused and restarts those that do not run. On return they all run, and every broker of
     * the cluster is ready.
     *
     * @param topics returns the topics whose replicas must all be in sync on return
     * @param listener is called with each node before it is resumed or restarted
     */
    void recover(
            Collection<Node> healed, Supplier<Collection<String>> topics, long timeoutMs, Consumer<Node> listener) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (true) {
            restart(healed, listener);
            ClusterException missing;
            try {
                Readiness.await(nodes, nodes.brokerIds(), topics.get(), Math.min(LOOK_MS, timeoutMs));
                if (healed.stream().allMatch(node -> node.state() == NodeState.RUNNING)) {
                    return;
                }
                missing = new ClusterException("The nodes are " + nodes.view().states());
            } catch (ClusterException e) {
                nodes.all().stream().filter(node -> !healed.contains(node)).forEach(Node::requireNoHalt);
                missing = e;
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new ClusterException(
                        "The cluster has not recovered " + timeoutMs + " ms after the heal. " + missing.getMessage(),
                        missing);
            }
        }
    }

    private void restart(Collection<Node> healed, Consumer<Node> listener) {
        healed.stream().filter(node -> node.state() == NodeState.PAUSED).forEach(node -> {
            listener.accept(node);
            node.resume();
        });
        // A write that failed before the heal stops its node one turn of the node's loop later, so wait for two turns.
        Stream.generate(nodes::view).limit(2).forEach(view -> {});
        // Start controllers first: a broker cannot register without one.
        healed.stream()
                .sorted(Comparator.comparing(Node::isBroker))
                .filter(node -> node.state() != NodeState.RUNNING)
                .forEach(node -> {
                    listener.accept(node);
                    node.restart();
                });
    }
}
