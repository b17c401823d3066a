package io.tidemark.internal.lifecycle;

import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.control.Obstacles;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Brings nodes back after one heal, and waits until the cluster has recovered as far as its remaining faults allow. Not
 * thread-safe.
 */
final class Recovery {
    /** The longest wait beside a fault that fails or holds requests or disk operations, which may or may not prevent the recovery. */
    private static final long PATIENCE_BESIDE_FAULTS_MS = 5_000;

    private final ClusterNodes nodes;
    private final Obstacles obstacles;
    private final Collection<Node> healed;
    private final Consumer<Node> listener;
    private final CatchUp catchUp = new CatchUp();

    /** The nodes that were restarted on a faulty disk. If they halt again, the heal of that disk restarts them. */
    private final Set<Node> onFaultyDisk = new HashSet<>();

    /** @param listener is called with each node before it is resumed or restarted */
    Recovery(ClusterNodes nodes, Obstacles obstacles, Collection<Node> healed, Consumer<Node> listener) {
        this.nodes = nodes;
        this.obstacles = obstacles;
        this.healed = healed;
        this.listener = listener;
    }

    /**
     * @param awaitsReplicas false if unfenced brokers are enough
     * @return what is still missing beside a fault that may explain it
     */
    List<String> run(boolean awaitsReplicas, long timeoutMs) {
        healed.stream().filter(node -> node.state() == NodeState.PAUSED).forEach(node -> {
            listener.accept(node);
            node.resume();
        });
        // A write that failed before the heal stops its node one turn of the node's loop later, so wait for two turns.
        Stream.generate(nodes::viewOfMetadata).limit(2).forEach(view -> {});
        restartNodes();
        boolean mayBeInVain =
                nodes.all().stream().anyMatch(node -> obstacles.mayPreventRecovery(node.id()) || node.hasFlippedBit());
        List<String> missing = Wait.upTo(
                        mayBeInVain ? Math.min(timeoutMs, PATIENCE_BESIDE_FAULTS_MS) : timeoutMs,
                        "the cluster to recover")
                .until(
                        () -> {
                            restartNodes();
                            List<String> now = missing(awaitsReplicas);
                            // Checked last, because a node that has halted is not among those that are missed.
                            nodes.all().stream()
                                    .filter(node -> !healed.contains(node))
                                    .forEach(Node::requireNoHalt);
                            return now;
                        },
                        List::isEmpty);
        if (!mayBeInVain && nodes.all().stream().noneMatch(node -> obstacles.hasUncertainEffect(node.id()))) {
            requireNothing(missing, timeoutMs);
        }
        return missing;
    }

    static void requireNothing(List<String> missing, long timeoutMs) {
        if (!missing.isEmpty()) {
            throw new ClusterException("The cluster has not recovered " + timeoutMs + " ms after the heal. Missing:\n  "
                    + String.join("\n  ", missing));
        }
    }

    private void restartNodes() {
        List<Node> voters = nodes.controllers();
        healed.stream().filter(voters::contains).filter(this::isDown).forEach(this::restart);
        healed.stream()
                .filter(node -> !voters.contains(node))
                .filter(this::isDown)
                .forEach(this::restart);
        for (Node node : healed) {
            // As in Kafka, only a restart brings a log directory online again.
            if (!obstacles.hasDiskFault(node.id()) && node.hasOfflineDirectory()) {
                stop(node);
                restart(node);
            }
        }
    }

    private boolean isDown(Node node) {
        NodeState state = node.state();
        return !state.isUp() && state != NodeState.STARTING && !onFaultyDisk.contains(node);
    }

    private void restart(Node node) {
        BackendNode ended = node.current();
        listener.accept(node);
        if (obstacles.hasDiskFault(node.id())) {
            onFaultyDisk.add(node);
        }
        try {
            nodes.restart(node, () -> {});
        } catch (IllegalStateException e) {
            // The thread that has ended the node may have restarted it first.
            if (ended.equals(node.current()) && !node.state().isUp()) {
                throw e;
            }
        } catch (ClusterException e) {
            if (!onFaultyDisk.contains(node) || Thread.currentThread().isInterrupted()) {
                throw e;
            }
        }
    }

    /** Stops a broker without losing the records that only it has in its other log directories. */
    private void stop(Node broker) {
        if (!nodes.connectivity().isConnected(broker)) {
            broker.kill();
            return;
        }
        Wait.upTo(PATIENCE_BESIDE_FAULTS_MS, "the followers of " + broker)
                .until(() -> nodes.view().partitions().stream()
                        .filter(state -> state.leader().orElse(-1) == broker.id())
                        .allMatch(catchUp::isCopied));
        broker.stop();
    }

    private List<String> missing(boolean awaitsReplicas) {
        List<Integer> connected = nodes.connectivity().connectedBrokerIds();
        // No lookup by id, because another thread may remove a broker meanwhile.
        List<Node> brokers = nodes.brokers().stream()
                .filter(node -> connected.contains(node.id()))
                .toList();
        List<Integer> intact = brokers.stream()
                .filter(node -> !node.hasOfflineDirectory())
                .map(Node::id)
                .toList();
        ClusterView view = nodes.view();
        List<String> missing = new ArrayList<>(Readiness.missing(
                view,
                connected,
                awaitsReplicas ? view.allTopics() : List.of(),
                (replica, leader) -> intact.contains(replica)
                        && intact.contains(leader)
                        && (replica.equals(leader)
                                || !obstacles.blocks(replica, leader, LinkPurpose.REPLICA_FETCHER))));
        brokers.stream()
                .filter(Node::isJoining)
                .forEach(node -> missing.add(node + " has not registered since its restart"));
        if (healed.stream().anyMatch(this::isDown)) {
            missing.add("the nodes are " + nodes.viewOfMetadata().states());
        }
        if (missing.isEmpty() && awaitsReplicas) {
            missing.addAll(catchUp.missing(view, state -> isUndisturbed(state, intact)));
        }
        return missing;
    }

    private boolean isUndisturbed(PartitionState state, List<Integer> intact) {
        return state.replicaIds().stream().allMatch(id -> intact.contains(id) && !obstacles.mayDisturb(id));
    }
}
