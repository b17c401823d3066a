package io.tidemark;

import io.tidemark.backend.Capability;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.observe.inspection.GroupInspection;
import io.tidemark.internal.observe.inspection.GroupInspection.Committed;
import io.tidemark.internal.observe.inspection.LostCommits;
import io.tidemark.internal.observe.inspection.PartitionInspection;
import io.tidemark.internal.observe.inspection.ReadPositions;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.observe.inspection.ShareGroupInspection;
import io.tidemark.internal.observe.inspection.StreamsGroupInspection;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.internal.observe.timeline.GroupTimeline;
import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.internal.support.names.MissingName;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.state.GroupState;
import io.tidemark.state.OffsetCommit;
import io.tidemark.state.PartitionState;
import io.tidemark.state.SharePartitionState;
import io.tidemark.state.StreamsGroupState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Gives access to the state of a group of any type. Each call requests the current state from the coordinator. The group
 * need not exist. Thread-safe.
 *
 * <pre>{@code
 * GroupHandle billing = cluster.group("billing");
 * billing.awaitStable(2, Duration.ofSeconds(20));
 * assertThat(billing).eventually().hasCommitted("orders", 0, 30).hasNoLag();
 * }</pre>
 */
@ApiStatus.Stable
public final class GroupHandle {
    /** How long {@link #awaitAssigned} waits for fetches. Members that are paused or do not poll send none. */
    private static final Duration FETCH_PATIENCE = Duration.ofSeconds(3);

    private final Cluster cluster;
    private final String groupId;

    GroupHandle(Cluster cluster, String groupId) {
        this.cluster = cluster;
        this.groupId = groupId;
    }

    /** Returns the cluster of the group. */
    public Cluster cluster() {
        return cluster;
    }

    public String groupId() {
        return groupId;
    }

    /**
     * Returns the current state of the group.
     *
     * @throws IllegalArgumentException if no running broker knows the group
     */
    public GroupState snapshot() {
        return snapshotIfPresent()
                .orElseThrow(() -> new IllegalArgumentException("No running broker knows of the group [" + groupId
                        + "]: it has neither members nor offsets, or its coordinator is down or still loading;"
                        + " wait with assertThat(group).eventually(). "
                        + groups().insteadOf(groupId)));
    }

    /** Returns the current state of the group, or an empty result if no running broker knows it. */
    public Optional<GroupState> snapshotIfPresent() {
        return GroupInspection.of(cluster.members(), settle(), groupId);
    }

    Optional<SubscribedGroup> subscribedIfPresent() {
        return GroupInspection.subscribed(cluster.members(), settle(), groupId);
    }

    OptionalLong committed(String topic, int partition) {
        return commitOf(settle(), topic, partition).stream()
                .mapToLong(Committed::offset)
                .filter(offset -> offset >= 0)
                .findFirst();
    }

    private Optional<Committed> commitOf(ClusterView settled, String topic, int partition) {
        return GroupInspection.committed(cluster.members(), settled, groupId, topic, partition);
    }

    boolean surelyLacksCommit(String topic, int partition) {
        ClusterView view = settle();
        return commitOf(view, topic, partition)
                        .filter(commit -> commit.offset() < 0)
                        .isPresent()
                && GroupInspection.isListed(cluster.members(), view, groupId);
    }

    OptionalLong lagBehindCommit(String topic, int partition) {
        Committed commit = commitOf(settle(), topic, partition).orElse(null);
        if (commit == null || commit.offset() < 0) {
            return OptionalLong.empty();
        }
        String name = topic + "-" + partition;
        ClusterView view = cluster.settling().await(Selection.partition(topic, partition));
        PartitionState state = view.partitionNamed(name);
        return state != null
                        && ClusterView.hasLeaderInOffice(state)
                        && LostCommits.isSurelyKept(cluster.members(), state, commit)
                ? OptionalLong.of(lagFrom(view, name, commit.offset()))
                : OptionalLong.empty();
    }

    /** Returns a view in which the load and the markers of the partition that stores the group are no longer under way. */
    private ClusterView settle() {
        return cluster.settling().await(stored());
    }

    private Selection stored() {
        return Selection.storing(InternalTopics.CONSUMER_OFFSETS, groupId);
    }

    private PartitionInspection inspection(PartitionState partition) {
        return new PartitionInspection(cluster.members(), new TopicPartition(partition.topic(), partition.partition()));
    }

    /**
     * Returns the generation of a classic group, or the group epoch of a group with the consumer protocol, as last
     * written to {@code __consumer_offsets}. Both increase with each rebalance. Empty if none is written, for example
     * for a group that only has committed offsets.
     */
    public OptionalInt generation() {
        return stored().in(settle()).stream()
                .map(partition -> GroupTimeline.generation(inspection(partition).readable(partition, false), groupId))
                .findFirst()
                .orElse(OptionalInt.empty());
    }

