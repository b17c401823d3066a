package io.tidemark.internal.audit;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Commit;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Seek;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.observe.quiet.ClientBeans;
import io.tidemark.state.GroupState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the consumers that have not come back, and the groups that have got records again. */
final class ReaderAudit {
    /** A consumer sends these only when it is polled. */
    private static final List<ApiKey> OF_A_POLL =
            List.of(ApiKey.FETCH, ApiKey.SHARE_FETCH, ApiKey.JOIN_GROUP, ApiKey.LIST_OFFSETS, ApiKey.OFFSET_FETCH);

    /** A consumer sends one of these only as a member of a group. */
    private static final List<ApiKey> OF_A_MEMBER = List.of(
            ApiKey.JOIN_GROUP,
            ApiKey.HEARTBEAT,
            ApiKey.CONSUMER_GROUP_HEARTBEAT,
            ApiKey.SHARE_GROUP_HEARTBEAT,
            ApiKey.STREAMS_GROUP_HEARTBEAT);

    private final Cluster cluster;
    private final When start;
    private final Account account;
    private final ClientBeans beans = ClientBeans.read();
    private final Set<String> connected;
    private final List<ClientProfile> silent;

    /**
     * Looks for the open members of groups that have fetched after one moment, and are silent since a later one. Other consumers may read
     * only once, as those do with which Kafka Streams restores its state.
     *
     * @param isOfTest tells the ids of the test's own consumers, which are left out
     */
    ReaderAudit(Cluster cluster, When start, When back, Predicate<String> isOfTest) {
        this.cluster = cluster;
        this.connected = ClusterAccount.connected(cluster);
        this.start = start;
        this.account = ClusterAccount.of(cluster);
        this.silent = account.clients().values().stream()
                .filter(client -> beans.clientIds().contains(client.id()) || connected.contains(client.id()))
                .filter(client -> hasSent(client, Stream.of(ApiKey.FETCH, ApiKey.SHARE_FETCH), start))
                .filter(client -> !hasSent(client, OF_A_POLL.stream(), back) && !isPaused(client, back))
                .filter(client -> !isOfTest.test(client.id()))
                .filter(client -> OF_A_MEMBER.stream().anyMatch(client::hasSent)
                        || asMember(client).findAny().isPresent())
                .toList();
    }

    boolean areAllBack() {
        return silent.isEmpty();
    }

    /** Returns true if a silent consumer has got records that it has not tried to commit. It may be blocked in its work on them. */
    boolean mayBeAtWork() {
        return silent.stream()
                .anyMatch(client -> account.deliveries().stream()
                        .filter(delivery -> delivery.clientId().equals(client.id()) && start.isBefore(delivery.when()))
                        .anyMatch(delivery -> client.askedCommit(delivery.partition())
                                .filter(asked -> asked.offset() >= delivery.endOffset())
                                .isEmpty()));
    }

    private static boolean hasSent(ClientProfile client, Stream<ApiKey> apis, When since) {
        return apis.flatMap(api -> client.last(api).stream()).anyMatch(since::isBefore);
    }

    /** Returns true if a consumer polls and reaches a broker. It may have nothing to fetch. */
    private boolean isPaused(ClientProfile client, When back) {
        Long polledAfter = beans.polledAfterNanos().get(client.id());
        return polledAfter != null
                && polledAfter - back.nanos() > 0
                && (back.isBefore(client.lastSeen()) || connected.contains(client.id()));
    }

    List<AuditFinding> stuck(Duration waited) {
        return silent.stream()
                .filter(client ->
                        !isIdleMember(client) && doubtAbout(client, waited).isEmpty())
                .map(
                        client -> new AuditFinding(
                                AuditFinding.Type.STUCK,
                                new Target.Reader(client.id(), client.groupId(), ""),
                                1,
                                "The consumer [" + client.id() + "] is still open, and has not fetched for "
                                        + waited.toSeconds() + " s after the brokers were back.",
                                "Look for an exception that has ended its thread, for example from a commit, and let it poll on."))
                .toList();
    }

    /** Returns a sentence for each silent consumer that may be in order. */
    List<String> gaps(Duration waited) {
        return silent.stream()
                .filter(client -> !isIdleMember(client))
                .flatMap(client -> doubtAbout(client, waited).stream()
                        .map(doubt -> "The consumer [" + client.id() + "] has not fetched for " + waited.toSeconds()
                                + " s after the brokers were back. It may be " + doubt + "."))
                .toList();
    }

    private Optional<String> doubtAbout(ClientProfile client, Duration waited) {
        if (!beans.clientIds().contains(client.id())) {
            return Optional.of("paused, which only the MBeans of a consumer in this JVM show");
        }
        return client.awaitsFetch() && client.fetchMaxWaitMs() >= waited.toMillis()
                ? Optional.of("waiting for the end of its fetch.max.wait.ms")
                : Optional.empty();
    }

    /** Returns true for a member without partitions, which may wait in one long poll. */
    private boolean isIdleMember(ClientProfile client) {
        return asMember(client).anyMatch(member -> member.assigned().isEmpty());
    }

    private Stream<GroupState.Member> asMember(ClientProfile client) {
        return Stream.of(client.groupId())
                .filter(groupId -> !groupId.isEmpty())
                .flatMap(groupId -> cluster.group(groupId).snapshotIfPresent().stream())
                .flatMap(group -> group.members().stream())
                .filter(member -> member.clientId().equals(client.id()));
    }

    /** Returns the consumers that have gone back to their group's commit. After an aborted transaction, that repeats no output. */
    static List<AuditFinding> repeats(Account account, When start) {
        Set<String> transactional = account.commits().stream()
                .filter(Commit::isTransactional)
                .map(Commit::groupId)
                .collect(Collectors.toSet());
        Map<List<Object>, List<Delivery>> deliveries = account.deliveries().stream()
                .collect(Collectors.groupingBy(delivery -> List.of(delivery.groupId(), delivery.partition())));
        return account.seeks().stream()
                .filter(seek -> start.isBefore(seek.when())
                        && seek.origin() != Seek.Origin.OWN
                        && !seek.groupId().isEmpty()
                        && !transactional.contains(seek.groupId()))
                .filter(seek -> deliveries.getOrDefault(List.of(seek.groupId(), seek.partition()), List.of()).stream()
                        .anyMatch(first -> first.when().isBefore(seek.when()) && first.covers(seek.offset())))
                .map(seek -> new AuditFinding(
                        AuditFinding.Type.REPEATED,
                        new Target.Reader(seek.clientId(), seek.groupId(), ""),
                        1,
                        "Group [" + seek.groupId() + "] has read " + seek.partition() + " from offset " + seek.offset()
                                + " again.",
                        "Make its listener idempotent."))
                .toList();
    }
}
