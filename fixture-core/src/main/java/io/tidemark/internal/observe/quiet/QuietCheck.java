package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.faults.control.BrokerCommand.WatchClients;
import io.tidemark.broker.faults.network.ClientActivity;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.clients.LocalClients;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.observe.inspection.CoordinatorRequests;
import io.tidemark.internal.observe.inspection.GroupSurvey;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.internal.observe.inspection.TransactionInspection;
import io.tidemark.internal.observe.quiet.Obstacle.Kind;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.GroupState;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether all applications have finished their work.
 *
 * <p>The nodes are read one after another, and yet the result describes one moment. It only counts if no broker had a
 * pending {@linkplain ClientActivity change} before the first read, and none has received one until after the last read.
 * The logs were then the same during all reads. Offset commits may arrive meanwhile, because they only finish work: a
 * group that had finished when it was read has still finished at the end.
 */
public final class QuietCheck {
    private static final long TIMEOUT_MS = 10_000;

    /**
     * How long no change may arrive after the reads. Longer than the 5 ms for which a producer keeps records by default
     * ({@code linger.ms}): many applications commit their offsets without waiting for what they have sent.
     */
    private static final Duration HOLD = Duration.ofMillis(25);

    private final ClusterNodes nodes;

    private final LocalClients local;

    private final Supplier<Account> accounts;

    /**
     * Why a cluster is not quiet, in sentences.
     *
     * @param work what is still to do
     * @param unknown what cannot be seen, and may hide work
     */
    public record Result(List<String> work, List<String> unknown) {
        public List<String> all() {
            return Stream.concat(unknown.stream(), work.stream()).toList();
        }
    }

    public QuietCheck(ClusterNodes nodes, LocalClients local, Supplier<Account> accounts) {
        this.accounts = accounts;
        this.local = local;
        this.nodes = nodes;
    }

    /** Returns everything that is still to do. */
    public Result openWork(TestScope test) {
        return openWork(group -> true, client -> false, (group, account) -> isAbandoned(group, account, test));
    }

    /** Returns true for a group without members and offsets that an earlier test has left, or with which a test has only looked. */
    private boolean isAbandoned(GroupState group, Account account, TestScope test) {
        return group.members().isEmpty()
                && group.committed().isEmpty()
                && GroupInput.clientsOf(group, account).stream()
                        .noneMatch(client -> test.includes(client.lastSeen()) && !local.isObserver(client.id()));
    }

    /**
     * Returns the same without those who cannot go on: groups that have no members, such as those that earlier tests have left
     * behind, and consumers of the fixture that the calling thread polls.
     */
    public List<String> workInProgress() {
        return openWork(
                        group -> !group.members().stream().allMatch(local::isIdle),
                        local::isIdle,
                        (group, account) -> group.members().isEmpty())
                .all();
    }

    /** @param hasOnlyOffsets tells the groups of which only the partitions with an offset count */
    private Result openWork(
            Predicate<GroupWork> counts, Predicate<String> isIgnored, BiPredicate<GroupState, Account> hasOnlyOffsets) {
        SortedMap<Integer, ClientActivity> before = clients(nodes);
        ClusterView view = nodes.view();
        Result result = new Result(new ArrayList<>(), new ArrayList<>(ofNodes(nodes)));
        addPartitions(view, result);
        List<GroupWork> groups = groups(view, hasOnlyOffsets, result.unknown());
        groups.stream().filter(counts).forEach(group -> result.work().addAll(OpenWork.ofGroup(group)));
        TransactionInspection.unfinished(nodes)
                .ifPresentOrElse(
                        all -> all.forEach((id, state) ->
                                result.work().add("transaction " + id + " is not complete (" + state + ")")),
                        () -> result.unknown().add("a transaction coordinator is still loading"));
        result.work().addAll(OpenWork.ofClients(before, groups, isIgnored));
        if (!result.all().isEmpty()) {
            return result;
        }
        Wait.upTo(HOLD, "the cluster to be quiet").every(HOLD).until(() -> false);
        SortedMap<Integer, ClientActivity> after = clients(nodes);
        result.work().addAll(OpenWork.between(before, after));
        result.work().addAll(OpenWork.ofClients(after, groups, isIgnored));
        // A group or a transaction whose coordinator moves is listed by no broker for a moment.
        if (!leaderEpochs(view).equals(leaderEpochs(nodes.view()))) {
            result.unknown().add("the leaders of the partitions have just changed");
        }
        return result;
    }

