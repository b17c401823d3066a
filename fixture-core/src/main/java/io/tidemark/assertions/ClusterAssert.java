package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterWork;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.assertions.Verdict.Unknown;
import io.tidemark.backend.Capability;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.observe.quiet.QuietCheck;
import io.tidemark.state.ClientConnections;
import io.tidemark.state.ClusterState;
import io.tidemark.state.NodeState;
import io.tidemark.state.NodeStatus;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on a whole cluster. Each one checks the current state. After {@link #eventually()} each one waits until it
 * holds.
 *
 * <pre>{@code
 * // passes as soon as the restarted broker has caught up in all partitions
 * assertThat(cluster).eventually().hasRunningNodes(1, 2, 3, 1001).hasNoUnderReplicatedPartitions();
 *
 * // fails while all replicas of a partition are down, and names the partition
 * assertThat(cluster).hasNoOfflinePartitions();
 * }</pre>
 */
@ApiStatus.Stable
public final class ClusterAssert extends WaitingAssert<ClusterAssert, Cluster> {
    /** Longer than usual, because each check asks for the state of all groups. */
    private static final Duration QUIET_INTERVAL = Duration.ofMillis(10);

    ClusterAssert(Cluster cluster, @Nullable Patience patience) {
        super(cluster, ClusterAssert.class, patience);
    }

    @Override
    Cluster cluster() {
        return actual;
    }

    @Override
    ClusterAssert waiting(@Nullable Patience patience) {
        return new ClusterAssert(actual, patience);
    }

    /**
     * Verifies that the ISR of every partition contains all its replicas, including internal topics. Fails soon after a
     * broker with a replica was killed.
     */
    public ClusterAssert hasNoUnderReplicatedPartitions() {
        return check(
                "under-replicated partitions",
                List.of(),
                state -> names(known(state).underReplicated()));
    }

    /**
     * Verifies that exactly these partitions are under-replicated, in any order. If broker 3 is down and only has a
     * replica of "orders-0", {@code hasUnderReplicatedPartitions("orders-0")} passes and
     * {@code hasUnderReplicatedPartitions()} fails.
     */
    public ClusterAssert hasUnderReplicatedPartitions(String... partitions) {
        return check(
                "under-replicated partitions",
                Arrays.stream(partitions).sorted().toList(),
                state -> names(known(state).underReplicated()));
    }

    /** Verifies that every partition has a leader. Fails while all replicas of a partition are down. */
    public ClusterAssert hasNoOfflinePartitions() {
        return check(
                "offline partitions", List.of(), state -> names(known(state).offline()));
    }

    /**
     * Verifies that the given node is the active controller. With {@link #eventually()}, fails early if the cluster has
     * no such node.
     */
    public ClusterAssert hasController(int nodeId) {
        return check(
                "active controller",
                List.of(nodeId),
                Integer.toString(nodeId),
                state -> state.controller().isPresent()
                        ? Integer.toString(state.controller().getAsInt())
                        : "none");
    }

    /**
     * Verifies that exactly these nodes run, including controllers, in any order. If broker 2 of two is killed,
     * {@code hasRunningNodes(1, 1001)} passes and {@code hasRunningNodes(1, 2, 1001)} fails. With
     * {@link #eventually()}, fails early if the cluster lacks one of the nodes.
     */
    public ClusterAssert hasRunningNodes(int... nodeIds) {
        List<Integer> wanted = Arrays.stream(nodeIds).sorted().boxed().toList();
        return check(
                "running nodes",
                wanted,
                wanted,
                state -> state.nodes().stream()
                        .filter(node -> node.state() == NodeState.RUNNING)
                        .map(NodeStatus::nodeId)
                        .sorted()
                        .toList());
    }

    /**
     * Verifies that every running node has applied the metadata log up to the given offset or further. Offsets are
     * returned by {@link Cluster#awaitMetadata(java.time.Duration)} and {@code NodeStatus.metadataOffset()}.
     */
    public ClusterAssert hasMetadataUpTo(long offset) {
        return check(
                "nodes that lack metadata up to " + offset,
                List.of(),
                state -> known(state).nodes().stream()
                        .filter(node -> node.metadataOffset().isPresent()
                                && node.metadataOffset().getAsLong() < offset)
                        .map(NodeStatus::nodeId)
                        .toList());
    }

    /**
     * Verifies that the clients with a {@code client.id} have no more open connections than this, to all brokers together. After a
     * producer "shop" is closed, {@code eventually().hasAtMostOpenConnections("shop", 0)} passes. It fails if the producer is left
     * open, and also if no such client has ever connected. A broker does not see the end of a connection that a fault holds or has
     * silenced, so heal such faults first.
     *
     * @param clientId an id, or the beginning of ids followed by {@code *}
     */
    public ClusterAssert hasAtMostOpenConnections(String clientId, long most) {
        return checkConnections(
                clientId,
                "open connections",
                most,
                seen -> seen.open() <= most
                        ? new Met()
                        : new NotYet(
                                seen.open()
                                        + " (as the brokers see it: a connection that a fault holds or has silenced counts until the heal)"));
    }

    /**
     * Verifies that the clients with a {@code client.id} have opened no more connections than this, since the start or the last reset
     * of the cluster. Closed connections count too. After ten sends to one broker, {@code hasAtMostOpenedConnections("shop", 5)} passes
     * if they share a producer, and fails if each has its own. It also fails if no such client has ever connected.
     *
     * @param clientId an id, or the beginning of ids followed by {@code *}
     */
    public ClusterAssert hasAtMostOpenedConnections(String clientId, long most) {
        return checkConnections(
                clientId,
                "opened connections",
                most,
                seen -> seen.opened() <= most
                        ? new Met()
                        : new Never(Long.toString(seen.opened()), "this number only rises"));
    }

    private ClusterAssert checkConnections(
            String clientId, String what, long most, Function<ClientConnections, Verdict> judge) {
        isNotNull();
        if (most < 0) {
            throw new IllegalArgumentException("The limit of " + what + " is [" + most + "]; expected 0 or more");
        }
        require(Capability.REQUEST_FAULTS);
        return check(
                new Subject<ClientConnections>(
                        "client " + clientId,
                        "client",
                        actual,
                        () -> Optional.of(actual.connectionsOf(clientId)),
                        Absence.UNEXPLAINED,
                        seen -> null),
                new Expectation<>(what, "at most " + most, judge));
    }

    /**
     * Verifies that the applications of the cluster have nothing left to do. With {@link #eventually()}, it replaces the
     * pause before a check that nothing has happened, also for a chain of applications:
     *
     * <pre>{@code
     * producer.send(cancelledOrder).get();
     * assertThat(cluster).eventually().isQuiet();
     * assertThat(cluster.topic("bills")).hasNoRecords();
     * }</pre>
     *
     * <p>The cluster is quiet if all of this is true at one moment, and no client writes records for 25 ms after it:
     *
     * <ul>
     *   <li>Each group has committed the offsets of all records in the partitions that it is subscribed to, or for which
     *       it has committed an offset before. A share group has accepted or rejected them. Transaction markers, aborted
     *       records and compacted records do not count. No group is rebalancing.
     *   <li>No transaction is open, also in the offsets of a group. Every partition has a leader, every coordinator answers, and all records are replicated to the ISR.
     *   <li>No request of a client that writes records, or changes topics or groups, is being processed.
     *   <li>Each consumer waits for new records, or has asked for more and received none. For a consumer without a group,
     *       this is all that can be checked.
     * </ul>
     *
     * <p>So a consumer that never commits keeps the cluster from being quiet, and so does a group with unread records and
     * no members. A partition without a committed offset counts from its first record, so a consumer that starts at the
     * latest record has to commit its position first. Automatic commits come late: in tests, set
     * {@code auto.commit.interval.ms} (5 seconds by default) or {@code commit.interval.ms} of Kafka Streams (30 seconds)
     * to a few milliseconds. With {@code group.protocol=consumer}, they may include records that the application still
     * processes, and the cluster is then quiet too early: commit in the application.
     *
     * <p>The cluster cannot see what an application does after its last commit, or before it has joined its group. Await
     * the group first if the application is just starting. For the records of a topic, {@link TopicAssert#whenProcessed}
     * proves more.
     *
     * <p>A group without members is ignored only if it has never committed, and has not read during this test. The cluster is never
     * quiet while a node is paused.
     *
     * @throws UnsupportedByBackendException without {@link Capability#REQUEST_FAULTS}, which sees the requests of clients
     */
    public ClusterAssert isQuiet() {
        isNotNull();
        require(Capability.REQUEST_FAULTS);
        Subject<Work> subject = new Subject<>(
                "the cluster",
                "cluster",
                actual,
                () -> Optional.of(new Work(ClusterWork.openWork(actual))),
                Absence.UNEXPLAINED,
                seen -> null);
        Patience patience = patience();
        return check(
                subject,
                new Expectation<Work>("unfinished work", "none", Work::verdict)
                        .reporting(work -> new Mismatch.Uncommitted(new Mismatch.Absent(""), groupId -> true)),
                patience == null ? null : patience.every(QUIET_INTERVAL));
    }

    private record Work(QuietCheck.Result open) {
        Verdict verdict() {
            String all = String.join("\n  ", open.all());
            if (open.work().isEmpty()) {
                return open.unknown().isEmpty() ? new Met() : new Unknown(all);
            }
            return new NotYet(all);
        }

        @Override
        public String toString() {
            return "Automatic commits come after auto.commit.interval.ms, in Kafka Streams after commit.interval.ms. What"
                    + " an application does after its last commit cannot be seen.";
        }
    }

    private static List<String> names(List<PartitionState> partitions) {
        return partitions.stream().map(PartitionState::name).sorted().toList();
    }

    /** A cluster that cannot be seen has no partitions to complain of, which must not count as health. */
    private static ClusterState known(ClusterState state) {
        if (state.partitions().isEmpty()
                && state.nodes().stream().allMatch(node -> node.metadataOffset().orElse(-1) < 0)) {
            throw new IllegalStateException("no node answers with metadata; restart or resume a quorum of controllers");
        }
        return state;
    }

    private ClusterAssert check(String what, Object expected, Function<ClusterState, Object> actualOf) {
        return check(what, List.of(), expected, actualOf);
    }

    /** Checks an expectation that can never be met if the cluster lacks one of the {@code needed} nodes. */
    private ClusterAssert check(
            String what, List<Integer> needed, Object expected, Function<ClusterState, Object> actualOf) {
        isNotNull();
        return check(
                new Subject<ClusterState>(
                                "the cluster",
                                "cluster",
                                actual,
                                () -> Optional.of(actual.snapshot()),
                                Absence.UNEXPLAINED,
                                seen -> null)
                        .recalling((period, first, last) -> period.of(first)),
                new Expectation<>(what, expected.toString(), state -> {
                    Object seen = actualOf.apply(state);
                    if (seen.equals(expected)) {
                        return new Met();
                    }
                    List<Integer> nodes =
                            state.nodes().stream().map(NodeStatus::nodeId).toList();
                    return nodes.containsAll(needed)
                            ? new NotYet(seen.toString())
                            : new Never(seen.toString(), "the cluster has the nodes " + nodes + " only");
                }));
    }
}
