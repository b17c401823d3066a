package io.tidemark.quiet;

import io.tidemark.account.Account;
import io.tidemark.inspection.GroupSurvey;
import io.tidemark.inspection.SubscribedGroup;
import io.tidemark.node.ClusterNodes;
import io.tidemark.node.ClusterView;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Finds the lag of a group also in the partitions where it has never committed an offset. */
public final class FirstLag {
    private FirstLag() {}

    /**
     * Returns the number of records that the group has not finished, by partition name. Without an offset, they count from where its
     * consumers have begun to read, which is the end of the log with {@code auto.offset.reset=latest}.
     *
     * @throws IllegalStateException if that is not known now
     */
    public static SortedMap<String, Long> of(ClusterNodes nodes, Supplier<Account> accounts, GroupState group) {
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
        return new GroupReading(nodes, view)
                .workOf(
                        new SubscribedGroup(surveyed.state(), topics),
                        new GroupTrail(surveyed.state(), account).starts(view.partitions()),
                        false)
                .unfinished();
    }
}
