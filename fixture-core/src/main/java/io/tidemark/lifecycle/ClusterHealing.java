package io.tidemark.lifecycle;

import io.tidemark.backend.Capability;
import io.tidemark.control.ClusterControl;
import io.tidemark.errors.ClusterException;
import io.tidemark.node.ClusterNodes;
import io.tidemark.node.ClusterView;
import io.tidemark.node.Failover;
import io.tidemark.node.Node;
import io.tidemark.node.Outcome;
import io.tidemark.node.Readiness;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Ends all faults of a cluster, or some of them, and brings its nodes back. Thread-safe. */
public final class ClusterHealing {
    /** The interval at which nodes are checked: one that goes down after the heal is restarted then. */
    private static final long LOOK_MS = 1_000;

    private final ClusterNodes nodes;
    private final ClusterControl control;
    private final Supplier<Failover> failover;
    private final SessionRenewal sessions;
    private final Queue<Runnable> postponed = new ConcurrentLinkedQueue<>();

    ClusterHealing(ClusterNodes nodes, ClusterControl control, Supplier<Failover> failover, SessionRenewal sessions) {
        this.sessions = sessions;
        this.failover = failover;
        this.nodes = nodes;
        this.control = control;
    }

    /** Ends all faults. On return every node runs, and every broker sees all others unfenced. */
    void healAll() {
        awaitElections();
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
        recover(
                nodes.all(),
                view -> Readiness.missing(view, nodes.brokerIds(), List.of()),
                nodes.timeoutMs(),
                node -> {});
        runAll(postponed);
    }

    /** What it takes to heal some of the faults of a cluster. Each step runs once. Thread-safe. */
    public static final class Steps {
        private final Queue<BooleanSupplier> ends = new ConcurrentLinkedQueue<>();
        private final Set<Integer> nodeIds = ConcurrentHashMap.newKeySet();
        private final Deque<Runnable> undos = new ConcurrentLinkedDeque<>();

        /** Adds a step that needs no running node. It returns false if its fault had ended before. */
        public void addEnd(BooleanSupplier end) {
            ends.add(end);
        }

        /** Adds a node to resume or restart. */
        public void addNode(int nodeId) {
            nodeIds.add(nodeId);
        }

        /** Adds a step that needs the recovered cluster. The last one runs first. */
        public void addUndo(Runnable undo) {
            undos.push(undo);
        }
    }

    /** Ends some faults, and {@linkplain #recover recovers}. Returns false if there was nothing to do. */
    public boolean heal(Steps steps, Duration timeout, Consumer<Node> listener) {
        Set<Integer> nodeIds = Set.copyOf(steps.nodeIds);
        boolean hadEnds = !steps.ends.isEmpty();
        boolean wasInForce = !nodeIds.isEmpty() || !steps.undos.isEmpty();
        if (hadEnds) {
            awaitElections();
        }
        for (BooleanSupplier end = steps.ends.poll(); end != null; end = steps.ends.poll()) {
            wasInForce |= end.getAsBoolean();
        }
        // The cluster may not have recovered yet from faults that ended earlier, or it may have others by now.
        if (!wasInForce && !(hadEnds && isUndisturbed() && !hasAbandonedReplicas())) {
            return false;
        }
        recover(nodeIds, timeout, listener);
        steps.nodeIds.removeAll(nodeIds);
        boolean hasUndos = !steps.undos.isEmpty();
        runAll(steps.undos);
        if (hasUndos && isUndisturbed() && !hasAbandonedReplicas()) {
            // An undo may move a leader back, whose high watermark lags until its followers have fetched.
            recover(Set.of(), timeout, listener);
        }
        return true;
    }

    /** Runs a task that needs working nodes: now, or else after the next heal of all faults. */
    public void whenUndisturbed(Runnable task) {
        if (isUndisturbed()) {
            task.run();
        } else {
            postponed.add(task);
        }
    }

    private void awaitElections() {
        if (nodes.brokerIds().stream().anyMatch(control.obstacles()::mayDisturb)) {
            failover.get().beforeHeal();
        }
    }

    private static void runAll(Queue<Runnable> tasks) {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    private boolean isUndisturbed() {
        return nodes.all().stream()
                .allMatch(node -> node.state() == NodeState.RUNNING
                        && !control.obstacles().mayDisturb(node.id()));
    }

    private boolean hasAbandonedReplicas() {
        return !nodes.view().partitions().stream()
                .allMatch(partition -> nodes.brokerIds().containsAll(partition.replicaIds()));
    }

    /**
     * Brings nodes back whose faults are healed. On return they run, and every replica is in the ISR. Unless other faults
     * are in force, all records that the leaders had are committed too.
     *
     * @param nodeIds the nodes; those that were removed from the cluster are ignored
     * @param listener is called with each node before it is resumed or restarted
     */
    public void recover(Collection<Integer> nodeIds, Duration timeout, Consumer<Node> listener) {
        CatchUp catchUp = new CatchUp();
        recover(
                nodes.all().stream().filter(node -> nodeIds.contains(node.id())).toList(),
                view -> {
                    List<String> missing = Readiness.missing(view, nodes.brokerIds(), view.allTopics());
                    return missing.isEmpty() && isUndisturbed() ? catchUp.missing(view) : missing;
                },
                timeout.toMillis(),
                listener);
    }

    /** Brings nodes back, and makes sure that the faults that have ended get no broker fenced afterwards. */
    private void recover(
            Collection<Node> healed,
            Function<ClusterView, List<String>> lacks,
            long timeoutMs,
            Consumer<Node> listener) {
        bringBack(healed, lacks, timeoutMs, listener);
        if (!control.obstacles().takeLostHeartbeats()) {
            return;
        }
        if (isUndisturbed()) {
            sessions.await();
            bringBack(healed, lacks, timeoutMs, listener);
        } else {
            // For the heal of the other faults.
            control.obstacles().noteLostHeartbeats();
        }
    }

    /** Resumes or restarts nodes until they all run and the cluster lacks nothing. */
    private void bringBack(
            Collection<Node> healed,
            Function<ClusterView, List<String>> lacks,
            long timeoutMs,
            Consumer<Node> listener) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (true) {
            restart(healed, listener);
            ClusterException missing;
            try {
                Readiness.awaitNothing(
                        nodes,
                        () -> lacks.apply(nodes.view()),
                        "The cluster is not ready",
                        Math.min(LOOK_MS, timeoutMs));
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
        List<Node> down = healed.stream()
                .filter(node -> node.state() != NodeState.RUNNING)
                .toList();
        if (down.isEmpty()) {
            return;
        }
        List<Node> voters = nodes.controllers();
        // A broker cannot register without a quorum. A combined node therefore cannot start before the other voters.
        restartTogether(down.stream().filter(voters::contains).toList(), listener);
        down.stream().filter(node -> !voters.contains(node)).forEach(node -> restartTogether(List.of(node), listener));
    }

    private static void restartTogether(List<Node> together, Consumer<Node> listener) {
        together.forEach(listener);
        if (together.size() <= 1) {
            together.forEach(Node::restart);
            return;
        }
        CompletableFuture<?>[] starts = together.stream()
                .map(node -> CompletableFuture.runAsync(
                        node::restart, task -> new Thread(task, "tidemark-restart-" + node.id()).start()))
                .toArray(CompletableFuture[]::new);
        Outcome.await(
                CompletableFuture.allOf(starts), 2 * together.get(0).timeout().toMillis(), "restart " + together);
    }
}
