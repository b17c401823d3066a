package io.tidemark.internal.observe.quiet;

import static io.tidemark.internal.observe.quiet.GroupTrail.nameOf;

import io.tidemark.broker.faults.network.ClientActivity;
import io.tidemark.clients.LocalClients;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.GroupSurvey;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.internal.observe.quiet.Obstacle.Kind;
import io.tidemark.internal.observe.quiet.Obstacle.Weight;
import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to prove that the input can cause no more output. The proof is in the order of its steps, and needs no delay:
 *
 * <ol>
 *   <li>Read where the logs end.
 *   <li>Each group has received and committed its records up to there, and no former member still has one. The group has
 *       therefore called {@code send} for them.
 *   <li>No producer holds a record. These sends have therefore ended.
 *   <li>The logs that are read still end at the same offsets. These sends have therefore given nobody new work.
 * </ol>
 *
 * <p>{@link Steps} chooses the groups, and the {@link Route} says how much each of their partitions matters.
 */
public final class ProcessingProof {
    private final ProofScope scope;
    private final LocalClients local;
    private final ClusterView before;
    private final List<SubscribedGroup> allGroups;
    private final SortedMap<Integer, ClientActivity> activities;
    private final Set<String> connected = new HashSet<>();
    private final Account account;
    private final Route route;
    private final Steps steps;
    private final List<SubscribedGroup> groups;
    private final List<Obstacle> open = new ArrayList<>();
    private @Nullable ClientBeans beans;

    private ProcessingProof(ClusterNodes nodes, Supplier<Account> accounts, LocalClients local, ProofScope scope) {
        this.scope = scope;
        this.local = local;
        this.before = nodes.view();
        this.allGroups = GroupSurvey.of(nodes);
        this.activities = QuietCheck.clients(nodes);
        activities
                .values()
                .forEach(broker -> broker.connections().forEach(connection -> connected.add(connection.clientId())));
        this.account = accounts.get();
        this.route = new Route(nodes, before, account, scope);
        this.steps = new Steps(scope, account, local, connected, route);
        this.groups = steps.among(allGroups, before);
    }

    /** Returns what is missing. The proof holds if nothing lies {@linkplain Weight#BETWEEN between} the input and the output. */
    public static List<Obstacle> obstacles(
            ClusterNodes nodes, Supplier<Account> accounts, LocalClients local, ProofScope scope) {
        return new ProcessingProof(nodes, accounts, local, scope)
                .attempt(nodes, accounts).stream().distinct().toList();
    }

    private List<Obstacle> attempt(ClusterNodes nodes, Supplier<Account> accounts) {
        Map<String, Set<String>> withoutGroup = topicsOfReadersWithoutGroup();
        Set<String> read = new TreeSet<>(scope.inputs());
        groups.forEach(group -> read.addAll(group.topics()));
        withoutGroup.values().forEach(read::addAll);

        checkLogs(before, read);
        open.addAll(steps.withoutCoordinator(before, before));
        open.addAll(steps.absent(groups, allGroups));
        GroupReading reading = new GroupReading(nodes, before);
        Map<SubscribedGroup, GroupWork> work = new LinkedHashMap<>();
        for (SubscribedGroup group : groups) {
            // The coordinator would wait for a paused broker.
            List<Obstacle> unready = steps.withoutShareState(group, before);
            open.addAll(unready);
            if (unready.isEmpty()) {
                try {
                    work.put(group, checkOffsets(group, reading));
                } catch (GroupReading.UnreadGroup e) {
                    open.add(new Obstacle(
                            Kind.NO_COORDINATOR,
                            group.state().groupId(),
                            String.valueOf(e.getMessage()),
                            route.weightOf(group.topics())));
                }
            }
        }
        if (holdsSoFar()) {
            checkInput();
            work.forEach((group, unfinished) -> {
                if (group.state().type().equals(GroupState.SHARE)) {
                    checkShareReceipt(nodes, group);
                } else {
                    checkReceipt(group, unfinished);
                }
            });
        }
        if (holdsSoFar()) {
            OpenSends sends = new OpenSends(local, scope, topic -> read.contains(topic) || scope.mayBeOutput(topic));
            open.addAll(sends.of(accounts, connected, groups));
            open.addAll(sends.pending(account, activities));
        }
        withoutGroup.forEach((id, topics) -> OpenWork.ofFetches(activities, List.of(), other -> !other.equals(id))
                .forEach(text -> open.add(new Obstacle(Kind.BUSY_CLIENT, id, text, route.weightOf(topics)))));
        if (holdsSoFar()) {
            ClusterView after = nodes.view();
            checkLogs(after, read);
            open.addAll(steps.withoutCoordinator(before, after));
            checkEnds(after, read);
        }
        return open;
    }