    private List<GroupWork> groups(
            ClusterView view, BiPredicate<GroupState, Account> hasOnlyOffsets, List<String> unknown) {
        GroupSurvey.Result survey = GroupSurvey.all(nodes);
        survey.incomplete().forEach(broker -> unknown.add(broker + " has not told all of its groups"));
        Account account = accounts.get();
        GroupReading reading = new GroupReading(nodes, view);
        List<GroupWork> groups = new ArrayList<>();
        for (SubscribedGroup group : survey.groups()) {
            GroupTrail trail = new GroupTrail(group.state(), account);
            try {
                groups.add(reading.workOf(
                        hasOnlyOffsets.test(group.state(), account)
                                ? new GroupInput(group, Set.of(), true)
                                : GroupInput.of(group, trail, view),
                        trail));
            } catch (GroupReading.UnreadGroup e) {
                unknown.add(String.valueOf(e.getMessage()));
            }
        }
        return groups;
    }

    /** Returns the leader epoch of each partition whose leader is ready. */
    private static Map<String, Integer> leaderEpochs(ClusterView view) {
        return view.partitions().stream()
                .filter(ClusterView::hasLeaderInOffice)
                .collect(Collectors.toMap(PartitionState::name, PartitionState::leaderEpoch));
    }

    static SortedMap<Integer, ClientActivity> clients(ClusterNodes nodes) {
        SortedMap<Integer, ClientActivity> activities = new TreeMap<>();
        for (Node broker : nodes.brokers()) {
            CoordinatorRequests.command(broker, new WatchClients(), TIMEOUT_MS)
                    .ifPresent(activity -> activities.put(broker.id(), activity));
        }
        return activities;
    }

    /** A node that is down has no requests. One that is paused may have some that it has not read. */
    private static List<String> ofNodes(ClusterNodes nodes) {
        return nodes.all().stream()
                .filter(node -> node.state() == NodeState.PAUSED || node.state() == NodeState.STARTING)
                .map(node -> node + " is " + node.state())
                .toList();
    }

    private static void addPartitions(ClusterView view, Result result) {
        if (view.metadata() == null) {
            result.unknown().add("no node answers with metadata");
        }
        view.partitions().stream()
                .flatMap(partition -> ofPartition(partition).stream())
                .forEach(obstacle ->
                        (obstacle.kind() == Kind.NO_LEADER ? result.unknown() : result.work()).add(obstacle.text()));
    }

    static List<Obstacle> ofPartition(PartitionState partition) {
        if (!ClusterView.hasLeaderInOffice(partition)) {
            return List.of(
                    new Obstacle(Kind.NO_LEADER, partition.name(), partition.name() + " has no leader that is ready"));
        }
        List<Obstacle> open = new ArrayList<>();
        long highWatermark = partition.highWatermark().orElse(0);
        OptionalLong end = partition.logEndOffset(partition.leader().orElse(-1));
        // Consumers commit again and again. Groups and transactions are judged by their own state.
        if (end.orElse(0) > highWatermark && !InternalTopics.contains(partition.topic())) {
            open.add(new Obstacle(
                    Kind.NOT_REPLICATED,
                    partition.name(),
                    partition.name() + " has records that the ISR has not replicated yet, from offset "
                            + highWatermark));
        }
        long stable = partition.lastStableOffset().orElse(highWatermark);
        if (stable < highWatermark) {
            open.add(new Obstacle(
                    Kind.OPEN_TRANSACTION,
                    partition.name(),
                    partition.name() + " has records of an open transaction, from offset " + stable));
        }
        return open;
    }
}