    /**
     * Returns the group's lag for each partition with a committed offset: the number of records that the group still
     * has to read, by partition name as in {@code orders-0}. For a share group, it is the number of records that the
     * group has not finished in each partition that it has read.
     *
     * <p>Unlike Kafka's lag this counts records, not offsets. Transaction markers, aborted records and records removed
     * by compaction or retention do not count. Records of a transaction that is still open do.
     *
     * <p>Like Kafka's tools, it counts from the committed offset even if a truncation has removed the records before it. The
     * assertions on lag also count the records that the next consumer reads after it has gone back.
     *
     * <pre>{@code
     * assertThat(cluster.group("billing").lag()).containsEntry("orders-0", 2L);
     * }</pre>
     *
     * @see PartitionState#lag
     * @throws IllegalArgumentException if no running broker knows the group
     */
    public SortedMap<String, Long> lag() {
        SortedMap<String, Long> lag = new TreeMap<>();
        GroupState group = snapshot();
        if (group.type().equals(GroupState.SHARE)) {
            deliveries(group).forEach((name, partition) -> {
                if (partition.lag() >= 0) {
                    lag.put(name, partition.lag());
                }
            });
            return lag;
        }
        ClusterView view =
                cluster.settling().await(Selection.named(group.committed().keySet()));
        group.committed().forEach((name, offset) -> lag.put(name, lagFrom(view, name, offset)));
        return lag;
    }

    /** @param view one in which the partition has settled */
    long lagFrom(ClusterView view, String partitionName, long offset) {
        PartitionState partition = view.partitionNamed(partitionName);
        if (partition == null) {
            // This throws the reason.
            int dash = partitionName.lastIndexOf('-');
            partition = view.partition(
                    partitionName.substring(0, dash), Integer.parseInt(partitionName.substring(dash + 1)));
        }
        PartitionState readable = cluster.settling().readable(partition);
        OptionalLong end = readable.highWatermark();
        return end.isPresent() && end.getAsLong() <= offset
                ? 0
                : inspection(partition).lagFrom(readable, offset);
    }

    /**
     * Returns the deliveries of every partition that a share group reads, by partition name as in {@code jobs-0}: the
     * start offset, the records in flight with their delivery counts, and the lag. Without
     * {@link Capability#SHARE_LOCKS}, it is what the share coordinator has stored: records that a member has acquired are
     * in it when the member has finished or released them.
     *
     * <pre>{@code
     * assertThat(cluster.group("workers").sharePartitions().get("jobs-0").acquired()).containsExactly(7L);
     * }</pre>
     *
     * @throws IllegalArgumentException if no running broker knows the group, or if it is not a share group
     */
    public SortedMap<String, SharePartitionState> sharePartitions() {
        GroupState group = snapshot();
        if (!group.type().equals(GroupState.SHARE)) {
            throw new IllegalArgumentException("Group [" + groupId + "] is a " + group.type()
                    + " group, which has committed offsets instead of deliveries; see snapshot().committed()");
        }
        return deliveries(group);
    }

    private SortedMap<String, SharePartitionState> deliveries(GroupState group) {
        cluster.settling().await(Selection.all());
        return ShareGroupInspection.partitions(cluster.members(), group);
    }

    /**
     * Returns the topology of a streams group and the tasks of its members, with their standby and warm-up tasks.
     *
     * <pre>{@code
     * assertThat(cluster.group("word-count").streams().standbyTasks()).containsExactly("0_0", "0_1");
     * }</pre>
     *
     * @throws IllegalArgumentException if no running broker knows the group, or if it is not a streams group
     */
    public StreamsGroupState streams() {
        GroupState group = snapshot();
        return StreamsGroupInspection.state(cluster.members().broker(group.coordinator()), groupId)
                .orElseThrow(() -> new IllegalArgumentException("Group [" + groupId + "] is a " + group.type()
                        + " group, which has no topology; see snapshot().members()"));
    }

    /**
     * Returns every offset commit of the group that is still in the log, in log order, including those in transactions.
     * They are read from the files of {@code __consumer_offsets}; empty while the partition has no leader.
     */
    public List<OffsetCommit> commits() {
        List<OffsetCommit> commits = new ArrayList<>();
        for (PartitionState partition : stored().in(settle())) {
            String where = partition.name();
            partition
                    .leader()
                    .ifPresent(leader -> inspection(partition)
                            .on(leader, partition)
                            .forEach(record -> commits.addAll(GroupTimeline.commits(groupId, where, List.of(record)))));
        }
        return Collections.unmodifiableList(commits);
    }

    /**
     * Waits until the group is stable with exactly the given number of members.
     *
     * @throws ClusterException if it is not stable in time; the message shows the group
     */
    public void awaitStable(int members, Duration timeout) {
        Readiness.awaitNothing(
                cluster.members(),
                () -> missing(group -> group.state().equals(GroupState.STABLE)
                        && group.members().size() == members),
                "Group " + groupId + " is not stable with " + members + " members",
                Deadline.capped(timeout).toMillis());
    }

