package io.tidemark.quiet;

import io.tidemark.account.Account;
import io.tidemark.account.AccountKeeper;
import io.tidemark.broker.faults.control.BrokerCommand.WatchClients;
import io.tidemark.broker.faults.network.ClientActivity;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.clients.LocalClients;
import io.tidemark.inspection.CoordinatorRequests;
import io.tidemark.inspection.TransactionInspection;
import io.tidemark.node.ClusterNodes;
import io.tidemark.node.ClusterView;
import io.tidemark.node.Node;
import io.tidemark.quiet.Obstacle.Kind;
import io.tidemark.state.NodeState;
import io.tidemark.state.PartitionState;
import io.tidemark.waiting.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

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

    /** @deprecated Use the other form, which knows where the consumers begin. */
    @Deprecated
    public QuietCheck(ClusterNodes nodes, LocalClients local) {
        this(nodes, local, () -> new AccountKeeper(System::currentTimeMillis).copy());
    }

    public QuietCheck(ClusterNodes nodes, LocalClients local, Supplier<Account> accounts) {
        this.accounts = accounts;
        this.local = local;
        this.nodes = nodes;
    }

    /** Returns a sentence for everything that is still to do; empty if there is nothing. */
    public List<String> openWork() {
        return openWork(group -> true, client -> false);
    }

    /**
     * Returns the same without those who cannot go on: groups that have no members, such as those that earlier tests have left
     * behind, and consumers of the fixture that the calling thread polls.
     */
    public List<String> workInProgress() {
        return openWork(group -> !group.members().stream().allMatch(local::isIdle), local::isIdle);
    }

    private List<String> openWork(Predicate<GroupWork> counts, Predicate<String> isIgnored) {
        SortedMap<Integer, ClientActivity> before = clients(nodes);
        ClusterView view = nodes.view();
        List<String> open = new ArrayList<>(ofNodes(nodes));
        open.addAll(ofPartitions(view));
        List<GroupWork> groups = new GroupReading(nodes, view, accounts).groups();
        groups.stream().filter(counts).forEach(group -> open.addAll(OpenWork.ofGroup(group)));
        TransactionInspection.unfinished(nodes)
                .forEach((id, state) -> open.add("transaction " + id + " is not complete (" + state + ")"));
        open.addAll(OpenWork.ofClients(before, groups, isIgnored));
        if (!open.isEmpty()) {
            return open;
        }
        Wait.upTo(HOLD, "the cluster to be quiet").every(HOLD).until(() -> false);
        SortedMap<Integer, ClientActivity> after = clients(nodes);
        open.addAll(OpenWork.between(before, after));
        open.addAll(OpenWork.ofClients(after, groups, isIgnored));
        return open;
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

    private static List<String> ofPartitions(ClusterView view) {
        return view.partitions().stream()
                .flatMap(partition -> ofPartition(view, partition).stream())
                .map(Obstacle::text)
                .toList();
    }

    static List<Obstacle> ofPartition(ClusterView view, PartitionState partition) {
        String name = partition.name();
        if (!view.hasLeaderInOffice(partition.topic(), partition.partition())) {
            return List.of(new Obstacle(Kind.NO_LEADER, name, name + " has no leader that is ready"));
        }
        if (InternalTopics.contains(partition.topic())) {
            // Consumers commit again and again. Groups and transactions are judged by their own state.
            return List.of();
        }
        List<Obstacle> open = new ArrayList<>();
        long highWatermark = partition.highWatermark().orElse(0);
        OptionalLong end = partition.logEndOffset(partition.leader().orElse(-1));
        if (end.orElse(0) > highWatermark) {
            open.add(new Obstacle(
                    Kind.NOT_REPLICATED,
                    name,
                    name + " has records that the ISR has not replicated yet, from offset " + highWatermark));
        }
        long stable = partition.lastStableOffset().orElse(highWatermark);
        if (stable < highWatermark) {
            open.add(new Obstacle(
                    Kind.OPEN_TRANSACTION, name, name + " has records of an open transaction, from offset " + stable));
        }
        return open;
    }
}
