package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.clients.LocalClients;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.nodes.account.Account.Reader;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.observe.quiet.Obstacle.Kind;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds members that may still work on records which their group has given to another member since. The other member's commit says
 * nothing about them.
 *
 * @param connected the ids of the clients that have a connection
 */
record FormerMembers(GroupTrail trail, LocalClients local, Set<String> connected, Supplier<ClientBeans> clientBeans) {
    List<Obstacle> atWork(TopicPartition partition, RecordScan records) {
        List<Delivery> deliveries = trail.deliveries(partition);
        Map<String, Delivery> lastByClient = new LinkedHashMap<>();
        deliveries.forEach(sent -> lastByClient.put(sent.clientId(), sent));
        if (lastByClient.size() < 2) {
            return List.of();
        }
        List<Obstacle> open = new ArrayList<>();
        for (String clientId : lastByClient.keySet()) {
            Received received = mayBeTakenOver(deliveries, clientId)
                    ? lastRecord(deliveries, clientId, records).orElse(null)
                    : null;
            if (received == null) {
                continue;
            }
            Delivery last = received.delivery();
            long offset = received.offset();
            deliveries.stream()
                    .filter(again -> !again.clientId().equals(clientId)
                            && again.covers(offset)
                            && last.when().isBefore(again.when()))
                    .findFirst()
                    .filter(again -> mayWork(last, offset, again.when(), clientBeans.get()))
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

    private record Received(Delivery delivery, long offset) {}

    /** Returns false if no other client has received offsets below those of this one after it, which saves reading the log. */
    private static boolean mayBeTakenOver(List<Delivery> deliveries, String clientId) {
        long endOffset = 0;
        for (Delivery sent : deliveries) {
            if (sent.clientId().equals(clientId)) {
                endOffset = Math.max(endOffset, sent.endOffset());
            } else if (sent.fromOffset() < endOffset) {
                return true;
            }
        }
        return false;
    }

    /** Returns the last record that a client has received. Its last delivery may have held only a transaction marker. */
    private static Optional<Received> lastRecord(List<Delivery> deliveries, String clientId, RecordScan records) {
        for (int index = deliveries.size() - 1; index >= 0; index--) {
            Delivery sent = deliveries.get(index);
            Optional<ReplicaRecord> last = sent.clientId().equals(clientId)
                    ? Route.last(records.from(sent.fromOffset()), sent.endOffset())
                    : Optional.empty();
            if (last.isPresent()) {
                return Optional.of(new Received(sent, last.get().offset()));
            }
        }
        return Optional.empty();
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