    /**
     * Waits until every partition of a topic is assigned to a member of the group, and every member has its assignment.
     * The coordinator is asked, so this works for the consumers of any application, whatever client they use.
     * Then it waits like {@link #awaitReading}, but for at most 3 seconds and without failing.
     *
     * <pre>{@code
     * application.start();
     * cluster.group("billing").awaitAssigned("orders", Duration.ofSeconds(20));
     * }</pre>
     *
     * @throws IllegalArgumentException if there is no such topic
     * @throws ClusterException if the partitions are not assigned in time; the message shows the group
     */
    public void awaitAssigned(String topic, Duration timeout) {
        long startNanos = System.nanoTime();
        List<PartitionHandle> partitions = cluster.topic(topic).partitions();
        Readiness.awaitNothing(
                cluster.members(),
                () -> missing(group -> isAssigned(group, partitions)),
                "Not every partition of " + topic + " is assigned to a member of group " + groupId,
                Deadline.capped(timeout).toMillis());
        if (cluster.running().control().capabilities().contains(Capability.REQUEST_FAULTS)) {
            try {
                awaitReading(
                        topic,
                        Collections.min(List.of(FETCH_PATIENCE, timeout.minusNanos(System.nanoTime() - startNanos))));
            } catch (ClusterException e) {
                cluster.requireNoHalt();
                cluster.warn(
                        toString(),
                        "had not fetched every partition of " + topic + " when awaitAssigned returned;"
                                + " with auto.offset.reset=latest it may miss records, so use awaitReading");
            }
        }
    }

    /**
     * Waits until every partition of a topic is assigned, and the members fetch them all. They have their positions then,
     * and get the next record even with {@code auto.offset.reset=latest}. They must poll meanwhile, in other threads. Their
     * fetches are recognized by the {@code client.id}.
     *
     * <pre>{@code
     * application.start();
     * cluster.group("billing").awaitReading("orders", Duration.ofSeconds(20));
     * }</pre>
     *
     * @throws IllegalArgumentException if there is no such topic
     * @throws UnsupportedOperationException without {@link Capability#REQUEST_FAULTS}
     * @throws ClusterException if the partitions are not fetched in time; the message names them
     */
    public void awaitReading(String topic, Duration timeout) {
        cluster.require(Capability.REQUEST_FAULTS);
        List<PartitionHandle> partitions = cluster.topic(topic).partitions();
        List<String> names = partitions.stream().map(PartitionHandle::toString).toList();
        try (ReadPositions positions =
                new ReadPositions(cluster.members(), cluster.running().control(), topic)) {
            Readiness.awaitNothing(
                    cluster.members(),
                    () -> lacking(group -> isAssigned(group, partitions)
                            ? positions.unread(group, names).stream()
                                    .map(name -> "a fetch of " + name + "; its member does not poll, or has paused it")
                                    .toList()
                            : List.of("it is " + group)),
                    "Group " + groupId + " does not read every partition of " + topic,
                    Deadline.capped(timeout).toMillis());
        }
    }

    /**
     * Waits until the group has committed the given offset of a partition, or a higher one.
     *
     * @throws ClusterException if it has not done so in time; the message shows the group
     */
    public void awaitCommitted(String topic, int partition, long offset, Duration timeout) {
        String name = topic + "-" + partition;
        Readiness.awaitNothing(
                cluster.members(),
                () -> missing(
                        group -> Objects.requireNonNullElse(group.committed().get(name), -1L) >= offset),
                "Group " + groupId + " has not committed " + offset + " of " + name,
                Deadline.capped(timeout).toMillis());
    }

    private boolean isAssigned(GroupState group, List<PartitionHandle> partitions) {
        if (!group.state().equals(GroupState.STABLE)) {
            return false;
        }
        Set<String> assigned = Set.copyOf(group.assigned());
        if (!group.type().equals(GroupState.STREAMS)) {
            return assigned.containsAll(
                    partitions.stream().map(PartitionHandle::toString).toList());
        }
        List<String> readers = streams().readersOf(partitions.getFirst().topic());
        return !readers.isEmpty()
                && partitions.stream()
                        .allMatch(partition ->
                                readers.stream().allMatch(id -> assigned.contains(id + "_" + partition.partition())));
    }

    private KnownNames groups() {
        return new KnownNames("groups", cluster.groupIds());
    }

    private List<?> missing(Predicate<GroupState> wanted) {
        return lacking(group -> wanted.test(group) ? List.of() : List.of("it is " + group));
    }

    private List<?> lacking(Function<GroupState, List<String>> lacks) {
        Optional<GroupState> group = snapshotIfPresent();
        if (group.isEmpty()) {
            return List.of(new MissingName("the group itself", groupId, this::groups));
        }
        return lacks.apply(group.get());
    }

    @Override
    public String toString() {
        return "group " + RecordText.line(groupId);
    }
}
