package io.tidemark.internal.lifecycle;

import io.tidemark.backend.Capability;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.control.Obstacles;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Failover;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ends all faults of a cluster, or some of them, and brings its nodes back. Thread-safe. */
public final class ClusterHealing {
    private final ClusterNodes nodes;
    private final ClusterControl control;
    private final Supplier<Failover> failover;
    private final SessionRenewal sessions;
    private final BiConsumer<String, String> warnings;
    private final AtomicReference<@Nullable AddressFaults> addressFaults;
    private final Queue<Runnable> postponed = new ConcurrentLinkedQueue<>();

    /** The undos of heals that found no quorum. */
    private final Queue<Runnable> dueUndos = new ConcurrentLinkedQueue<>();

    /** The elections that may have been left out, because a controller ended meanwhile. */
    private final Queue<Runnable> disturbedElections = new ConcurrentLinkedQueue<>();

    ClusterHealing(
            ClusterNodes nodes,
            ClusterControl control,
            Supplier<Failover> failover,
            SessionRenewal sessions,
            BiConsumer<String, String> warnings,
            AtomicReference<@Nullable AddressFaults> addressFaults) {
        this.addressFaults = addressFaults;
        this.warnings = warnings;
        this.sessions = sessions;
        this.failover = failover;
        this.nodes = nodes;
        this.control = control;
    }

    /** Ends all faults. On return every node runs, and every broker sees all others unfenced. */
    void healAll() {
        awaitElections();
        nodes.all().forEach(node -> node.claims().clear());
        Set<Capability> capabilities = control.capabilities();
        AddressFaults ofAddresses = addressFaults.get();
        if (ofAddresses != null) {
            ofAddresses.healAll();
        }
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
        recover(nodes.all(), false, nodes.timeoutMs(), node -> {});
        returnMovedBrokers(nodes.timeoutMs());
        runUndos();
        runAll(postponed);
    }

    /** What it takes to heal some of the faults of a cluster. Each step runs once. Thread-safe. */
    public static final class Steps {
        private final Queue<BooleanSupplier> ends = new ConcurrentLinkedQueue<>();
        private final Set<Integer> nodeIds = ConcurrentHashMap.newKeySet();
        private final Deque<Runnable> undos = new ConcurrentLinkedDeque<>();

        /** Stays true if a heal is interrupted, so that the next one finishes it. */
        private volatile boolean isRecoveryDue;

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
        boolean wasInForce = steps.isRecoveryDue || !nodeIds.isEmpty() || !steps.undos.isEmpty();
        steps.isRecoveryDue = true;
        if (hadEnds) {
            awaitElections();
        }
        for (BooleanSupplier end = steps.ends.poll(); end != null; end = steps.ends.poll()) {
            wasInForce |= end.getAsBoolean();
        }
        // The cluster may not have recovered yet from faults that ended earlier, or it may have others by now.
        boolean recovers = wasInForce || (hadEnds && isUndisturbed());
        if (recovers) {
            recover(nodeIds, timeout, listener);
            steps.nodeIds.removeAll(nodeIds);
            returnMovedBrokers(Deadline.capped(timeout).toMillis());
            for (Runnable undo = steps.undos.poll(); undo != null; undo = steps.undos.poll()) {
                dueUndos.add(undo);
            }
            while (!dueUndos.isEmpty() && hasQuorum()) {
                runUndos();
                // An undo may move a leader back, whose high watermark lags until its followers have fetched.
                recover(Set.of(), timeout, listener);
            }
        }
        steps.isRecoveryDue = false;
        return recovers;
    }

    private boolean hasQuorum() {
        return !nodes.connectivity().connectedBrokerIds().isEmpty();
    }

    private synchronized void runUndos() {
        runAll(dueUndos);
        dueUndos.addAll(disturbedElections);
        disturbedElections.clear();
    }

