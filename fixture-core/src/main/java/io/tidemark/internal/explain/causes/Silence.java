package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.TestTimeline.actionOf;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.state.EventDetail;
import io.tidemark.state.EventDetail.Action;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes a client that the brokers no longer hear from. They see the silence, and never its reason. */
final class Silence {
    static final String NO_CONNECTION =
            "It has no connection. It may have been closed, its thread may have died of an exception, or it may not reach the brokers";

    /** A consumer whose next fetch was overdue by more than this had stopped before the fault. */
    private static final int OVERDUE_MS = 2_000;

    /** The faults that take a broker from its clients, each with its words in a finding. */
    private static final Map<Action, String> OUTAGES = Map.of(
            Action.KILL, "was killed",
            Action.STOP, "was stopped",
            Action.PAUSE, "was paused",
            Action.VANISH, "vanished",
            Action.POWER_LOSS, "lost its power",
            Action.REFUSE_CONNECTIONS, "began to refuse connections",
            Action.MOVE, "moved to another address");

    private Silence() {}

    /** Returns sentences about the fault of the test that precedes the silence, to begin a finding with; empty if there is none. */
    static String faultBefore(Facts facts, ClientProfile client) {
        When last = client.last(ApiKey.FETCH).orElse(client.lastSeen());
        boolean hasLeft = facts.account
                .milestones(Milestone.Type.LEFT)
                .anyMatch(left ->
                        left.clientId().equals(client.id()) && client.lastJoin().isBefore(left.when()));
        List<TimelineEvent> faults = facts.events(Kind.FAULT)
                .filter(event -> event.timestampMs() <= facts.account.now().timeMs())
                .toList();
        return hasLeft
                ? ""
                : outage(facts, faults, client, last)
                        .or(() -> faultOfRequests(facts, client, last))
                        .orElse("");
    }

    private static Optional<String> outage(Facts facts, List<TimelineEvent> faults, ClientProfile client, When last) {
        long lastContactMs = facts.account.deliveries().stream()
                .filter(sent -> sent.clientId().equals(client.id()))
                .mapToLong(sent -> sent.when().timeMs())
                .reduce(last.timeMs(), Math::max);
        List<TimelineEvent> since = faults.stream()
                .filter(event -> OUTAGES.containsKey(actionOf(event))
                        && event.timestampMs() >= lastContactMs
                        && TestTimeline.brokerOf(event).stream().anyMatch(brokerId -> mayNeed(facts, client, brokerId)))
                .toList();
        if (since.isEmpty()
                || wasGoneBefore(facts, client, since.getFirst())
                || (client.hasSent(ApiKey.FETCH)
                        && since.getFirst().timestampMs() - last.timeMs() > client.fetchMaxWaitMs() + OVERDUE_MS)) {
            return Optional.empty();
        }
        // A move begins with a stop, which alone would not explain a lasting silence.
        Optional<TimelineEvent> move =
                since.stream().filter(event -> actionOf(event) == Action.MOVE).findFirst();
        TimelineEvent fault = move.orElse(since.getFirst());
        return Optional.of(Words.client(client.id()) + " has sent no "
                + (client.lastSeen().timeMs() <= fault.timestampMs() ? "request" : "fetch") + " since "
                + fault.subject() + " " + OUTAGES.get(actionOf(fault))
                + (facts.isEarlier(fault) ? " before this test" : "")
                + (move.isPresent()
                        ? ". It may know only old addresses: see metadata.recovery.strategy and chaos.bootstrapAddress(). "
                        : ". It may still wait for that broker. "));
    }

    /** Returns true if each connection of a client had ended before a fault. A stop ends them itself, ahead of its event. */
    private static boolean wasGoneBefore(Facts facts, ClientProfile client, TimelineEvent fault) {
        long opened = connectionsOf(facts, client, true).count();
        long ended = connectionsOf(facts, client, false)
                .filter(event -> event.timestampMs() <= fault.timestampMs())
                .count();
        return opened > 0 && ended == opened && actionOf(fault) != Action.STOP;
    }

    private static Stream<TimelineEvent> connectionsOf(Facts facts, ClientProfile client, boolean isOpen) {
        return facts.events(Kind.CONNECTION)
                .filter(event -> event.detail() instanceof EventDetail.Connection connection
                        && connection.clientId().equals(client.id())
                        && connection.isOpen() == isOpen);
    }

    /** The outage of a broker that is only a follower does not explain a client's silence. */
    private static boolean mayNeed(Facts facts, ClientProfile client, int brokerId) {
        return client.hasNeeded(brokerId)
                || !client.hasKnownTopics()
                || facts.events(Kind.LEADER)
                        .filter(event -> event.leader().orElse(-1) == brokerId)
                        .map(event -> event.subject().replaceFirst("-\\d+$", ""))
                        .anyMatch(client.topics()::contains);
    }

    /** A broker sees the request that such a fault holds or swallows, so that request is the client's last one. */
    private static Optional<String> faultOfRequests(Facts facts, ClientProfile client, When last) {
        return facts.events(Kind.TRIGGERED)
                .filter(event -> event.timestampMs() >= last.timeMs()
                        && event.detail() instanceof EventDetail.Trigger trigger
                        && trigger.clientId().equals(Optional.of(client.id())))
                .findFirst()
                .map(event -> "A fault of " + (facts.isEarlier(event) ? "an earlier" : "the")
                        + " test has hit one of the last requests of " + Words.client(client.id()) + ". " + event.text()
                        + " ");
    }
}
