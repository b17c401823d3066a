package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.nodes.faults.FaultTarget;
import io.tidemark.internal.nodes.faults.FaultTarget.Need;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestScopes;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Knows what each kind of fault that sets a state needs in order to happen, and watches the {@link FaultTarget} of those that lack
 * it. Thread-safe.
 *
 * <p>A test may put a fault on all candidates instead of looking up the right one, for example stall every replica. The faults of
 * one kind that are in force together are therefore judged together.
 *
 * <pre>{@code
 * FaultTarget target = FaultTargets.of(cluster).ofMarkers(held, 2);
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class FaultTargets {
    private final Cluster cluster;
    private final Queue<InForce> inForce = new ConcurrentLinkedQueue<>();
    private final Queue<FaultTarget> watched = new ConcurrentLinkedQueue<>();

    /** The stalls that fail their test by themselves, because no {@code Chaos} has taken them over. */
    private final Map<Object, Stall> stalls = new ConcurrentHashMap<>();

    /** @param kind is equal for the faults that are judged together */
    private record InForce(Object kind, Set<Integer> nodes, BooleanSupplier isHealed) {}

    private record Stall(FaultTarget target, Runnable withdraw) {}

    /** @param topic empty for all topics of the user; {@code partition} is negative for all of them */
    private record Selection(String fault, String topic, int partition) {
        boolean has(PartitionState state) {
            return topic.isEmpty()
                    ? !InternalTopics.contains(state.topic())
                    : state.topic().equals(topic) && (partition < 0 || partition == state.partition());
        }
    }

    private FaultTargets(Cluster cluster) {
        this.cluster = cluster;
    }

    public static FaultTargets of(Cluster cluster) {
        return ClusterInternals.attached(cluster, FaultTargets.class, () -> new FaultTargets(cluster));
    }

    /** Watches a stall of all replication to a broker. */
    void onStall(LinkFault fault, int brokerId) {
        Selection selection = new Selection("stall", "", -1);
        Set<Integer> stalled = Set.of(brokerId);
        begin(selection, stalled, fault::isHealed);
        List<PartitionState> before = FaultTarget.orIfUnknown(this::partitions, List.of());
        // The fetches for an idle internal topic trigger the fault too, and show nothing.
        boolean followsInternal = before.stream().anyMatch(state -> !selection.has(state) && follows(stalled, state));
        List<Need> needs = followerOf(selection, stalled).stream()
                .map(need -> new Need(
                        need.lack(),
                        () -> need.isMet().getAsBoolean()
                                || (fault.triggerCount() > 0 && hasChangedFor(brokerId, before))))
                .toList();
        failUnlessMet(fault, fault::isMaybe, watch(() -> !followsInternal && fault.triggerCount() > 0, needs));
    }

    /** Watches a request fault if it is a stall of replication. */
    void onDeclared(RequestFault fault) {
        RequestScopes.stallOf(fault).ifPresent(stall -> {
            Selection selection = new Selection("stall", stall.topic(), stall.partition());
            begin(selection, stall.followers(), fault::isHealed);
            List<Need> needs = new ArrayList<>(followerOf(selection, stall.followers()));
            if (stall.fromOffset() > 0) {
                needs.addAll(need(
                        "the log has not reached offset " + stall.fromOffset(),
                        () -> selected(selection).stream()
                                .anyMatch(state -> state.replicaIds().stream()
                                        .anyMatch(id ->
                                                state.logEndOffset(id).orElse(Long.MAX_VALUE) >= stall.fromOffset()))));
            }
            failUnlessMet(fault, fault::isMaybe, watch(() -> fault.triggerCount() > 0, needs));
        });
    }

    /** Returns the target of a stall that may be in vain. The caller then fails the test if it is. */
    public Optional<FaultTarget> takeOver(Object fault) {
        Optional<Stall> stall = Optional.ofNullable(stalls.remove(fault));
        stall.ifPresent(taken -> taken.withdraw().run());
        return stall.map(Stall::target);
    }

    /** Returns the target of a fault on the files of one partition: a replica on that node. */
    public FaultTarget ofReplica(
            int nodeId, String topic, int partition, LongSupplier triggerCount, BooleanSupplier isHealed) {
        Selection selection = new Selection("disk", topic, partition);
        begin(selection, Set.of(nodeId), isHealed);
        return watch(
                () -> triggerCount.getAsLong() > 0,
                need(
                        "node " + nodeId + " has no replica of " + topic + "-" + partition
                                + ". Choose one of its replicas",
                        () -> selected(selection).stream()
                                .anyMatch(state -> state.replica(nodeId) != null
                                        || nodesWith(selection).containsAll(state.replicaIds()))));
    }

    /** Returns the target of a fault on the links between some nodes: a controller, or a partition that two of them have. */
    public FaultTarget ofLinks(Set<Integer> nodes, LongSupplier triggerCount, BooleanSupplier isHealed) {
        String kind = "links";
        begin(kind, nodes, isHealed);
        return watch(
                () -> triggerCount.getAsLong() > 0,
                need(
                        "the brokers " + new TreeSet<>(nodes) + " have no partition in common, so they send each other"
                                + " nothing. Choose a leader and its follower, or a controller",
                        () -> haveTraffic(nodesWith(kind)) || haveTraffic(nodes)));
    }

    /** Returns the target of held transaction markers: a transactional id that the broker coordinates. */
    public FaultTarget ofMarkers(LinkFault fault, int coordinatorId) {
        String kind = "markers";
        begin(kind, Set.of(coordinatorId), fault::isHealed);
        return watch(
                () -> fault.triggerCount() > 0,
                need(
                        "broker " + coordinatorId + " coordinates no transactional id. Choose"
                                + " cluster.transaction(id).coordinator()",
                        () -> coordinateTransactions(nodesWith(kind))
                                || coordinateTransactions(Set.of(coordinatorId))));
    }

    /** Returns the target of a fault with a need of its own. */
    public FaultTarget of(String lack, BooleanSupplier isMet) {
        return watch(() -> false, need(lack, isMet));
    }

    private List<Need> followerOf(Selection selection, Set<Integer> stalled) {
        Predicate<Set<Integer>> holdBack = brokers -> selected(selection).stream()
                .anyMatch(state -> follows(brokers, state)
                        || (state.replicas().size() > 1 && nodesWith(selection).containsAll(state.replicaIds())));
        return FaultTarget.orIfUnknown(
                () -> holdBack.test(stalled)
                        ? List.of()
                        // A leader that was killed has become a follower, but fetches nothing.
                        : List.of(new Need(
                                lackOfFollower(stalled, selected(selection)), () -> holdBack.test(running(stalled)))),
                List.of());
    }

    private static String lackOfFollower(Set<Integer> stalled, List<PartitionState> selected) {
        String lack = "broker " + new TreeSet<>(stalled) + " follows none of the selected partitions. ";
        if (selected.isEmpty()) {
            return lack + "No such partition exists";
        }
        PartitionState example = selected.getFirst();
        return lack
                + (example.followers().isEmpty()
                        ? example.name() + " has no follower: give its topic more replicas"
                        : "The followers of " + example.name() + " are " + example.followers() + ": stall one of them");
    }

    private static boolean follows(Set<Integer> brokers, PartitionState state) {
        return state.replicas().size() > 1
                && state.replicaIds().stream()
                        .anyMatch(id ->
                                brokers.contains(id) && id != state.leader().orElse(-1));
    }

    /** Returns true if a broker may have missed records: the user's partitions have changed, or an internal log has grown. */
    private boolean hasChangedFor(int brokerId, List<PartitionState> before) {
        return !summaryFor(brokerId, before).equals(summaryFor(brokerId, partitions()));
    }

    private static Set<List<?>> summaryFor(int brokerId, List<PartitionState> partitions) {
        return partitions.stream()
                .filter(state -> state.replica(brokerId) != null)
                .map(state -> InternalTopics.contains(state.topic())
                        ? List.of(state.name(), follows(Set.of(brokerId), state) ? endOfLeader(state) : 0L)
                        : List.of(state.name(), state.topicId(), state.leaderEpoch()))
                .collect(Collectors.toSet());
    }

    /** Returns -1 if the leader's log is unknown. */
    private static long endOfLeader(PartitionState state) {
        return state.logEndOffset(state.leader().orElse(-1)).orElse(-1);
    }

    private boolean haveTraffic(Set<Integer> nodes) {
        return cluster.controllers().stream().map(ClusterNode::id).anyMatch(nodes::contains)
                || partitions().stream()
                        .anyMatch(state -> state.replicaIds().stream()
                                        .filter(nodes::contains)
                                        .count()
                                > 1);
    }

    private boolean coordinateTransactions(Set<Integer> brokers) {
        return selected(new Selection("markers", InternalTopics.TRANSACTION_STATE, -1)).stream()
                .anyMatch(state -> endOfLeader(state) != 0
                        && (state.leader().isEmpty()
                                || brokers.contains(state.leader().getAsInt())));
    }

    private Set<Integer> running(Set<Integer> nodes) {
        return cluster.nodes().stream()
                .filter(node -> nodes.contains(node.id()) && node.state() == NodeState.RUNNING)
                .map(ClusterNode::id)
                .collect(Collectors.toSet());
    }

    private List<PartitionState> selected(Selection selection) {
        return partitions().stream().filter(selection::has).toList();
    }

    private List<PartitionState> partitions() {
        ClusterView view = cluster.view();
        if (view.metadata() == null) {
            throw new IllegalStateException("No node tells the partitions");
        }
        return view.partitions();
    }

    /** Returns the need in a list, or an empty list if it is met already. */
    private static List<Need> need(String lack, BooleanSupplier isMet) {
        return FaultTarget.orIfUnknown(isMet::getAsBoolean, true) ? List.of() : List.of(new Need(lack, isMet));
    }

    /** Notes a fault, which may complete the earlier ones of its kind. */
    private void begin(Object kind, Set<Integer> nodes, BooleanSupplier isHealed) {
        // First, because the healed faults are about to be forgotten.
        checkWatched();
        inForce.removeIf(fault -> fault.isHealed().getAsBoolean());
        inForce.add(new InForce(kind, nodes, isHealed));
        checkWatched();
    }

    private void checkWatched() {
        watched.removeIf(target -> !target.isOpen() || target.lack().isEmpty());
    }

    /** Returns the nodes that had a fault of this kind when the last fault was declared. */
    private Set<Integer> nodesWith(Object kind) {
        return inForce.stream()
                .filter(fault -> fault.kind().equals(kind))
                .map(InForce::nodes)
                .flatMap(Collection::stream)
                .collect(Collectors.toSet());
    }

    private FaultTarget watch(BooleanSupplier hasActed, List<Need> unmet) {
        FaultTarget target = new FaultTarget(cluster::isClosed, hasActed, unmet);
        if (target.isOpen()) {
            watched.add(target);
            // An injected Chaos asks only after its cluster is closed, so this takes the last look for it.
            TestMistakes.of(cluster).suspect(() -> target.lack().flatMap(lack -> Optional.empty()));
        }
        return target;
    }

    private void failUnlessMet(Object fault, BooleanSupplier isMaybe, FaultTarget target) {
        target.lack().ifPresent(now -> {
            cluster.warn("fault [" + fault + "]", "holds nothing back now, because " + now);
            Runnable withdraw = TestMistakes.of(cluster).suspect(() -> {
                stalls.remove(fault);
                return target.lack()
                        .filter(lack -> !isMaybe.getAsBoolean())
                        .map(lack -> new Mistake(
                                "fault [" + fault + "]",
                                "could not happen, because " + lack + ". If it is optional, call maybe()"));
            });
            stalls.put(fault, new Stall(target, withdraw));
        });
    }
}
