package io.tidemark;

import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.network.LinkScope;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.content.files.StoredSegment;
import io.tidemark.internal.lifecycle.AddressFaults;
import io.tidemark.internal.lifecycle.RunningCluster;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.requests.RequestRule;
import io.tidemark.settings.Habit;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives Tidemark's other packages the parts of a {@link Cluster} that users do not see. Thread-safe.
 *
 * <pre>{@code
 * List<JournalEntry> log = ClusterInternals.running(cluster).control().journal().lines();
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ClusterInternals {
    private ClusterInternals() {}

    public static RunningCluster running(Cluster cluster) {
        return cluster.running();
    }

    public static ClusterNode handleOf(Cluster cluster, Node node) {
        return cluster.handleOf(node);
    }

    /** Returns the faults of links that are in force, the oldest first, each with the traffic that it holds back. */
    public static Map<LinkFault, List<LinkScope>> linkFaults(Cluster cluster) {
        Map<LinkFault, List<LinkScope>> faults = new LinkedHashMap<>();
        for (Object standing : cluster.faultLog().standingFaults()) {
            if (standing instanceof LinkFault fault) {
                faults.put(fault, fault.scopes());
            }
        }
        return faults;
    }

    /** Runs a heal or an action of a {@link FaultPlayer} while the cluster has no other heal, reset or such action. */
    public static void inTurn(Cluster cluster, Runnable task) {
        cluster.services().inTurn(task);
    }

    /** Runs a task when the cluster is about to close, unless the result has been run. */
    public static Runnable beforeClose(Cluster cluster, Runnable task) {
        cluster.beforeClose.add(task);
        return () -> cluster.beforeClose.remove(task);
    }

    /** Returns the one object of a type that a cluster has. It outlasts resets. */
    public static <T> T attached(Cluster cluster, Class<T> type, Supplier<T> first) {
        return type.cast(cluster.attachments.computeIfAbsent(type, _ -> first.get()));
    }

    /** Starts a rule for requests that the fixture itself declares. Unlike those of {@link Cluster#requests()}, it never fails a test. */
    public static RequestRule requests(Cluster cluster) {
        return cluster.ruleFor(() -> mistake -> {});
    }

    /**
     * Gives a cluster some habits, as {@link ClusterHabits#on(Cluster, Set)} does.
     *
     * @param isSpared tells the ids of the clients that get no record again
     */
    public static ClusterHabits habits(Cluster cluster, Set<Habit> habits, Predicate<String> isSpared) {
        return ClusterHabits.on(cluster, habits, isSpared);
    }

    /** Returns true if a port is that of a broker, or of the one bootstrap address. */
    public static boolean leadsToBroker(Cluster cluster, int port) {
        return cluster.brokers().stream().anyMatch(broker -> broker.address().endsWith(":" + port))
                || (cluster.running().control().capabilities().contains(Capability.MANAGE)
                        && addressFaults(cluster).isBootstrapPort(port));
    }

    public static AddressFaults addressFaults(Cluster cluster) {
        return cluster.running().addressFaults();
    }

    /** Returns the one bootstrap address, and gives it to the clients that are injected from now on. */
    public static String useOneAddress(Cluster cluster) {
        String address = addressFaults(cluster).bootstrapAddress();
        cluster.attachments.put(AddressFaults.class, address);
        return address;
    }

    /** Returns the address for injected clients; empty if they get those of the brokers. */
    public static Optional<String> addressOfInjectedClients(Cluster cluster) {
        return Optional.ofNullable((String) cluster.attachments.get(AddressFaults.class));
    }

    /** Selects the records of {@link PartitionHandle#recordsOn}. */
    public static RecordScan recordsOn(PartitionHandle partition, int brokerId, PartitionState state) {
        return partition.decoded(partition.inspection().on(brokerId, state));
    }

    /** Selects the records of {@link PartitionHandle#readCommittedRecords}. */
    public static RecordScan readCommitted(PartitionHandle partition, PartitionState state) {
        ClusterWork.localClients(partition.cluster()).noteUse(partition.topic());
        return partition.readable(state, true);
    }

    /** Returns the segments of {@link ReplicaSegments#snapshot}, whose records are not read yet. */
    public static List<StoredSegment> segments(ReplicaSegments segments, PartitionState state) {
        return segments.stored(state);
    }

    public static PartitionInspection inspection(PartitionHandle partition) {
        return partition.inspection();
    }

    /** Returns false if no node answers, which says nothing about the name. */
    public static boolean isMissing(PartitionHandle partition) {
        try {
            return partition.snapshotIfPresent().isEmpty();
        } catch (IllegalStateException e) {
            return false;
        }
    }

    public static boolean hasNeverExisted(PartitionHandle partition) {
        return isMissing(partition) && !hasExisted(partition);
    }

    /** A test may check that the offsets of a deleted topic are gone. */
    private static boolean hasExisted(PartitionHandle partition) {
        return partition.cluster().timeline().stream()
                .anyMatch(
                        event -> event.kind() == Kind.LEADER && event.subject().equals(partition.toString()));
    }
}
