package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.faults.network.ClientActivity;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.clients.LocalClients;
import io.tidemark.internal.clients.SendBuffer;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.internal.observe.quiet.Obstacle.Kind;
import io.tidemark.internal.observe.quiet.Obstacle.Weight;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds sends that have not arrived. No broker can know of a record that waits in a producer, so it asks the producers.
 *
 * @param matters tells the output, and the topics that are read
 */
record OpenSends(LocalClients local, ProofScope scope, Predicate<String> matters) {
    List<Obstacle> of(Supplier<Account> accounts, Set<String> connected, List<SubscribedGroup> groups) {
        ClientBeans beans = ClientBeans.read();
        Map<String, Boolean> isHolding = new TreeMap<>();
        for (SendBuffer buffer : local.buffers()) {
            isHolding.merge(buffer.clientId(), buffer.holdsRecords(), Boolean::logicalOr);
        }
        beans.buffers()
                .forEach(buffer -> isHolding.merge(buffer.clientId(), buffer.holdsRecords(), Boolean::logicalOr));
        // It is read after the buffers, so that it has the answer to each send that has ended.
        Account account = accounts.get();

        List<Obstacle> open = new ArrayList<>(refused(account));
        isHolding.forEach((clientId, holds) -> {
            ClientProfile client = account.client(clientId);
            boolean isOfCluster =
                    connected.contains(clientId) || account.clients().containsKey(clientId);
            if ((holds && isOfCluster) || client.owesSplitBatch()) {
                open.add(new Obstacle(
                        Kind.HOLDS_RECORDS,
                        clientId,
                        "producer " + clientId + " holds records that no broker has acknowledged yet, "
                                + (holds
                                        ? "for example because of linger.ms"
                                        : "in the parts of a batch that was too large"),
                        weightOf(client)));
            }
        });

        // A transaction is only committed when all its sends have arrived.
        Map<String, Boolean> isLastCommitTransactional = new HashMap<>();
        account.commits().forEach(commit -> isLastCommitTransactional.put(commit.groupId(), commit.isTransactional()));
        List<SubscribedGroup> withoutTransactions = groups.stream()
                .filter(group ->
                        !isLastCommitTransactional.getOrDefault(group.state().groupId(), false))
                .toList();
        for (String clientId : new TreeSet<>(connected)) {
            ClientProfile client = account.client(clientId);
            boolean isElsewhere = !beans.clientIds().contains(clientId) && !local.hasConsumer(clientId);
            boolean maySend = client.hasSent(ApiKey.PRODUCE, ApiKey.INIT_PRODUCER_ID)
                    || (isElsewhere && client.groupId().isEmpty() && !client.hasSent(ApiKey.FETCH));
            boolean isHiddenProducer = maySend
                    && !isHolding.containsKey(clientId)
                    && client.topics().stream().anyMatch(this::isWrittenByApplication);
            // The producer of another process may have the same id as one in this JVM, or may not have connected yet.
            boolean isHiddenReader = isElsewhere
                    && local.applications().isEmpty()
                    && withoutTransactions.stream()
                            .filter(group -> !group.topics().isEmpty())
                            .flatMap(group -> group.state().members().stream())
                            .anyMatch(member -> member.clientId().equals(clientId));
            if (isHiddenReader || (isHiddenProducer && !withoutTransactions.isEmpty())) {
                open.add(
                        new Obstacle(
                                Kind.HIDDEN_CLIENT,
                                clientId,
                                "Tidemark cannot see whether the application with the client [" + clientId
                                        + "] still holds records, because it runs in another process or has no JMX metrics. Run it in this JVM with Kafka's JmxReporter."
                                        + " If it awaits its sends before it commits, you can use assertThat(cluster).eventually().isQuiet() instead"));
            }
        }
        return open;
    }

    /** Names the requests that can change something and have no response yet. The state of a group shows those of its members. */
    List<Obstacle> pending(Account account, SortedMap<Integer, ClientActivity> activities) {
        List<Obstacle> open = new ArrayList<>();
        activities.forEach((broker, activity) -> activity.connections().forEach(connection -> {
            ClientProfile client = account.client(connection.clientId());
            if (!client.hasSent(ApiKey.JOIN_GROUP) || client.hasSent(ApiKey.PRODUCE)) {
                OpenWork.ofPendingChange(broker, connection)
                        .ifPresent(
                                text -> open.add(new Obstacle(Kind.BUSY_CLIENT, client.id(), text, weightOf(client))));
            }
        }));
        return open;
    }

    /** A producer asks for the metadata of a topic before it accepts a record for it. */
    private Weight weightOf(ClientProfile client) {
        if (!client.hasKnownTopics() || client.topics().stream().anyMatch(matters)) {
            return Weight.BETWEEN;
        }
        return scope.groups().isEmpty() ? Weight.BESIDE : Weight.LEFT_OVER;
    }

    private boolean isWrittenByApplication(String topic) {
        return matters.test(topic) && !topic.equals(scope.inputs().getFirst());
    }

    private List<Obstacle> refused(Account account) {
        Map<TopicPartition, Write> newest = new LinkedHashMap<>();
        account.writes().stream()
                .filter(write -> scope.isInTest().test(write.when())
                        && isWrittenByApplication(write.partition().topic()))
                .forEach(write -> newest.put(write.partition(), write));
        return newest.values().stream()
                .filter(write ->
                        write.transactionalId().isEmpty() && write.error() != null && write.error() != ErrorCode.NONE)
                .map(write -> new Obstacle(
                        Kind.REFUSED_WRITE,
                        write.clientId(),
                        "producer " + write.clientId() + " has sent records to " + write.partition()
                                + ", and the broker has refused them with " + write.error()))
                .toList();
    }
}
