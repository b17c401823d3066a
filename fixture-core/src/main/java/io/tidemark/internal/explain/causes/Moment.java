package io.tidemark.internal.explain.causes;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.SharePartitionState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What changes when an application is closed, as it was when a test failed.
 *
 * @param partitions read after the account, so that they have all that it calls acknowledged
 * @param connected the ids of the clients that have a connection
 * @param failedSends what the producers in this JVM have counted, by their ids
 * @param shares how far each share group has come, by its id
 */
public record Moment(
        Account account,
        List<PartitionState> partitions,
        Set<String> connected,
        List<SubscribedGroup> groups,
        Map<String, Long> failedSends,
        Map<String, List<SharePartitionState>> shares) {
    /** Adds the connections and the counts of producers, as they are now. */
    public static Moment of(
            Cluster cluster, Account account, List<PartitionState> partitions, List<SubscribedGroup> groups) {
        Set<String> connected = ClusterAccount.connected(cluster);
        return new Moment(
                account,
                partitions,
                connected,
                groups,
                account.clients().values().stream()
                        .filter(client -> client.hasSent(ApiKey.PRODUCE))
                        .collect(Collectors.toMap(ClientProfile::id, client -> FailedSends.of(client.id()))),
                groups.stream()
                        .map(SubscribedGroup::state)
                        .filter(group -> group.type().equals(GroupState.SHARE))
                        .collect(Collectors.toMap(
                                GroupState::groupId,
                                group -> ClusterAccount.sharePartitions(cluster, group),
                                (one, other) -> one)));
    }
}
