package io.tidemark.chaos.internal.engine.injection;

import static io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Event.EVICTION;
import static io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Event.IDLE_REBALANCE;
import static io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Event.JOIN;
import static io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Event.LATE_REQUEST;
import static io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Event.LEAVE;

import io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Event;
import io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Work;
import io.tidemark.chaos.internal.engine.injection.StepFault.Trait;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.requests.ClientFault;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a fault of each {@link RebalanceSequence}, and chooses those that a verdict tries. */
final class Rebalances {
    /**
     * Each event meets each state of the work, and each two events share a sequence. A later rebalance may repair what an earlier one has
     * done, so each event is also the last one once.
     */
    private static final List<RebalanceSequence> COVER = List.of(
            RebalanceSequence.of(Work.OF_FIRST_PARTITION, JOIN),
            RebalanceSequence.of(Work.OF_LAST_PARTITION, JOIN),
            RebalanceSequence.of(Work.FAILING, JOIN),
            RebalanceSequence.of(Work.FAILING, LEAVE),
            RebalanceSequence.of(Work.FAILING, EVICTION),
            RebalanceSequence.of(Work.FAILING, IDLE_REBALANCE),
            RebalanceSequence.of(Work.FAILING, LATE_REQUEST),
            RebalanceSequence.of(Work.IN_PROGRESS, JOIN, LEAVE, IDLE_REBALANCE),
            RebalanceSequence.of(Work.IN_PROGRESS, EVICTION, LATE_REQUEST, LEAVE),
            RebalanceSequence.of(Work.IN_PROGRESS, JOIN, IDLE_REBALANCE, EVICTION),
            RebalanceSequence.of(Work.IN_PROGRESS, IDLE_REBALANCE, JOIN, LATE_REQUEST),
            RebalanceSequence.of(Work.FETCHED, LEAVE, JOIN),
            RebalanceSequence.of(Work.FETCHED, EVICTION, IDLE_REBALANCE),
            RebalanceSequence.of(Work.FETCHED, LATE_REQUEST));

    /** The events that only a share group has take the places of those that it lacks. */
    private static final Map<Event, Event> IN_SHARE_GROUP =
            Map.of(IDLE_REBALANCE, Event.LOST_LOCK, LATE_REQUEST, Event.LOST_ACKNOWLEDGEMENT);

    private final boolean triesAll;
    private final Set<ClientFault> chosen;
    private final Map<List<Object>, Set<RebalanceSequence>> covers = new HashMap<>();
    private final Map<RebalanceSequence, StepFault> faults = new LinkedHashMap<>();

    /** @param chosen the kinds of faults that the test asks for */
    Rebalances(boolean triesAll, Set<ClientFault> chosen) {
        this.chosen = chosen;
        this.triesAll = triesAll;
        RebalanceSequence.all().forEach(sequence -> faults.put(sequence, faultOf(sequence)));
    }

    /** Returns the faults of all sequences, the shortest first. Only the chosen ones have steps that are worth a trial. */
    Stream<StepFault> faults() {
        return faults.values().stream();
    }

    /** Returns the fixed list for a kind of group. Events that cannot happen in it are dropped. */
    static Set<RebalanceSequence> coverOf(Membership group, boolean hasPeers) {
        return COVER.stream()
                .map(one -> new RebalanceSequence(
                        group == Membership.SHARE && one.work().isOfOnePartition() ? Work.IN_PROGRESS : one.work(),
                        one.events().stream()
                                .map(event ->
                                        group == Membership.SHARE ? IN_SHARE_GROUP.getOrDefault(event, event) : event)
                                .filter(event -> event.isPossibleIn(group, hasPeers))
                                .toList()))
                .filter(one -> !one.events().isEmpty())
                .collect(Collectors.toSet());
    }

    private StepFault faultOf(RebalanceSequence sequence) {
        boolean isFetched = sequence.work() == Work.FETCHED;
        Trait[] traits = Stream.concat(
                        Stream.of(Trait.REBALANCES, Trait.SEQUENCE),
                        Stream.concat(
                                Stream.of(Trait.REFUSES).filter(_ -> sequence.work() == Work.FAILING),
                                Stream.of(Trait.OF_DEPLOYMENT).filter(_ -> sequence.isOfDeployment())))
                .toArray(Trait[]::new);
        return new StepFault(
                        ClientFault.REBALANCE,
                        sequence.name(),
                        Zombie.NEEDS,
                        isFetched ? Step::isFetch : Step::isOutput,
                        traits)
                .at((profile, possible) -> isChosen(sequence, profile)
                        ? possible.filter(step -> sequence.work() != Work.FAILING || mayFail(step, profile.cycle()))
                                .limit(1)
                        : Stream.empty())
                .shortenedTo(() -> faults.entrySet().stream()
                        .filter(other -> other.getKey().isPartOf(sequence))
                        .map(Map.Entry::getValue)
                        .toList())
                .running((profile, injector) -> new RebalanceCourse(sequence, profile, injector))
                .curingLoss(_ -> sequence.events().isEmpty() ? Cure.UNLIMITED_RETRIES : Cure.HANDLE_REVOCATION)
                .curing((seen, usual) -> sequence.events().contains(EVICTION) && hasRejoinedInTransaction(seen)
                        ? Cure.METADATA_OF_POLL
                        : usual);
    }

    /** With the right offsets and a generation in each transaction, only a newer epoch lets an evicted member commit. */
    private static boolean hasRejoinedInTransaction(Symptoms seen) {
        WorkCycle cycle = seen.cycle();
        return seen.damage() == Damage.DUPLICATED
                && cycle.membership() == Membership.INCREMENTAL
                && cycle.isAtomic()
                && cycle.has(WorkCycle.Trait.COMMITS_NEXT_OFFSET)
                && !cycle.has(WorkCycle.Trait.NO_GENERATION)
                && !cycle.has(WorkCycle.Trait.STREAMS);
    }

    private boolean isChosen(RebalanceSequence sequence, ApplicationProfile profile) {
        Membership group = profile.cycle().membership();
        if (!sequence.isPossibleIn(group, profile.hasPeers())) {
            return false;
        }
        if (sequence.work() == Work.FETCHED && !NewMembers.mayCollect(profile.cycle())) {
            return false;
        }
        return triesAll
                || covers.computeIfAbsent(List.of(group, profile.hasPeers()), _ -> coverOf(group, profile.hasPeers()))
                        .contains(sequence);
    }

    /** A test that does not ask for the errors of a step does not get them during a rebalance either. */
    private boolean mayFail(Step step, WorkCycle cycle) {
        return chosen.containsAll(errorsOf(step)) && !cycle.opaque().contains(step);
    }

    private static Set<ClientFault> errorsOf(Step step) {
        return step.isToService()
                ? Set.of(ClientFault.SERVICE_ERROR, ClientFault.SERVICE_OUTAGE)
                : Set.of(step.isInTransaction() ? ClientFault.ABORTED_TRANSACTION : ClientFault.FAILED_SEND);
    }
}