    /** Runs an undo that skips the elections that it finds impossible. It is due again if a controller has ended meanwhile. */
    public void elect(Runnable election) {
        List<Object> before = runsOfControllers();
        election.run();
        if (before.contains(NodeState.STARTING) || !hasQuorum() || !before.equals(runsOfControllers())) {
            disturbedElections.add(() -> elect(election));
        }
    }

    private List<Object> runsOfControllers() {
        return nodes.controllers().stream()
                .flatMap(voter -> Stream.<Object>of(voter.current(), voter.state()))
                .toList();
    }

    private void returnMovedBrokers(long timeoutMs) {
        AddressFaults ofAddresses = addressFaults.get();
        if (ofAddresses != null) {
            ofAddresses.returnHealedBrokers(() -> recover(List.of(), true, timeoutMs, node -> {}));
        }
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

    /** Synchronized, so that no heal returns while another thread runs its task. */
    private synchronized void runAll(Queue<Runnable> tasks) {
        for (Runnable task = tasks.peek(); task != null; task = tasks.peek()) {
            boolean isDone = false;
            try {
                task.run();
                isDone = true;
            } finally {
                // The next heal repeats a task that was interrupted.
                if (isDone || !Thread.currentThread().isInterrupted()) {
                    tasks.remove(task);
                }
            }
        }
    }

    public boolean isUndisturbed() {
        return nodes.all().stream()
                .allMatch(node -> node.state() == NodeState.RUNNING
                        && !control.obstacles().mayDisturb(node.id()));
    }

    /**
     * Brings nodes back whose faults are healed. On return they run. Unless other faults prevent it, every replica is in the
     * ISR, and all records that the leaders had are committed.
     *
     * @param nodeIds the nodes; those that were removed from the cluster are ignored
     * @param listener is called with each node before it is resumed or restarted
     */
    public void recover(Collection<Integer> nodeIds, Duration timeout, Consumer<Node> listener) {
        recover(
                nodes.all().stream().filter(node -> nodeIds.contains(node.id())).toList(),
                true,
                Deadline.capped(timeout).toMillis(),
                listener);
    }

    /** Brings nodes back like a heal, but fails unless every replica gets in sync, whatever keeps it from that. */
    public void recoverFully(Collection<Integer> nodeIds, Duration timeout, Consumer<Node> listener) {
        recover(nodeIds, timeout, listener);
        List<String> missing = Wait.upTo(timeout, "the cluster to recover")
                .failingOn(nodes::requireNoHalt)
                .until(
                        () -> {
                            ClusterView view = nodes.view();
                            return Readiness.missing(view, nodes.brokerIds(), view.allTopics());
                        },
                        List::isEmpty);
        Recovery.requireNothing(missing, Deadline.capped(timeout).toMillis());
    }

    /** Brings nodes back, and makes sure that the faults that have ended get no broker fenced afterwards. */
    private void recover(Collection<Node> healed, boolean awaitsReplicas, long timeoutMs, Consumer<Node> listener) {
        healed.forEach(Node::releaseSession);
        Obstacles obstacles = control.obstacles();
        Recovery recovery = new Recovery(nodes, obstacles, healed, listener);
        List<String> missing = recovery.run(awaitsReplicas, timeoutMs);
        if (!missing.isEmpty()) {
            warnings.accept(
                    "cluster",
                    "had not recovered beside the faults that the heal left, and the test went on: "
                            + missing.getFirst());
        }
        if (!obstacles.takeLostHeartbeats()) {
            return;
        }
        boolean areAllRenewed = false;
        try {
            if (nodes.all().stream().noneMatch(node -> obstacles.hasUncertainEffect(node.id()))) {
                sessions.await();
                recovery.run(awaitsReplicas, timeoutMs);
                areAllRenewed = isUndisturbed();
            }
        } finally {
            if (!areAllRenewed) {
                // For the heal of the other faults.
                obstacles.noteLostHeartbeats();
            }
        }
    }
}
