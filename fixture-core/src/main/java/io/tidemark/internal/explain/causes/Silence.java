package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes a client that the brokers no longer hear from. They see the silence, and never its reason. */
final class Silence {
    static final String NO_CONNECTION =
            "It has no connection. It may have been closed, its thread may have died of an exception, or it may not reach the brokers";

    /** A consumer whose next fetch was overdue by more than this had stopped before the fault. */
    private static final int OVERDUE_MS = 2_000;

    private static final String MOVED = "moved to another address";

    /** The faults that take a broker from its clients, by the first word of their events. */
    private static final Map<String, String> OUTAGES = Map.of(
            "killed",
            "was killed",
            "stopped",
            "was stopped",
            "paused",
            "was paused",
            "vanished",
            "vanished",
            "lost",
            "lost its power",
            "refuses",
            "began to refuse connections",
            "moves",
            MOVED);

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
                .filter(event -> event.subject().matches("broker \\d+")
                        && OUTAGES.containsKey(firstWord(event))
                        && event.timestampMs() >= lastContactMs
                        && mayNeed(
                                facts, client, Integer.parseInt(event.subject().substring("broker ".length()))))
                .toList();
        if (since.isEmpty()
                || wasGoneBefore(facts, client, since.get(0))
                || (client.hasSent(ApiKey.FETCH)
                        && since.get(0).timestampMs() - last.timeMs() > client.fetchMaxWaitMs() + OVERDUE_MS)) {
            return Optional.empty();
        }
        // A move begins with a stop, which alone would not explain a lasting silence.
        Optional<TimelineEvent> move = since.stream()
                .filter(event -> MOVED.equals(OUTAGES.get(firstWord(event))))
                .findFirst();
        TimelineEvent fault = move.orElse(since.get(0));
        return Optional.of(Words.client(client.id()) + " has sent no "
                + (client.lastSeen().timeMs() <= fault.timestampMs() ? "request" : "fetch") + " since "
                + fault.subject() + " " + OUTAGES.get(firstWord(fault))
                + (facts.isEarlier(fault) ? " before this test" : "")
                + (move.isPresent()
                        ? ". It may know only old addresses: see metadata.recovery.strategy and chaos.bootstrapAddress(). "
                        : ". It may still wait for that broker. "));
    }

    /** Returns true if each connection of a client had ended before a fault. A stop ends them itself, ahead of its event. */
    private static boolean wasGoneBefore(Facts facts, ClientProfile client, TimelineEvent fault) {
        long opened = facts.events(Kind.CONNECTION)
                .filter(event -> event.text().equals(client.id() + " connects"))
                .count();
        long ended = facts.events(Kind.CONNECTION)
                .filter(event -> event.timestampMs() <= fault.timestampMs()
                        && (event.text().equals(client.id() + " is gone")
                                || event.text().startsWith(client.id() + " is lost: ")))
                .count();
        return opened > 0 && ended == opened && !firstWord(fault).equals("stopped");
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
                        && event.text().contains(" of " + Words.client(client.id()) + " to node "))
                .findFirst()
                .map(event -> "A fault of " + (facts.isEarlier(event) ? "an earlier" : "the")
                        + " test has hit one of the last requests of " + Words.client(client.id()) + ". " + event.text()
                        + " ");
    }

    private static String firstWord(TimelineEvent event) {
        return event.text().split(" ", 2)[0];
    }
}
