package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.internal.audit.AuditFinding;
import io.tidemark.internal.audit.Target;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.observe.quiet.ClientBeans;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the groups whose consumers have all closed during a test. A poll loop that an exception ends usually closes its consumer, so the
 * audit does not see it as open and silent. Only a run without an incident tells whether the test has closed it.
 */
final class EndedGroups {
    private static final Duration FOR_SUCCESSOR = Duration.ofSeconds(10);

    private EndedGroups() {}

    /** Returns a finding for each such group with input that is not committed. It waits for a supervisor to open a new consumer. */
    static Stream<AuditFinding> withWorkLeft(Cluster cluster, When start) {
        return Wait.upTo(FOR_SUCCESSOR, "a new consumer")
                .every(Duration.ofMillis(100))
                .until(
                        () -> of(cluster, start, hasUncommittedInput(ClusterAccount.of(cluster)))
                                .toList(),
                        List::isEmpty)
                .stream();
    }

    /** Returns a finding for each such group that has got records since a moment, and whose last delivery a filter accepts. */
    static Stream<AuditFinding> of(Cluster cluster, When start, Predicate<Delivery> filter) {
        Account account = ClusterAccount.of(cluster);
        Set<String> open = new HashSet<>(ClientBeans.read().clientIds());
        open.addAll(ClusterAccount.connected(cluster));
        Map<String, Delivery> lastByGroup = lastDeliveries(account, start);
        account.clients().values().stream()
                .filter(client -> open.contains(client.id())
                        && client.hasSent(ApiKey.FETCH, ApiKey.JOIN_GROUP, ApiKey.CONSUMER_GROUP_HEARTBEAT))
                .forEach(client -> lastByGroup.remove(client.groupId()));
        return lastByGroup.values().stream()
                .filter(filter)
                .map(
                        last -> new AuditFinding(
                                AuditFinding.Type.STUCK,
                                new Target.Reader(last.clientId(), last.groupId(), ""),
                                1,
                                "The consumer [" + last.clientId()
                                        + "] has closed with input that is not committed, and none has taken its place within 10 s. Without an incident, it stays open.",
                                "Look for an exception that has ended its loop, for example from a commit, and let it poll on."));
    }

    /** Returns the last delivery to each group since a moment. */
    static Map<String, Delivery> lastDeliveries(Account account, When start) {
        return account.deliveries().stream()
                .filter(delivery -> start.isBefore(delivery.when()))
                .collect(Collectors.toMap(
                        Delivery::groupId, delivery -> delivery, (earlier, later) -> later, LinkedHashMap::new));
    }

    static Predicate<Delivery> hasUncommittedInput(Account account) {
        return last -> account.commits().stream()
                .noneMatch(commit -> commit.groupId().equals(last.groupId())
                        && commit.partition().equals(last.partition())
                        && commit.offset() > last.fromOffset());
    }
}
