package io.tidemark.node;

import io.tidemark.backend.HaltCheck;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Partition;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.errors.ClusterException;
import io.tidemark.state.ClusterState;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Determines whether a cluster is ready for a test, and what is missing otherwise. It is ready if every broker sees all
 * others unfenced, every broker knows every topic with its leaders and its full ISR, and every replica acts under its
 * current leader epoch.
 */
public final class Readiness {
    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    private Readiness() {}

    /** Waits until the cluster is ready. The exception after a timeout says what is missing. */
    public static void await(
            ClusterNodes nodes, Collection<Integer> brokerIds, Collection<String> topics, long timeoutMs) {
        awaitNothing(nodes, () -> missing(nodes.view(), brokerIds, topics), "The cluster is not ready", timeoutMs);
    }

    /** Like {@link #await}, but a replica on any other broker may be missing from its ISR. */
    public static void awaitAmong(
            ClusterNodes nodes, Collection<Integer> brokerIds, Collection<String> topics, long timeoutMs) {
        awaitNothing(
                nodes,
                () -> missing(nodes.view(), brokerIds, topics, brokerIds::contains),
                "The cluster is not ready",
                timeoutMs);
    }

    /** Waits until a list is empty or a node has halted. The exception after a timeout shows the list. */
    public static void awaitNothing(
            HaltCheck halts, Supplier<? extends List<?>> missing, String failure, long timeoutMs) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (true) {
            List<?> still;
            try {
                still = missing.get();
            } catch (IllegalStateException | ClusterException e) {
                halts.requireNoHalt();
                throw e;
            }
            if (still.isEmpty()) {
                return;
            }
            halts.requireNoHalt();
            if (System.nanoTime() > deadline) {
                throw new ClusterException(failure + " after " + timeoutMs + " ms. Missing:\n  "
                        + still.stream().map(String::valueOf).collect(Collectors.joining("\n  ")));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Waits for an active controller and returns its id. */
    public static int awaitController(ClusterNodes nodes, Collection<Integer> controllerIds, long timeoutMs) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (true) {
            ClusterView view = nodes.view();
            OptionalInt active = view.activeController();
            if (active.isPresent()) {
                return active.getAsInt();
            }
            nodes.requireNoHalt();
            if (System.nanoTime() > deadline) {
                throw new ClusterException("None of the controllers " + controllerIds + " is the active one after "
                        + timeoutMs + " ms; a majority of them has to run. The nodes are " + view.states());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Waits until every running node has the metadata that any node has now. */
    public static void awaitNewestMetadata(ClusterNodes nodes) {
        MetadataReport newest = nodes.view().metadata();
        awaitMetadata(nodes, newest == null ? -1 : newest.lastOffset(), nodes.timeoutMs());
    }

    /** Waits until every node that answers has applied the metadata log up to an offset. */
    public static void awaitMetadata(ClusterNodes nodes, long offset, long timeoutMs) {
        awaitNothing(
                nodes,
                () -> nodes.view().snapshots().values().stream()
                        .filter(node -> node.metadata().lastOffset() < offset)
                        .map(node -> "node " + node.nodeId() + " is at metadata offset "
                                + node.metadata().lastOffset())
                        .toList(),
                "Not every node has the metadata up to offset " + offset,
                timeoutMs);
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
        return missing(view, brokerIds, topics, id -> true);
    }

    private static List<String> missing(
            ClusterView view, Collection<Integer> brokerIds, Collection<String> topics, IntPredicate mustBeInSync) {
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
            IntPredicate mustBeInSync) {
        Topic image = metadata.topic(topic);
        if (image == null) {
            missing.add("broker " + brokerId + " does not know topic " + topic);
            return;
        }
        image.partitions().forEach((number, registration) -> {
            String name = topic + "-" + number;
            if (!registration.hasLeader()) {
                missing.add("broker " + brokerId + " sees no leader of " + name);
            } else if (registration.replicas().stream()
                    .anyMatch(id -> mustBeInSync.test(id) && !registration.isr().contains(id))) {
                missing.add("broker " + brokerId + " sees ISR " + registration.isr() + " of replicas "
                        + registration.replicas() + " for " + name);
            } else if (registration.replicas().contains(brokerId)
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
