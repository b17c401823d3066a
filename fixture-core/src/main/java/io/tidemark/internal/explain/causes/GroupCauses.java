package io.tidemark.internal.explain.causes;

import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.internal.support.names.FixtureClients;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.ReplicaRecord;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds members of groups that have no partitions, or keep them from others. */
final class GroupCauses {
    /** The last fetch may be sent a moment after the last poll. */
    private static final int LATE_FETCH_MS = 2_000;

    private static final Pattern NUMBERS = Pattern.compile("[\\p{XDigit}-]{36}|\\d+");

    private final Facts facts;
    private final Account account;
    private final List<SubscribedGroup> groups;
    private final Set<String> connected;

    GroupCauses(Facts facts, List<SubscribedGroup> groups, Set<String> connected) {
        this.facts = facts;
        this.account = facts.account;
        this.groups = groups;
        this.connected = connected;
    }

    /** Only the classic protocol has a reason. In the others, such a member stops to fetch, leaves, and stays connected. */
    Stream<Cause> slowPolls() {
        return account.milestones(Milestone.Type.LEFT)
                .filter(left -> left.namesPollTimeout() || (left.reason().isEmpty() && wasSilent(left)))
                .map(left -> Cause.harm(
                                left.when(),
                                Words.client(left.clientId()) + " left group " + left.owner()
                                        + (left.reason().isEmpty()
                                                ? " " + left.sinceFetchMs() + " ms after its last fetch. Probably"
                                                : " because")
                                        + " it did not poll within its max.poll.interval.ms of "
                                        + account.client(left.clientId()).pollIntervalMs()
                                        + ". Its commit may then fail, so that its records come again. Lower max.poll.records, or raise the interval")
                        .ofClient(left.clientId()));
    }

    private boolean wasSilent(Milestone left) {
        int intervalMs = account.client(left.clientId()).pollIntervalMs();

        return intervalMs > 0
                && connected.contains(left.clientId())
                && left.sinceFetchMs() >= Math.max(intervalMs / 2, intervalMs - LATE_FETCH_MS);
    }

    Stream<Cause> deadMembers() {
        return groups.stream()
                .map(SubscribedGroup::state)
                .flatMap(group -> group.members().stream()
                        .filter(member -> !group.type().equals(GroupState.SHARE)
                                && !member.clientId().isEmpty()
                                && account.clients().containsKey(member.clientId())
                                && !connected.contains(member.clientId())
                                // Without partitions, it holds up only a rebalance.
                                && !(member.assigned().isEmpty()
                                        && member.target().isEmpty()
                                        && group.state().equals(GroupState.STABLE))
                                && group.members().stream().anyMatch(other -> connected.contains(other.clientId())))
                        .map(member -> Cause.harm(
                                        account.now(),
                                        Silence.faultBefore(facts, account.client(member.clientId()))
                                                + Words.client(member.clientId())
                                                + " has no connection, and has not left group "
                                                + group.groupId()
                                                + ", so nobody gets its partitions until its session.timeout.ms has passed. Close it and give it no group.instance.id, or call cluster.groups().expireDisconnectedMembers()")
                                .ofClient(member.clientId())));
    }

    Stream<Cause> rebalances() {
        return groups.stream().map(SubscribedGroup::state).flatMap(group -> {
            boolean isClassic = group.state().equals("PreparingRebalance");
            List<Member> awaited = group.members().stream()
                    .filter(member -> isClassic
                            ? !isJoining(member)
                            : !member.pendingRevocation().isEmpty())
                    .toList();
            if (!awaited.isEmpty()) {
                return Stream.of(Cause.unusual(
                                account.now(),
                                "The rebalance of group " + group.groupId() + " waits for " + namesOf(awaited)
                                        + " to poll, for up to max.poll.interval.ms. Close a consumer that is no longer polled, or give it its own group.id")
                        .ofClients(idsOf(group)));
            }
            return isClassic
                    ? Stream.of(Cause.unusual(
                                    account.now(),
                                    "Group " + group.groupId()
                                            + " has no assignment yet. It may wait for more members. Wait longer, or lower group.initial.rebalance.delay.ms")
                            .ofClients(idsOf(group)))
                    : Stream.empty();
        });
    }

