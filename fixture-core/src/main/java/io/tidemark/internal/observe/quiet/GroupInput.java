package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a group reads. Its coordinator forgets the subscription of a member that has left, and does not tell those of a classic
 * group during a rebalance. The offsets of the group and the requests of its consumers then show them.
 *
 * @param group the group with all topics of which it reads every partition
 * @param fetched the names of the further partitions that it has fetched, for example after {@code assign}
 * @param isComplete false if its members may have further topics
 */
record GroupInput(SubscribedGroup group, Set<String> fetched, boolean isComplete) {
    static GroupInput of(SubscribedGroup surveyed, GroupTrail trail, ClusterView view) {
        Account account = trail.account();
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
        Set<String> fetched = trail.starts(view).keySet();
        if (surveyed.subscribes()) {
            Stream.concat(fetched.stream(), state.committed().keySet().stream())
                    .map(view::partitionNamed)
                    .filter(Objects::nonNull)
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

    /** Returns the names of the existing partitions that the group reads. A name may come twice. */
    Stream<String> partitionNames(ClusterView view) {
        Stream<String> assigned = group.state().members().stream().flatMap(member -> member.assigned().stream());
        return Stream.concat(
                view.partitionsOf(group.topics()).stream().map(PartitionState::name),
                Stream.concat(assigned, fetched.stream()).filter(name -> view.partitionNamed(name) != null));
    }
}