    private boolean holdsSoFar() {
        return open.stream().noneMatch(obstacle -> obstacle.weighs(Weight.BETWEEN));
    }

    private Map<String, Set<String>> topicsOfReadersWithoutGroup() {
        Map<String, Set<String>> topics = new HashMap<>();
        account.positions().keySet().forEach(reader -> {
            if (scope.groups().isEmpty()
                    && account.client(reader.clientId()).groupId().isEmpty()
                    && !local.isIdle(reader.clientId())
                    && !scope.isOnlyOutput(reader.partition().topic())) {
                topics.computeIfAbsent(reader.clientId(), id -> new HashSet<>())
                        .add(reader.partition().topic());
            }
        });
        return topics;
    }

    private void checkLogs(ClusterView view, Set<String> read) {
        Set<String> topics = new HashSet<>(read);
        topics.add(scope.output());
        for (PartitionState partition : view.partitionsOf(topics)) {
            boolean isOutput = partition.topic().equals(scope.output());
            for (Obstacle obstacle : QuietCheck.ofPartition(partition)) {
                open.add(isOutput ? obstacle : obstacle.with(route.weightOf(partition)));
            }
        }
    }

    private GroupWork checkOffsets(SubscribedGroup group, GroupReading reading) {
        GroupTrail trail = steps.trailOf(group);
        GroupWork work = reading.workOf(group, trail, trail.starts(before), trail.mayReadAborted());
        OpenWork.ofRebalance(work)
                .ifPresent(text ->
                        open.add(new Obstacle(Kind.REBALANCING, work.groupId(), text, steps.weightOfRebalance(group))));
        Selection.named(work.unfinished().keySet()).in(before).stream()
                .sorted(Comparator.comparing(PartitionState::topic).thenComparingInt(PartitionState::partition))
                .forEach(partition -> open.add(new Obstacle(
                        Kind.UNFINISHED,
                        work.groupId(),
                        OpenWork.ofLag(work, partition.name()) + hintOnRollbacks(trail, partition),
                        steps.weightOf(group, partition))));
        return work;
    }

    /** An application with transactions reads a record again after each rollback, and may give it up without a commit. */
    private String hintOnRollbacks(GroupTrail trail, PartitionState partition) {
        long offset = trail.group().committed().getOrDefault(partition.name(), 0L);
        List<Delivery> deliveries = trail.deliveries(nameOf(partition));
        Delivery last = deliveries.isEmpty() ? null : deliveries.getLast();
        long count = deliveries.stream()
                .filter(sent -> last != null
                        && sent.clientId().equals(last.clientId())
                        && sent.endOffset() > offset
                        && sent.covers(last.fromOffset()))
                .count();
        return count > 1
                        && account.milestones(Milestone.Type.INITIALIZED)
                                .findAny()
                                .isPresent()
                ? ". It has received the same record " + count
                        + " times. If it gives a record up after rollbacks, it must"
                        + " commit its offset"
                        + (last != null && isSpringListener(last.clientId())
                                ? "; in Spring, set commitRecovered of the DefaultAfterRollbackProcessor"
                                : "")
                : "";
    }

    private boolean isSpringListener(String clientId) {
        return local.applications().stream()
                .anyMatch(application -> application.listeners().containsKey(clientId));
    }