    private boolean isJoining(Member member) {
        return account.milestones().stream()
                .filter(step -> step.clientId().equals(member.clientId()))
                .reduce((earlier, later) -> later)
                .filter(last -> last.type() == Milestone.Type.ASKED_TO_JOIN)
                .isPresent();
    }

    Stream<Cause> idleMembers(LoggedCauses logged, Failure failure) {
        return groups.stream()
                .filter(group -> !logged.hasFailedIn(group.state().groupId()))
                .filter(group -> !group.state().state().endsWith("Rebalance"))
                .flatMap(subscribed -> {
                    GroupState group = subscribed.state();
                    List<Member> idle = group.members().stream()
                            .filter(member -> member.assigned().isEmpty()
                                    && member.target().isEmpty())
                            .toList();
                    // The workers of Connect form a group without partitions.
                    boolean hasConsumers = group.type().equals(GroupState.CONSUMER)
                            || group.protocol().matches("range|roundrobin|(cooperative-)?sticky");
                    if (idle.isEmpty()
                            || !hasConsumers
                            || (group.assigned().isEmpty() && !group.state().equals(GroupState.STABLE))) {
                        return Stream.empty();
                    }
                    if (group.assigned().isEmpty()) {
                        return Stream.of(Cause.unusual(
                                        account.now(),
                                        "Group " + group.groupId() + " has no partitions: "
                                                + (subscribed.topics().isEmpty()
                                                        ? "perhaps its pattern matched no topic"
                                                        : Words.listed(subscribed.topics().stream())
                                                                + " may not have existed")
                                                + " at its last rebalance. A pattern must match the whole name, and a new topic is noticed only after metadata.max.age.ms")
                                .ofClients(idsOf(group)));
                    }
                    List<Member> displaced = idle.stream()
                            .filter(member -> rivalsOf(subscribed, member)
                                    .anyMatch(rival -> isSharedWithTest(group, member, rival, failure)))
                            .toList();
                    return displaced.isEmpty() ? Stream.empty() : Stream.of(withoutPartition(subscribed, displaced));
                });
    }

    /** Returns the other members that have partitions of a topic to which this one has subscribed. */
    private static Stream<Member> rivalsOf(SubscribedGroup group, Member member) {
        return group.state().members().stream()
                .filter(other -> !other.equals(member)
                        && takenTopics(group, member, other).findAny().isPresent());
    }

    private static Stream<String> takenTopics(SubscribedGroup group, Member member, Member rival) {
        return rival.assigned().stream()
                .map(partition -> partition.substring(0, Math.max(0, partition.lastIndexOf('-'))))
                .filter(group.topicsByMember().getOrDefault(member.memberId(), Set.of())::contains);
    }

    /** Finds two listeners of a framework that read one topic in one group, if one of them has got records that the other lacks. */
    Stream<Cause> rivalListeners(Failure failure) {
        return groups.stream()
                .flatMap(group -> group.state().members().stream()
                        .flatMap(member -> rivalsOf(group, member)
                                .filter(rival -> areListeners(member, rival, failure)
                                        && !Objects.equals(
                                                failure.listeners.get(member.clientId()),
                                                failure.listeners.get(rival.clientId())))
                                .flatMap(rival -> failure.deliveries()
                                        .filter(sent -> sent.clientId().equals(rival.clientId())
                                                && failure.links()
                                                        .includes(
                                                                sent.partition().topic())
                                                && failure.mayComeFromReadersOf(
                                                        sent.partition().topic())
                                                && takenTopics(group, member, rival)
                                                        .anyMatch(
                                                                sent.partition().topic()::equals))
                                        .map(sent -> sentToOne(sent, member))))
                        .limit(1));
    }

