package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.injection.FaultName.Link;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Up to three events of a consumer group, each of which meets one member while its work is in the same state. */
record RebalanceSequence(Work work, List<Event> events) {
    private static final int MOST_EVENTS = 3;

    /** The state of the member's work. More input waits behind it. */
    enum Work {
        /** Its records are all from the first partition that has input. An assignor moves either that one or the last. */
        OF_FIRST_PARTITION("with records of the first partition during", "its %s for the first partition is under way"),
        OF_LAST_PARTITION("with records of the last partition during", "its %s for the last partition is under way"),
        IN_PROGRESS("during", "its %s is under way"),
        FAILING("during a failing", "its %s fails again and again"),
        /** It has fetched records, and has not begun to write them. */
        FETCHED("right after", "the records of a %s wait");

        private final String link;
        private final String clause;

        Work(String link, String clause) {
            this.link = link;
            this.clause = clause;
        }

        boolean isOfOnePartition() {
            return this == OF_FIRST_PARTITION || this == OF_LAST_PARTITION;
        }
    }

    /** What happens in the group. */
    enum Event {
        JOIN("a join", "another member joins"),
        LEAVE("a leave", "another member leaves"),
        EVICTION("an eviction", "the application is evicted from its group"),
        IDLE_REBALANCE("an idle rebalance", "the group rebalances and nothing moves"),
        LATE_REQUEST("a late group request", "a request of a rebalance is late"),
        LOST_LOCK("a lost lock", "the locks of the records expire"),
        LOST_ACKNOWLEDGEMENT("a lost acknowledgement", "an acknowledgement is lost");

        final String noun;
        private final String clause;

        Event(String noun, String clause) {
            this.noun = noun;
            this.clause = clause;
        }

        boolean isOfPeer() {
            return this == JOIN || this == LEAVE;
        }

        boolean isPossibleIn(Membership group, boolean hasPeers) {
            return switch (this) {
                case JOIN, LEAVE -> hasPeers && group != Membership.NONE;
                case EVICTION -> group != Membership.NONE;
                // The members of other groups do not notice a rebalance in which nothing moves.
                case IDLE_REBALANCE -> group == Membership.CLASSIC;
                case LATE_REQUEST -> group == Membership.CLASSIC || group == Membership.INCREMENTAL;
                case LOST_LOCK, LOST_ACKNOWLEDGEMENT -> group == Membership.SHARE;
            };
        }
    }

    static RebalanceSequence of(Work work, Event... events) {
        return new RebalanceSequence(work, List.of(events));
    }

    /** Returns all sequences, the shortest first. */
    static List<RebalanceSequence> all() {
        // Work that fails may do harm without any event.
        List<RebalanceSequence> all = new ArrayList<>(List.of(of(Work.FAILING)));
        List<RebalanceSequence> longest =
                Stream.of(Work.values()).map(RebalanceSequence::of).toList();
        for (int length = 1; length <= MOST_EVENTS; length++) {
            longest = longest.stream()
                    .flatMap(one -> Stream.of(Event.values()).map(one::then))
                    .filter(RebalanceSequence::isValid)
                    .toList();
            all.addAll(longest);
        }
        return all;
    }

    private RebalanceSequence then(Event next) {
        return new RebalanceSequence(
                work, Stream.concat(events.stream(), Stream.of(next)).toList());
    }

    /** The other members join and leave in turn. Only a join decides whether one partition stays or moves. */
    private boolean isValid() {
        List<Event> ofPeers = events.stream().filter(Event::isOfPeer).toList();
        return IntStream.range(1, ofPeers.size()).allMatch(i -> ofPeers.get(i) != ofPeers.get(i - 1))
                && Stream.of(Membership.values()).anyMatch(group -> isPossibleIn(group, true))
                && (!work.isOfOnePartition() || events.equals(List.of(Event.JOIN)));
    }

    boolean isPossibleIn(Membership group, boolean hasPeers) {
        return !events.isEmpty()
                && events.stream().allMatch(event -> event.isPossibleIn(group, hasPeers))
                && (group != Membership.SHARE || !work.isOfOnePartition());
    }

    /** Returns true if the other members have to be away at its beginning. */
    boolean beginsAlone() {
        return events.stream().filter(Event::isOfPeer).findFirst().orElse(Event.LEAVE) == Event.JOIN;
    }

    /** Returns true if nothing fails in it, and the member sees only what other members cause when they join and leave. */
    boolean isOfDeployment() {
        return work != Work.FAILING
                && events.stream()
                        .allMatch(event ->
                                event.isOfPeer() || event == Event.IDLE_REBALANCE || event == Event.LATE_REQUEST);
    }

    /** Returns true if it is another sequence without some of its events. */
    boolean isPartOf(RebalanceSequence longer) {
        int found = 0;
        for (Event event : longer.events) {
            found += found < events.size() && events.get(found) == event ? 1 : 0;
        }
        return work == longer.work && found == events.size() && found < longer.events.size();
    }

    FaultName name() {
        if (events.isEmpty()) {
            return new FaultName("a run of errors", "run of errors", Link.OF, work.clause);
        }
        String nouns = events.stream().map(event -> event.noun).collect(Collectors.joining(", then "));
        String clauses = events.stream().map(event -> event.clause).collect(Collectors.joining(", and then "));
        String name = nouns + " " + work.link;
        return new FaultName(name, name, Link.NONE, clauses + " while " + work.clause);
    }
}
