package io.tidemark.internal.explain.causes;

import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.internal.support.names.FixtureClients;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Member;
import java.util.List;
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
                .filter(left ->
                        left.reason().contains("poll timeout") || (left.reason().isEmpty() && wasSilent(left)))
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
        return groups.stream().map(SubscribedGroup::state).flatMap(group -> group.members().stream()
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
                    return isSharedWithTest(group, idle, failure)
                            ? Stream.of(withoutPartition(group, idle))
                            : Stream.empty();
                });
    }

    /** An application may have more members than partitions. The ids of those differ only in their numbers, and all of them poll. */
    private boolean isSharedWithTest(GroupState group, List<Member> idle, Failure failure) {
        return idsOf(group).stream().anyMatch(FixtureClients::includes)
                || idsOf(group).stream()
                                .map(id -> NUMBERS.matcher(id).replaceAll(""))
                                .distinct()
                                .count()
                        > 1
                || (failure.symptom.topic().isEmpty()
                        && idle.stream().anyMatch(member -> hasJoinedLate(group, member, failure)))
                || group.members().stream()
                        .anyMatch(member -> !idle.contains(member)
                                && !Facts.isOfStreams(member.clientId())
                                && failure.isOfTest(account.client(member.clientId())));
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

    private Cause withoutPartition(GroupState group, List<Member> idle) {
        return Cause.unusual(
                        account.now(),
                        namesOf(idle) + " has no partition in group " + group.groupId() + ": "
                                + Words.listed(group.members().stream()
                                        .filter(member -> !idle.contains(member))
                                        .map(member -> Words.client(member.clientId()) + " has "
                                                + Words.listed(member.assigned().stream())))
                                + ". A partition goes to one member. Add partitions, or use another group.id")
                .ofClients(idsOf(group));
    }

    /** An application has several members on purpose. It is a mistake only if one of them is a consumer of the test. */
    Stream<Cause> sharedRecords(Failure failure) {
        return groups.stream()
                .map(SubscribedGroup::state)
                .filter(group -> group.members().stream()
                                .filter(member -> !member.assigned().isEmpty())
                                .count()
                        > 1)
                .filter(group -> group.members().stream()
                        .filter(member -> !member.assigned().isEmpty() && !Facts.isOfStreams(member.clientId()))
                        .anyMatch(member -> failure.isOfTest(account.client(member.clientId()))))
                .map(group -> Cause.hint(
                                account.now(),
                                namesOf(group.members()) + " are all in group " + group.groupId()
                                        + ", so each record goes to only one of them. A consumer that needs all records needs its own group.id")
                        .ofClients(idsOf(group)));
    }

    private static List<String> idsOf(GroupState group) {
        return group.members().stream().map(Member::clientId).toList();
    }

    private static String namesOf(List<Member> members) {
        return Words.listed(
                members.stream().map(member -> Words.client(member.clientId())).sorted());
    }
}
