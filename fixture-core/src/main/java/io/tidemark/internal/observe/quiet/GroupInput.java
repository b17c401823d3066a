package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a group reads. Its coordinator forgets the subscription of a member that has left, and does not tell those of a classic
 * group during a rebalance. The offsets of the group and the requests of its consumers then show them.
 *
 * @param group the group with all topics of which it reads every partition
 * @param fetched the names of the further partitions that it has fetched, for example after {@code assign}
 * @param isComplete false if its members may have further topics
 */
record GroupInput(SubscribedGroup group, Set<String> fetched, boolean isComplete) {
    static GroupInput of(SubscribedGroup surveyed, Account account, List<PartitionState> partitions) {
        GroupState state = surveyed.state();
        Set<String> topics = new HashSet<>(surveyed.topics());
        if (!state.members().isEmpty()) {
            boolean isHidden = surveyed.subscribes()
                    && state.type().equals(GroupState.CLASSIC)
                    && !state.state().equals(GroupState.STABLE);
            List<ClientProfile> asked = state.members().stream()
                    .filter(member -> isHidden)
                    .map(member -> account.client(member.clientId()))
                    .toList();
            asked.forEach(client -> topics.addAll(client.topics()));
            return new GroupInput(
                    surveyed.with(topics), Set.of(), asked.stream().allMatch(ClientProfile::hasKnownTopics));
        }
        Set<String> fetched = new GroupTrail(state, account).starts(partitions).keySet();
        if (surveyed.subscribes()) {
            partitions.stream()
                    .filter(partition -> fetched.contains(partition.name())
                            || state.committed().containsKey(partition.name()))
                    .forEach(partition -> topics.add(partition.topic()));
            if (topics.isEmpty()) {
                clientsOf(state, account).forEach(client -> topics.addAll(client.topics()));
            }
        }
        return new GroupInput(surveyed.with(topics), fetched, true);
    }

    /** Returns the clients that have named a group, and that are not producers which commit for it. */
    static List<ClientProfile> clientsOf(GroupState group, Account account) {
        return account.clients().values().stream()
                .filter(client -> client.groupId().equals(group.groupId()))
                .filter(client ->
                        client.pollIntervalMs() > 0 || client.hasSent(ApiKey.FETCH, ApiKey.SHARE_GROUP_HEARTBEAT))
                .toList();
    }

    /** Returns the names of those of the partitions that the group reads. */
    SortedSet<String> partitionNames(List<PartitionState> partitions) {
        Set<String> assigned = Set.copyOf(group.state().assigned());
        SortedSet<String> names = new TreeSet<>();
        for (PartitionState partition : partitions) {
            if (group.topics().contains(partition.topic())
                    || assigned.contains(partition.name())
                    || fetched.contains(partition.name())) {
                names.add(partition.name());
            }
        }
        return names;
    }
}
