package io.tidemark.quiet;

import io.tidemark.account.Account;
import io.tidemark.clients.LocalClients;
import io.tidemark.inspection.GroupSurvey;
import io.tidemark.inspection.SubscribedGroup;
import io.tidemark.node.ClusterNodes;
import io.tidemark.node.ClusterView;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * The lag of a group by partition name, also where it has never committed an offset.
 *
 * @param uncommitted counts from where its consumers have begun to read, which is the end of the log with
 *     {@code auto.offset.reset=latest}
 * @param unread leaves out the records after which a consumer has polled again, because it may keep its offsets elsewhere, and
 *     those that the test itself has polled
 */
public record FirstLag(SortedMap<String, Long> uncommitted, SortedMap<String, Long> unread) {
    /** @deprecated Use the other form, which knows the consumers of the fixture. */
    @Deprecated
    public static FirstLag of(ClusterNodes nodes, Supplier<Account> accounts, GroupState group) {
        return of(nodes, accounts, group, new LocalClients(), Thread.currentThread());
    }

    /** @throws IllegalStateException if the lag is not known now */
    public static FirstLag of(
            ClusterNodes nodes, Supplier<Account> accounts, GroupState group, LocalClients local, Thread testThread) {
        ClusterView view = nodes.view();
        SubscribedGroup surveyed = GroupSurvey.of(nodes).stream()
                .filter(each -> each.state().groupId().equals(group.groupId())
                        && each.state().coordinator() == group.coordinator())
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("the group has just gone, or its coordinator has changed"));
        Account account = accounts.get();
        Set<String> topics = new HashSet<>(surveyed.topics());
        if (topics.isEmpty() && surveyed.state().assigned().isEmpty()) {
            // The coordinator of a classic group tells the subscriptions only after a rebalance.
            surveyed.state().members().stream()
                    .map(member -> account.client(member.clientId()))
                    .forEach(client -> topics.addAll(client.topics()));
        }
        for (PartitionState partition : view.partitions()) {
            if (topics.contains(partition.topic())
                    && partition.highWatermark().isEmpty()
                    && account.writes().stream()
                            .anyMatch(write -> write.partition().equals(GroupTrail.nameOf(partition)))) {
                throw new IllegalStateException(partition.name() + " has no leader that is ready");
            }
        }
        GroupReading reading = new GroupReading(nodes, view, () -> account);
        SubscribedGroup subscribed = new SubscribedGroup(surveyed.state(), topics);
        GroupTrail trail = new GroupTrail(surveyed.state(), account);
        Map<String, Long> starts = trail.starts(view.partitions());
        SortedMap<String, Long> uncommitted =
                reading.workOf(subscribed, starts, false).unfinished();
        Map<String, Long> positions = new HashMap<>(starts);
        for (PartitionState partition : view.partitions()) {
            if (uncommitted.containsKey(partition.name())) {
                trail.readUpTo(partition).ifPresent(offset -> positions.put(partition.name(), offset));
                trail.lastStart(partition)
                        .flatMap(seek -> local.polledUpTo(
                                seek.clientId(),
                                partition.name(),
                                testThread,
                                seek.when().nanos()))
                        .ifPresent(offset -> positions.merge(partition.name(), offset, Math::max));
            }
        }
        return new FirstLag(
                uncommitted,
                positions.equals(starts)
                        ? uncommitted
                        : reading.workOf(subscribed, positions, false).unfinished());
    }
}