    private void checkInput() {
        List<String> topics = before.topics();
        scope.inputs().stream()
                .filter(input -> !topics.contains(input))
                .forEach(input -> open.add(new Obstacle(
                        Kind.NO_TOPIC,
                        input,
                        "there is no topic " + input + ". " + new KnownNames("topics", topics).insteadOf(input))));
        List<String> written = scope.inputs().stream()
                .sorted()
                .filter(input -> before.partitionsOf(input).stream()
                        .anyMatch(partition ->
                                Route.first(route.records(partition)).isPresent()))
                .toList();
        if (written.isEmpty() && holdsSoFar()) {
            boolean isLost = account.writes().stream()
                    .anyMatch(write -> scope.inputs().contains(write.partition().topic())
                            && write.isAcknowledged()
                            && scope.isInTest().test(write.when()));
            String names = String.join(" or ", scope.inputs());
            open.add(new Obstacle(
                    Kind.NO_INPUT,
                    scope.inputs().getFirst(),
                    isLost
                            ? "the records that were written to " + names
                                    + " are no longer there, so nothing shows that the application was put to the test"
                            : "nothing was written to " + names
                                    + (scope.needsNewInput() ? " since the test began" : "")
                                    + ", so the application was not put to the test"));
        }
        written.stream()
                .filter(topic ->
                        groups.stream().noneMatch(group -> group.topics().contains(topic)))
                .forEach(topic -> open.add(new Obstacle(
                        Kind.NO_READER,
                        topic,
                        scope.groups().isEmpty()
                                ? "no group of an application reads " + topic + ": it has not joined or committed"
                                        + " yet, has stopped, or reads without a group"
                                : "none of the groups " + scope.groups() + " reads " + topic)));
    }

    private void checkReceipt(SubscribedGroup group, GroupWork work) {
        GroupTrail trail = steps.trailOf(group);
        boolean readsAborted = trail.mayReadAborted();
        for (PartitionState partition : route.of(group.topics())) {
            Weight weight = steps.weightOf(group, partition);
            if (weight == Weight.LEFT_OVER || work.unfinished().containsKey(partition.name())) {
                continue;
            }
            RecordScan records = readsAborted
                    ? route.records(partition)
                    : route.records(partition).without(TransactionOutcome.ABORTED);
            if (weight == Weight.BETWEEN) {
                new Receipt(trail, route, partition).missing(records).ifPresent(open::add);
                open.addAll(new LostRecords(trail, route, scope, local, connected, this::beans).atWork(partition));
            }
            new FormerMembers(trail, local, connected, this::beans)
                    .atWork(nameOf(partition), records)
                    .forEach(obstacle -> open.add(obstacle.with(weight)));
        }
    }

    /** Reads the clients of this JVM once for all partitions. */
    private ClientBeans beans() {
        if (beans == null) {
            beans = ClientBeans.read();
        }
        return beans;
    }

    /** The account has no deliveries to share groups. */
    private void checkShareReceipt(ClusterNodes nodes, SubscribedGroup group) {
        ShareReceipt receipt = new ShareReceipt(nodes, group.state().groupId());
        for (PartitionState partition : route.of(group.topics())) {
            if (steps.weightOf(group, partition) == Weight.BETWEEN) {
                Steps.storingShareState(group, partition, before)
                        .flatMap(store -> receipt.missing(route, partition, store))
                        .ifPresent(open::add);
            }
        }
    }

    private void checkEnds(ClusterView after, Set<String> read) {
        for (PartitionState now : after.partitionsOf(read)) {
            List<PartitionState> earlier = before.partitionsOf(now.topic());
            PartitionState then = now.partition() < earlier.size() ? earlier.get(now.partition()) : null;
            boolean isSame = then != null
                    && then.topicId().equals(now.topicId())
                    && then.highWatermark().equals(now.highWatermark());
            if (!isSame) {
                open.add(new Obstacle(
                        Kind.NEW_RECORDS,
                        now.name(),
                        now.name() + " still gets new records",
                        scope.isOnlyOutput(now.topic()) ? Weight.BESIDE : Weight.BETWEEN));
            }
        }
    }
}
