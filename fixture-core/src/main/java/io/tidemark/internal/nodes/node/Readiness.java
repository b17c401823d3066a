package io.tidemark.internal.nodes.node;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Partition;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.HaltCheck;
import io.tidemark.internal.nodes.control.Obstacles;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.ClusterState;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Determines whether a cluster is ready for a test, and what is missing otherwise. It is ready if every broker sees all
 * others unfenced, every broker knows every topic with its leaders and its full ISR, and every replica acts under its
 * current leader epoch.
 */
public final class Readiness {
    private Readiness() {}

    /** Waits until the cluster is ready. The exception after a timeout says what is missing. */
    public static void await(
            ClusterNodes nodes, Collection<Integer> brokerIds, Collection<String> topics, long timeoutMs) {
        awaitNothing(
                nodes, () -> missing(viewOf(nodes, topics), brokerIds, topics), "The cluster is not ready", timeoutMs);
    }

    /** Like {@link #await}, but waits for no replica on another broker, or on one that a fault takes away meanwhile. */
    public static void awaitAmong(
            ClusterNodes nodes, Collection<Integer> brokerIds, Collection<String> topics, long timeoutMs) {
        awaitNothing(
                nodes,
                () -> {
                    List<Integer> remaining = nodes.connectivity().remainingOf(brokerIds);
                    return missing(
                            viewOf(nodes, topics), remaining, topics, (replica, leader) -> remaining.contains(replica));
                },
                "The cluster is not ready",
                timeoutMs);
    }

    private static ClusterView viewOf(ClusterNodes nodes, Collection<String> topics) {
        return topics.size() == 1 ? nodes.view(topics.iterator().next(), -1) : nodes.view();
    }

    /** Waits until a list is empty or a node has halted. The exception after a timeout shows the list. */
    public static void awaitNothing(
            HaltCheck halts, Supplier<? extends List<?>> missing, String failure, long timeoutMs) {
        List<?> still = Wait.upTo(timeoutMs, "the cluster. " + failure)
                .failingOn(halts::requireNoHalt)
                .<List<?>>until(
                        () -> {
                            try {
                                return missing.get();
                            } catch (IllegalStateException | ClusterException e) {
                                halts.requireNoHalt();
                                throw e;
                            }
                        },
                        List::isEmpty);
        if (!still.isEmpty()) {
            throw new ClusterException(failure + " after " + timeoutMs + " ms. Missing:\n  "
                    + still.stream().map(String::valueOf).collect(Collectors.joining("\n  ")));
        }
    }

    /** Waits for an active controller and returns its id. */
    public static int awaitController(ClusterNodes nodes, Collection<Integer> controllerIds, long timeoutMs) {
        ClusterView view = Wait.upTo(timeoutMs, "an active controller")
                .failingOn(nodes::requireNoHalt)
                .until(nodes::viewOfMetadata, seen -> seen.activeController().isPresent());
        return view.activeController()
                .orElseThrow(() ->
                        new ClusterException("None of the controllers " + controllerIds + " is the active one after "
                                + timeoutMs + " ms; a majority of them has to run. The nodes are " + view.states()));
    }

    /** Waits until every running node has the metadata that any node has now, unless it is cut off from the controllers. */
    public static void awaitNewestMetadata(ClusterNodes nodes) {
        awaitMetadata(nodes, newestOffset(nodes), nodes.timeoutMs(), nodes.connectivity()::isCutOff);
    }

    /**
     * Waits like {@link #awaitNewestMetadata}, but not for a node whose metadata a fault may hold back for good. Also returns
     * after the timeout, since a fault may delay the metadata for longer.
     */
    public static void allowForNewestMetadata(ClusterNodes nodes) {
        long offset = newestOffset(nodes);
        Wait.upTo(nodes.timeoutMs(), "every node to have the metadata up to offset " + offset)
                .failingOn(nodes::requireNoHalt)
                .until(() -> behind(nodes, offset, id -> mayNeverGetMetadata(nodes, id))
                        .isEmpty());
    }

    private static boolean mayNeverGetMetadata(ClusterNodes nodes, int nodeId) {
        return nodes.connectivity().isCutOff(nodeId)
                || nodes.controllers().stream().anyMatch(controller -> {
                    Obstacles obstacles = controller.obstacles();
                    return obstacles.mayBlockMetadata(nodeId, controller.id())
                            && (obstacles.mayPreventRecovery(nodeId) || obstacles.mayPreventRecovery(controller.id()));
                });
    }

    private static long newestOffset(ClusterNodes nodes) {
        MetadataReport newest = nodes.viewOfMetadata().metadata();
        return newest == null ? -1 : newest.lastOffset();
    }

    /** Waits until every node that answers has applied the metadata log up to an offset. */
    public static void awaitMetadata(ClusterNodes nodes, long offset, long timeoutMs) {
        awaitMetadata(nodes, offset, timeoutMs, id -> false);
    }

