package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterWork;
import io.tidemark.GroupHandle;
import io.tidemark.assertions.GroupLag.Lag;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.backend.Capability;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.nodes.account.ShareStep;
import io.tidemark.state.GroupState;
import io.tidemark.state.SharePartitionState;
import io.tidemark.state.StreamsGroupState;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on a group of any type. Each one checks the current state. After {@link #eventually()} each one waits until
 * it holds. It only gives up early if the cluster is closed or the generation is already higher, because offsets can be
 * reset and members can return.
 *
 * <pre>{@code
 * // passes as soon as both consumers have joined and have processed all records
 * assertThat(cluster.group("billing")).eventually().hasMembers(2).hasNoLag();
 *
 * // fails after 20 seconds and shows the group, which has not committed this offset
 * assertThat(cluster.group("billing")).eventually().hasCommitted("orders", 0, 1_000_000);
 * }</pre>
 */
@ApiStatus.Stable
public final class GroupAssert extends WaitingAssert<GroupAssert, GroupHandle> {
    /** The states of classic groups and of groups with Kafka's newer protocols. */
    private static final List<String> STATES = List.of(
            "Empty", "PreparingRebalance", "CompletingRebalance", "Stable", "Assigning", "Reconciling", "NotReady");

    private static final List<String> TYPES = List.of("classic", "consumer", "share", "streams");

    GroupAssert(GroupHandle group, @Nullable Patience patience) {
        super(group, GroupAssert.class, patience);
    }

    @Override
    Cluster cluster() {
        return actual.cluster();
    }

    @Override
    GroupAssert waiting(@Nullable Patience patience) {
        return new GroupAssert(actual, patience);
    }

    /**
     * Verifies the type of the group. If a consumer with {@code group.protocol=consumer} is in it,
     * {@code hasType("consumer")} passes and {@code hasType("classic")} fails.
     *
     * @param type the type as Kafka names it: {@code classic}, {@code consumer}, {@code share} or {@code streams}
     * @throws IllegalArgumentException if Kafka has no such type
     */
    public GroupAssert hasType(String type) {
        requireKnown("type of group", type, TYPES);
        return check("type", type, GroupState::type);
    }

    /**
     * Verifies the state of the group. While all consumers are working, {@code hasState("Stable")} passes and
     * {@code hasState("Empty")} fails.
     *
     * @param state the state as Kafka names it
     * @throws IllegalArgumentException if Kafka has no such state
     */
    public GroupAssert hasState(String state) {
        requireKnown("state of a group", state, STATES);
        return check("state", state, GroupState::state);
    }

    /**
     * Verifies the number of members. With two consumers, {@code hasMembers(2)} passes and {@code hasMembers(1)} fails.
     */
    public GroupAssert hasMembers(int count) {
        return check("members", count, group -> group.members().size());
    }

    /**
     * Verifies the partitions assigned to all members together, in any order. If both partitions of a topic are
     * assigned, {@code hasAssigned("orders-0", "orders-1")} passes and {@code hasAssigned("orders-0")} fails.
     */
    public GroupAssert hasAssigned(String... partitions) {
        return check("assigned partitions", Arrays.stream(partitions).sorted().toList(), GroupState::assigned);
    }

    /**
     * Verifies the committed offset of a partition, which is the offset of the next record to read. After the first
     * record was processed, {@code hasCommitted("orders", 0, 1)} passes and {@code hasCommitted("orders", 0, 0)} fails.
     */
    public GroupAssert hasCommitted(String topic, int partition, long offset) {
        isNotNull();
        GroupCommit commit = new GroupCommit(actual, topic, partition, offset);
        return check(commit.subject(), commit.expectation());
    }

    /**
     * Verifies that the group has no committed offset for a partition. Passes from the creation of the group, usually by its first
     * member, until its first commit there. Fails for a share group, and if the group does not exist; {@link #doesNotExist()} checks that. If the partition
     * does not exist, the test may still create it. If it never does, the test fails at its end.
     */
    public GroupAssert hasNotCommitted(String topic, int partition) {
        String name = topic + "-" + partition;
        isNotNull();
        MissingPartition.suspect("hasNotCommitted", actual.cluster().partition(topic, partition));
        if (passesByOnePartition(() -> ClusterWork.surelyLacksCommit(actual, topic, partition))) {
            return this;
        }
        return check(
                "committed offset of " + name,
                "none",
                group -> group.committed().containsKey(name)
                        ? Long.toString(group.committed().get(name))
                        : group.type().equals(GroupState.SHARE)
                                ? "unknown, as a share group has no offsets; use hasStartOffset"
                                : "none");
    }

    /**
     * Verifies the generation, which rises with each rebalance. After the first member has joined,
     * {@code hasGeneration(1)} passes and {@code hasGeneration(0)} fails. With {@link #eventually()}, fails early if
     * the generation is already higher.
     *
     * <p>With the consumer protocol (KIP-848), it verifies the group epoch.
     */
    public GroupAssert hasGeneration(int generation) {
        isNotNull();
        Subject<Generation> subject = Subject.of(
                actual, () -> actual.snapshotIfPresent().map(state -> new Generation(state, actual.generation())));
        return check(
                subject,
                new Expectation<>("generation", Integer.toString(generation), seen -> seen.judgedAgainst(generation)));
    }

    /** Verifies that no running broker knows the group: it has neither members nor committed offsets. */
    public GroupAssert doesNotExist() {
        isNotNull();
        return check(
                Subject.of(actual, () -> Optional.of(presence())),
                new Expectation<>(
                        "presence",
                        "not there",
                        presence -> presence.group().isEmpty() ? new Met() : new NotYet("there")));
    }

    private Presence presence() {
        Optional<GroupState> group = actual.snapshotIfPresent();
        if (group.isEmpty() && Absence.ofGroup(actual).mayExist().getAsBoolean()) {
            throw new IllegalStateException("its coordinator is down or still loading");
        }
        return new Presence(group);
    }

    private record Presence(Optional<GroupState> group) {
        @Override
        public String toString() {
            return group.map(GroupState::toString).orElse("no such group");
        }
    }

    /**
     * Verifies the assignor that the members have agreed on. With Kafka's defaults, {@code hasAssignor("range")} passes
     * and {@code hasAssignor("sticky")} fails.
     */
    public GroupAssert hasAssignor(String name) {
        return check("assignor", name, GroupState::protocol);
    }

    /**
     * Verifies the partitions assigned to the members with a given {@code client.id}, in any order. If "biller" has the
     * only partition of a topic, {@code hasAssignedTo("biller", "orders-0")} passes and {@code hasAssignedTo("biller")}
     * fails.
     */
    public GroupAssert hasAssignedTo(String clientId, String... partitions) {
        return check(
                "partitions assigned to " + clientId,
                Arrays.stream(partitions).sorted().toList(),
                group -> group.members().stream()
                        .filter(member -> member.clientId().equals(clientId))
                        .flatMap(member -> member.assigned().stream())
                        .sorted()
                        .toList());
    }

    /**
     * Verifies the number of records that the group still has to read, summed over its partitions. With three records and a
     * committed offset of 1, {@code hasLag(2)} passes and {@code hasLag(0)} fails. For a share group, verifies the number of records
     * that it has not finished. {@link #hasNoLag()} says which records count.
     *
     * @see GroupHandle#lag()
     */
    public GroupAssert hasLag(long records) {
        return checkLag("lag", records, name -> true, Lag::sum);
    }

    /**
     * Verifies the number of records of one partition that the group still has to read. With three records and a
     * committed offset of 1, {@code hasLag("orders", 0, 2)} passes and {@code hasLag("orders", 0, 0)} fails. Always
     * fails if the group does not read the partition.
     */
    public GroupAssert hasLag(String topic, int partition, long records) {
        String name = topic + "-" + partition;
        if (passesByOnePartition(
                () -> ClusterWork.lagBehindCommit(actual, topic, partition).equals(OptionalLong.of(records)))) {
            return this;
        }
        return checkLag("lag in " + name, records, name::equals, lag -> lag.by().getOrDefault(name, -1L));
    }

    /**
     * Verifies that the group has no more records to read, in the partitions that it is subscribed to, has fetched or has committed
     * in. It fails after a consumer has polled a record, and passes after its commit.
     *
     * <ul>
     *   <li>A partition counts from its committed offset. Without one, all its records count, also with
     *       {@code auto.offset.reset=latest}.
     *   <li>If a truncation has removed records that the commit stands for, it counts from where the consumer goes back to.
     *   <li>The lag is unknown while one of these partitions has no leader, or the group has no coordinator. That never passes.
     * </ul>
     *
     * <p>After such a truncation, and until the group commits again, the lag counts from the point of the truncation if the commit has
     * the leader epoch of a lost record, or if the consumer that has read that record is still there. If the commit has no leader epoch
     * and is beyond the log end, it counts from the log start, unless the group was seen to use {@code auto.offset.reset=latest}. The
     * same holds for {@link ClusterAssert#isQuiet}.
     */
    public GroupAssert hasNoLag() {
        return hasLag(0);
    }

    /**
     * Verifies that the group has never had records to read in a partition for longer than this without moving its committed offset
     * there, up to this call. Time without input does not count. With a commit after each poll,
     * {@code hasNoStallLongerThan(Duration.ofSeconds(2))} passes however seldom records come, and fails if the consumer hangs for three
     * seconds on one of them. With automatic commits, choose more than {@code auto.commit.interval.ms}.
     *
     * <ul>
     *   <li>The partitions are those of {@link #hasNoLag()}. A record counts from when a read_committed consumer can read it, and a
     *       commit in a transaction from when that is committed.
     *   <li>The time begins with the first commit of a record or the first fault of the test, whichever is earlier.
     *   <li>It waits for such a commit, and fails without one, because nothing could be measured. It also fails for a share group, which
     *       has no committed offsets, and after the input has lost committed records.
     * </ul>
     *
     * <p>In all else it is like {@link TopicAssert#hasNoStallLongerThan}.
     */
    public GroupAssert hasNoStallLongerThan(Duration max) {
        isNotNull();
        return new StallClaim<>(this, max)
                .ofGroup(Subject.of(actual, GroupLag.of(actual, name -> true).look()));
    }

    /**
     * Verifies the start offset of a share group in a partition: the first offset that the group has not finished. After
     * the first record was accepted, {@code hasStartOffset("jobs", 0, 1)} passes and
     * {@code hasStartOffset("jobs", 0, 0)} fails.
     */
    public GroupAssert hasStartOffset(String topic, int partition, long offset) {
        return checkDeliveries(
                "start offset", topic, partition, Long.toString(offset), state -> Long.toString(state.startOffset()));
    }

    /**
     * Verifies the records of a partition that members of a share group have acquired and not acknowledged yet. While a
     * worker processes the first record, {@code hasAcquired("jobs", 0, 0)} passes and {@code hasAcquired("jobs", 0)}
     * fails. Requires {@link Capability#SHARE_LOCKS}.
     */
    public GroupAssert hasAcquired(String topic, int partition, long... offsets) {
        requireLocks();
        return checkDeliveries(
                "acquired records",
                topic,
                partition,
                Arrays.toString(offsets),
                state -> state.acquired().toString());
    }

    /**
     * Verifies how often a share group has received a record. After a record was released once and delivered again,
     * {@code hasDeliveryCount("jobs", 0, 0, 2)} passes and {@code hasDeliveryCount("jobs", 0, 0, 1)} fails. For a finished record, it has
     * the limit of {@link #hasAccepted}. Requires {@link Capability#SHARE_LOCKS}.
     */
    public GroupAssert hasDeliveryCount(String topic, int partition, long offset, int count) {
        requireLocks();
        SharedRecord record = new SharedRecord(actual, topic, partition, offset);
        return check(record.subject(), record.delivered(count));
    }

    /**
     * Verifies that a member of a share group has accepted a record, and that the broker has confirmed it. An acknowledgement that comes
     * after the end of its lock does not count. Requires {@link Capability#REQUEST_FAULTS}.
     *
     * <p>Tidemark keeps the last 2,000 deliveries and acknowledgements of each member, each of which may cover many records. The assertion
     * fails for an older record, and says so.
     *
     * <p>In implicit mode, a consumer accepts its records only at its next poll or commit.
     */
    public GroupAssert hasAccepted(String topic, int partition, long offset) {
        return checkAcknowledgement(new SharedRecord(actual, topic, partition, offset), ShareStep.Type.ACCEPTED);
    }

    /**
     * Verifies like {@link #hasAccepted} that a member has released a record at least once, whatever has happened to it later. A lock that
     * has expired is no release.
     */
    public GroupAssert hasReleased(String topic, int partition, long offset) {
        return checkAcknowledgement(new SharedRecord(actual, topic, partition, offset), ShareStep.Type.RELEASED);
    }

    /** Verifies like {@link #hasAccepted} that a member has rejected a record. A record that was delivered too often is not rejected. */
    public GroupAssert hasRejected(String topic, int partition, long offset) {
        return checkAcknowledgement(new SharedRecord(actual, topic, partition, offset), ShareStep.Type.REJECTED);
    }

    private GroupAssert checkAcknowledgement(SharedRecord record, ShareStep.Type type) {
        isNotNull();
        require(Capability.REQUEST_FAULTS);
        return check(record.subject(), record.acknowledgedAs(type));
    }

    /** Refuses the assertion on a backend that does not show acquired records, such as Apache Kafka. */
    private void requireLocks() {
        isNotNull();
        require(Capability.SHARE_LOCKS);
    }

    /**
     * Verifies the epoch of a streams group's topology. With a new application, {@code hasTopologyEpoch(0)} passes and
     * {@code hasTopologyEpoch(1)} fails.
     */
    public GroupAssert hasTopologyEpoch(int epoch) {
        return checkStreams("topology epoch", Integer.toString(epoch), StreamsGroupState::topologyEpoch);
    }

    /**
     * Verifies the active tasks of all members of a streams group together, in any order. With a topic of two partitions,
     * {@code hasActiveTasks("0_0", "0_1")} passes and {@code hasActiveTasks("0_0")} fails.
     */
    public GroupAssert hasActiveTasks(String... tasks) {
        return checkStreams(
                "active tasks", Arrays.stream(tasks).sorted().toList().toString(), StreamsGroupState::activeTasks);
    }

    /**
     * Verifies the standby tasks of all members of a streams group together, in any order. Without standby replicas,
     * {@code hasStandbyTasks()} passes and {@code hasStandbyTasks("0_0")} fails.
     */
    public GroupAssert hasStandbyTasks(String... tasks) {
        return checkStreams(
                "standby tasks", Arrays.stream(tasks).sorted().toList().toString(), StreamsGroupState::standbyTasks);
    }

    private GroupAssert checkStreams(String what, String expected, Function<StreamsGroupState, Object> actualOf) {
        isNotNull();
        Subject<StreamsGroupState> subject =
                Subject.of(actual, () -> actual.snapshotIfPresent().map(state -> actual.streams()));
        return check(subject, new Expectation<>(what, expected, state -> {
            String seen = actualOf.apply(state).toString();
            return seen.equals(expected) ? new Met() : new NotYet(seen);
        }));
    }

    private GroupAssert checkDeliveries(
            String what, String topic, int partition, String expected, Function<SharePartitionState, String> actualOf) {
        isNotNull();
        String name = topic + "-" + partition;
        Subject<Deliveries> subject = Subject.of(
                actual, () -> actual.snapshotIfPresent().map(state -> new Deliveries(state, actual.sharePartitions())));
        return check(subject, new Expectation<>(what + " in " + name, expected, deliveries -> {
            SharePartitionState state = deliveries.by().get(name);
            if (state == null) {
                return new NotYet("none, as the group does not read this partition");
            }
            String seen = actualOf.apply(state);
            return seen.equals(expected) ? new Met() : new NotYet(seen);
        }));
    }

    private record Deliveries(GroupState state, SortedMap<String, SharePartitionState> by) {
        @Override
        public String toString() {
            StringBuilder text = new StringBuilder(state.toString());
            by.values().forEach(partition -> text.append("\n  ").append(partition));
            return text.toString();
        }
    }

    /** Tries an assertion without reading the whole group, which is slow with many partitions. False means unknown. */
    private boolean passesByOnePartition(BooleanSupplier holds) {
        isNotNull();
        if (patience() != null && !(patience() instanceof Eventually)) {
            return false;
        }
        Verdict verdict = Subject.of(actual, () -> Optional.of(holds.getAsBoolean()))
                .judgedBy(new Expectation<>("", "", isHeld -> isHeld ? new Met() : new NotYet("")), null)
                .verdict();
        if (verdict instanceof Met) {
            onUse.run();
        }
        return verdict instanceof Met;
    }

    private GroupAssert checkLag(String what, long records, Predicate<String> partitions, ToLongFunction<Lag> lagOf) {
        isNotNull();
        Patience patience = patience();
        // Each look counts the records that are left, which must not slow down the application that works on them.
        return check(
                GroupLag.of(actual, partitions),
                GroupLag.is(what, records, lagOf),
                patience == null ? null : patience.resting());
    }

    private record Generation(GroupState state, OptionalInt number) {
        Verdict judgedAgainst(int wanted) {
            if (number.isEmpty()) {
                return new NotYet("none, as the group has not rebalanced yet");
            }
            return Verdict.ofRising(number.getAsInt(), wanted, "a generation never goes back while the group exists");
        }

        @Override
        public String toString() {
            return state.toString();
        }
    }

    private GroupAssert check(String what, Object expected, Function<GroupState, Object> actualOf) {
        isNotNull();
        return check(
                Subject.of(actual, actual::snapshotIfPresent).recalling((period, first, last) -> period.of(first)),
                new Expectation<GroupState>(what, expected.toString(), group -> {
                    Object seen = actualOf.apply(group);
                    return seen.equals(expected) ? new Met() : new NotYet(seen.toString());
                }));
    }
}