    private Cause sentToOne(Delivery sent, Member other) {
        List<ReplicaRecord> records = facts.valid(sent.partition(), sent.fromOffset(), sent.endOffset());
        return Cause.harm(
                        sent.when(),
                        "Two listeners read " + sent.partition().topic() + " in group " + sent.groupId()
                                + ", so each record goes to only one of them: " + Words.of(records) + " was sent to "
                                + Words.client(sent.clientId()) + ", and not to " + Words.client(other.clientId())
                                + ". Give each listener its own group.id")
                .at(sent.partition().topic(), records);
    }

    private static boolean areListeners(Member one, Member other, Failure failure) {
        return failure.listeners.containsKey(one.clientId()) && failure.listeners.containsKey(other.clientId());
    }

    /**
     * An application may have more members than partitions. The ids of those differ only in their numbers, and all of them poll. If a
     * framework shows its listeners, {@link #rivalListeners} knows better.
     */
    private boolean isSharedWithTest(GroupState group, Member idle, Member rival, Failure failure) {
        return !areListeners(idle, rival, failure)
                && (Stream.of(idle, rival).map(Member::clientId).anyMatch(FixtureClients::includes)
                        || !withoutNumbers(idle).equals(withoutNumbers(rival))
                        || (failure.symptom.topic().isEmpty() && hasJoinedLate(group, idle, failure))
                        || (!Facts.isOfStreams(rival.clientId())
                                && failure.isOfTest(account.client(rival.clientId()))));
    }

    private static String withoutNumbers(Member member) {
        return NUMBERS.matcher(member.clientId()).replaceAll("");
    }

    /** Returns true if a member first joined in this test, when its group already got records. An application's members start together. */
    private boolean hasJoinedLate(GroupState group, Member member, Failure failure) {
        return !Facts.isOfStreams(member.clientId())
                && account.milestones().stream()
                        .filter(step -> step.clientId().equals(member.clientId()))
                        .findFirst()
                        .filter(first -> failure.testStart.isBefore(first.when())
                                && account.deliveries().stream()
                                        .anyMatch(sent -> sent.groupId().equals(group.groupId())
                                                && sent.when().isBefore(first.when())))
                        .isPresent();
    }

    private Cause withoutPartition(SubscribedGroup subscribed, List<Member> idle) {
        GroupState group = subscribed.state();
        List<Member> rivals =
                idle.stream().flatMap(member -> rivalsOf(subscribed, member)).toList();
        return Cause.unusual(
                        account.now(),
                        namesOf(idle) + " has no partition in group " + group.groupId() + ": "
                                + Words.listed(rivals.stream()
                                        .map(member -> Words.client(member.clientId()) + " has "
                                                + Words.listed(member.assigned().stream())))
                                + ". A partition goes to one member. Add partitions, or use another group.id")
                .ofClients(Stream.concat(idle.stream(), rivals.stream())
                        .map(Member::clientId)
                        .toList());
    }

    /** An application has several members on purpose. It is a mistake only if a consumer of the test shares a topic with them. */
    Stream<Cause> sharedRecords(Failure failure) {
        return groups.stream()
                .flatMap(group -> group.state().members().stream()
                        .filter(member -> !member.assigned().isEmpty()
                                && !Facts.isOfStreams(member.clientId())
                                && rivalsOf(group, member).findAny().isPresent()
                                && failure.isOfTest(account.client(member.clientId())))
                        .limit(1)
                        .map(member -> Stream.concat(Stream.of(member), rivalsOf(group, member))
                                .toList())
                        .map(sharing -> Cause.hint(
                                        account.now(),
                                        namesOf(sharing) + " are all in group "
                                                + group.state().groupId()
                                                + ", so each record goes to only one of them. A consumer that needs all records needs its own group.id")
                                .ofClients(
                                        sharing.stream().map(Member::clientId).toList())));
    }

    private static List<String> idsOf(GroupState group) {
        return group.members().stream().map(Member::clientId).toList();
    }

    private static String namesOf(List<Member> members) {
        return Words.listed(
                members.stream().map(member -> Words.client(member.clientId())).sorted());
    }
}