    private static void awaitMetadata(ClusterNodes nodes, long offset, long timeoutMs, IntPredicate isLeftOut) {
        awaitNothing(
                nodes,
                () -> behind(nodes, offset, isLeftOut),
                "Not every node has the metadata up to offset " + offset,
                timeoutMs);
    }

    private static List<String> behind(ClusterNodes nodes, long offset, IntPredicate isLeftOut) {
        return nodes.viewOfMetadata().snapshots().values().stream()
                .filter(node -> node.metadata().lastOffset() < offset && !isLeftOut.test(node.nodeId()))
                .map(node -> "node " + node.nodeId() + " is at metadata offset "
                        + node.metadata().lastOffset())
                .toList();
    }

    /** Waits until no partition is under-replicated. */
    public static void awaitNoUnderReplicated(HaltCheck halts, Supplier<ClusterState> states, long timeoutMs) {
        awaitNothing(
                halts,
                () -> states.get().underReplicated().stream()
                        .map(PartitionState::toString)
                        .toList(),
                "Not every replica is in sync",
                timeoutMs);
    }

    /** Returns what one node lacks to be ready, including how the other nodes see it. */
    public static List<String> missingOf(ClusterView view, int nodeId, boolean broker) {
        List<String> missing = new ArrayList<>();
        if (view.states().get(nodeId) != NodeState.RUNNING || !view.snapshots().containsKey(nodeId)) {
            missing.add(
                    "an answer of node " + nodeId + "; it is " + view.states().get(nodeId));
        }
        if (broker) {
            view.snapshots().forEach((other, snapshot) -> {
                if (!snapshot.metadata().isActive(nodeId)) {
                    missing.add("node " + other + " does not see broker " + nodeId + " registered and unfenced");
                }
            });
        }
        return missing;
    }

    public static List<String> missing(ClusterView view, Collection<Integer> brokerIds, Collection<String> topics) {
        return missing(view, brokerIds, topics, (replica, leader) -> true);
    }

    /** @param mustBeInSync whether a replica is expected in the ISR of a leader, both by the ids of their brokers */
    public static List<String> missing(
            ClusterView view,
            Collection<Integer> brokerIds,
            Collection<String> topics,
            BiPredicate<Integer, Integer> mustBeInSync) {
        List<String> missing = new ArrayList<>();
        for (int brokerId : brokerIds) {
            NodeReport snapshot = view.snapshots().get(brokerId);
            if (snapshot == null) {
                missing.add("broker " + brokerId + " " + view.unanswered(brokerId));
                continue;
            }
            MetadataReport metadata = snapshot.metadata();
            for (int other : brokerIds) {
                if (!metadata.isActive(other)) {
                    missing.add("broker " + brokerId + " does not see broker " + other + " registered and unfenced");
                }
            }
            for (String topic : topics) {
                addMissing(missing, view, brokerId, topic, metadata, mustBeInSync);
            }
        }
        return missing;
    }

    private static void addMissing(
            List<String> missing,
            ClusterView view,
            int brokerId,
            String topic,
            MetadataReport metadata,
            BiPredicate<Integer, Integer> mustBeInSync) {
        Topic image = metadata.topic(topic);
        if (image == null) {
            missing.add("broker " + brokerId + " does not know topic " + topic);
            return;
        }
        image.partitions().forEach((number, registration) -> {
            String name = topic + "-" + number;
            if (!registration.hasLeader()) {
                if (registration.replicas().stream().allMatch(id -> mustBeInSync.test(id, id))) {
                    missing.add("broker " + brokerId + " sees no leader of " + name);
                }
            } else if (registration.replicas().stream()
                    .anyMatch(id -> mustBeInSync.test(id, registration.leader())
                            && !registration.isr().contains(id))) {
                missing.add("broker " + brokerId + " sees ISR " + registration.isr() + " of replicas "
                        + registration.replicas() + " for " + name);
            } else if (registration.replicas().contains(brokerId)
                    && mustBeInSync.test(brokerId, brokerId)
                    && !inOffice(view, brokerId, topic, number, registration)) {
                missing.add("broker " + brokerId + " has not taken up its replica of " + name + " under leader epoch "
                        + registration.leaderEpoch());
            }
        });
    }

    private static boolean inOffice(
            ClusterView view, int brokerId, String topic, int partition, Partition registration) {
        PartitionState state = view.partitionOrNull(topic, partition);
        ReplicaState replica = state == null ? null : state.replica(brokerId);
        ReplicaSnapshot log = replica == null ? null : replica.log();
        return log != null
                && log.leaderEpoch() == registration.leaderEpoch()
                && log.isLeader() == (registration.leader() == brokerId);
    }
}
