package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.clients.LocalClients;
import io.tidemark.internal.nodes.account.Account.Reader;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.observe.quiet.Obstacle.Kind;
import io.tidemark.internal.observe.quiet.Route.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds members that may still work on records which their group has given to another member since. The other member's commit says
 * nothing about them.
 *
 * @param connected the ids of the clients that have a connection
 */
record FormerMembers(GroupTrail trail, LocalClients local, Set<String> connected) {
    List<Obstacle> atWork(TopicPartition partition, List<Entry> records) {
        List<Delivery> deliveries = trail.deliveries(partition);
        Map<String, Delivery> lastByClient = new LinkedHashMap<>();
        deliveries.forEach(sent -> lastByClient.put(sent.clientId(), sent));
        if (lastByClient.size() < 2) {
            return List.of();
        }
        NavigableSet<Long> offsets = records.stream().map(Entry::offset).collect(Collectors.toCollection(TreeSet::new));
        ClientBeans beans = ClientBeans.read();
        List<Obstacle> open = new ArrayList<>();
        for (String clientId : lastByClient.keySet()) {
            // The last delivery may have held only a transaction marker.
            Delivery last = deliveries.stream()
                    .filter(sent -> sent.clientId().equals(clientId)
                            && !offsets.subSet(sent.fromOffset(), sent.endOffset())
                                    .isEmpty())
                    .reduce((earlier, later) -> later)
                    .orElse(null);
            if (last == null) {
                continue;
            }
            long offset = offsets.headSet(last.endOffset(), false).last();
            deliveries.stream()
                    .filter(again -> !again.clientId().equals(clientId)
                            && again.covers(offset)
                            && last.when().isBefore(again.when()))
                    .findFirst()
                    .filter(again -> mayWork(last, offset, again.when(), beans))
                    .ifPresent(
                            again -> open.add(
                                    new Obstacle(
                                            Kind.FORMER_MEMBER,
                                            clientId,
                                            "consumer " + clientId + " may still work on the record at offset " + offset
                                                    + " of "
                                                    + partition + ". Group "
                                                    + trail.group().groupId() + " has given it to "
                                                    + again.clientId()
                                                    + " too, and the first consumer has not polled or committed"
                                                    + " since. If the test has abandoned that consumer, call its close() before this assertion")));
        }
        return open;
    }

    private boolean mayWork(Delivery sent, long offset, When takeover, ClientBeans beans) {
        String id = sent.clientId();
        ClientProfile client = trail.account().client(id);
        boolean isAlive = connected.contains(id) || beans.clientIds().contains(id);
        // The classic protocol joins only in a poll. The newer ones also join in the background.
        boolean hasJoinedInPoll = trail.hasMember(id)
                && client.last(ApiKey.JOIN_GROUP).filter(sent.when()::isBefore).isPresent();
        if (!isAlive
                || local.isIdle(id)
                || !client.hasSent(ApiKey.JOIN_GROUP, ApiKey.CONSUMER_GROUP_HEARTBEAT, ApiKey.STREAMS_GROUP_HEARTBEAT)
                || hasJoinedInPoll
                || trail.hasAskedToCommit(client, sent.partition(), offset, sent.when())
                || hasUnsubscribed(client, sent.when())) {
            return false;
        }
        Long polledAfter = local.lastPollNanos(id).isPresent()
                ? Long.valueOf(local.lastPollNanos(id).getAsLong())
                : beans.polledAfterNanos().get(id);
        if (polledAfter == null) {
            return !trail.hasMember(id);
        }
        // A consumer that does not know of its removal yet still gets the records that it has fetched from its polls.
        boolean hasRecordsLeft = !trail.hasMember(id)
                && connected.contains(id)
                && trail.account().positions().getOrDefault(new Reader(id, sent.partition()), 0L) <= offset;
        return hasRecordsLeft || polledAfter - takeover.nanos() < 0;
    }

    /** A consumer leaves in the background only when {@code max.poll.interval.ms} has passed, at least since it has joined. */
    private boolean hasUnsubscribed(ClientProfile client, When after) {
        return trail.account()
                .milestones(Milestone.Type.LEFT)
                .anyMatch(left -> left.clientId().equals(client.id())
                        && after.isBefore(left.when())
                        && client.lastJoin().isBefore(left.when())
                        && client.lastJoin().msUntil(left.when()) < client.pollIntervalMs());
    }
}
