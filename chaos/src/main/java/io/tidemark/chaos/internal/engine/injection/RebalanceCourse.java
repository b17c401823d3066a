package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.internal.engine.injection.Reactions.Reaction;
import io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Event;
import io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Work;
import io.tidemark.chaos.internal.engine.traffic.GroupActivity;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.chaos.internal.proxy.Gateways;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Plays one {@link RebalanceSequence}. The instance that comes to the step is the disturbed member. Its peers get no input meanwhile, so
 * that they repair nothing. A peer leaves when its session is ended and its requests to the group are held, and joins when these arrive.
 */
final class RebalanceCourse implements Course {
    /** How long a request stays late after the work. A cooperative member works in a rebalance, and may commit that on a timer. */
    private static final Duration UNTIL_LATE_COMMIT = Duration.ofSeconds(1);

    private final RebalanceSequence sequence;
    private final FaultInjector injector;
    private final Gateways gateways;
    private final Membership membership;
    private final List<GatedMember> members;
    private volatile @Nullable WorkState state;

    RebalanceCourse(RebalanceSequence sequence, ApplicationProfile profile, FaultInjector injector) {
        this.sequence = sequence;
        this.injector = injector;
        this.gateways = injector.traffic.gateways();
        this.membership = profile.cycle().membership();
        if (sequence.work() == Work.FAILING
                && profile.cycle().outputs().anyMatch(step -> injector.reactions.has(Reaction.NO_RETRY, step))) {
            throw new CannotInject("the application has not tried again after an error");
        }
        if (sequence.beginsAlone()) {
            injector.waits.until(Timing.REBALANCE, () -> areGroupsStable(true));
        }
        this.members = profile.instances().stream()
                .map(instance -> new GatedMember(instance, injector))
                .toList();
        members.forEach(member -> member.activity.disturb(member));
        if (sequence.beginsAlone()) {
            members.stream().skip(1).forEach(this::leave);
        }
        if (sequence.work().isOfOnePartition()) {
            members.getFirst().withhold(GatedMember.ALL_INPUT);
        }
    }

    private boolean areGroupsStable(boolean isPatient) {
        return injector.traffic.groups().areStable(injector.instances::isAway, isPatient);
    }

    @Override
    public void onInput() {
        if (!sequence.work().isOfOnePartition()) {
            return;
        }
        GatedMember member = members.getFirst();
        Set<String> topics = injector.workload.inputTopics();
        SortedSet<Integer> waiting = injector.workload.partitionsWithInput();
        int chosen = waiting.isEmpty()
                ? -1
                : sequence.work() == Work.OF_FIRST_PARTITION ? waiting.getFirst() : waiting.getLast();
        member.withhold((topic, index) -> chosen >= 0 && index != chosen && topics.contains(topic));
        // The records of that partition alone may have no output.
        gateways.schedule(injector.stretched(Timing.MOMENT.multipliedBy(4).plus(injector.workload.latency())), () -> {
            if (state == null) {
                member.withhold(GatedMember.NO_INPUT);
            }
        });
    }

    @Override
    public void begin(TriggeredRequest hit) {
        for (GatedMember member : members) {
            if (member.activity == hit.activity()) {
                state = WorkState.begin(sequence.work(), member, hit, injector);
            } else {
                withholdInput(member);
            }
        }
    }

    private static void withholdInput(GatedMember peer) {
        peer.withhold(GatedMember.ALL_INPUT);
        peer.holdShareFetches();
    }

    @Override
    public String end(TriggeredRequest hit) {
        WorkState work = state;
        if (work == null) {
            throw new CannotInject("an instance was restarted before the application came to this step");
        }
        GatedMember member = work.member;
        List<String> played = new ArrayList<>();
        boolean isLate = false;
        for (Event event : sequence.events()) {
            injector.workload.sendMore();
            // The next event overtakes a late request. The member may wait for its answer, and do no work.
            if (!isLate && (!work.reach() || work.hasEnded())) {
                String missed = sequence.work() == Work.FAILING ? " did not retry " : " did not come to ";
                throw new CannotInject(
                        "instance " + hit.instance() + (work.hasEnded() ? " ended" : missed + hit.request())
                                + " before " + event.noun
                                + (played.isEmpty() ? "" : ", after " + String.join(" and ", played)));
            }
            BooleanSupplier isOver = start(event, member, hit, isLate);
            isLate = event == Event.LATE_REQUEST;
            AtomicBoolean wasOver = new AtomicBoolean();
            work.keepUntil(() -> {
                boolean isNow = isOver.getAsBoolean();
                wasOver.compareAndSet(false, isNow);
                return isNow;
            });
            if (!wasOver.get() && !work.hasEnded()) {
                throw new CannotInject(
                        "the group of instance " + hit.instance() + " did not complete " + event.noun + " in time");
            }
            played.add(event.noun);
        }
        if (sequence.events().isEmpty()) {
            injector.workload.sendMore();
            if (work.reach()) {
                work.keepUntil(() -> true);
            }
        }
        finish(work, isLate);
        return "met " + sequence.name().at(hit.request());
    }

    /** Begins an event, and returns the condition of its end. */
    private BooleanSupplier start(Event event, GatedMember member, TriggeredRequest hit, boolean isLate) {
        GroupActivity group = member.group();
        List<GatedMember> peers =
                members.stream().filter(peer -> peer != member).toList();
        int joins = group.joins();
        BooleanSupplier isSettled = () -> (membership != Membership.CLASSIC || group.joins() > joins)
                && areGroupsStable(false)
                && group.hasTakenItsAssignment()
                && (membership != Membership.INCREMENTAL || areReconciled(hit));
        switch (event) {
            case JOIN -> join(peers);
            case LEAVE -> peers.forEach(this::leave);
            case EVICTION -> Zombie.evict(hit, injector);
            case IDLE_REBALANCE -> group.askToRejoin();
            case LOST_LOCK -> Zombie.expireLocks(hit, injector);
            case LATE_REQUEST, LOST_ACKNOWLEDGEMENT -> {}
        }
        if (isLate) {
            member.lateRequest.open();
        }
        if (event == Event.LATE_REQUEST) {
            member.lateRequest.close((exchange, _) -> membership == Membership.CLASSIC
                    ? exchange.apiKey() == ApiKey.SYNC_GROUP
                    : GroupActivity.isHeartbeat(exchange));
            group.askToRejoin();
            return member.lateRequest::isHolding;
        }
        return event == Event.LOST_ACKNOWLEDGEMENT ? loseAcknowledgement(member) : isSettled;
    }

    private BooleanSupplier loseAcknowledgement(GatedMember member) {
        member.activity.disturb((exchange, steps) -> {
            if (member.activity.disturbedRequests() > 0 || steps.stream().noneMatch(Step::isCommit)) {
                return member.apply(exchange, steps);
            }
            exchange.disconnect();
            return true;
        });
        return () -> member.activity.disturbedRequests() > 0;
    }

    /** The members of the newer protocols give up and take their partitions one by one, which only the coordinator knows. */
    private boolean areReconciled(TriggeredRequest hit) {
        return injector.groupsOf(hit).stream()
                .flatMap(group -> injector.cluster.group(group).snapshot().members().stream())
                .allMatch(one -> one.assigned().equals(one.target()));
    }

    private void leave(GatedMember peer) {
        injector.waits.until(
                Timing.MOMENT.plus(injector.workload.latency()), () -> !injector.traffic.isInBatch(peer.instance));
        withholdInput(peer);
        peer.groupRequests.close((exchange, _) -> GroupActivity.isOfGroup(exchange));
        peer.group().setAway(true);
        injector.waits.until(Timing.REBALANCE, gateways.call(peer.activity.gateway()::expireMembers)::isDone);
        injector.traffic.groups().onExpired(peer.group());
    }

    private void join(List<GatedMember> peers) {
        for (GatedMember peer : peers) {
            int joins = peer.group().joins();
            int heartbeats = peer.group().heartbeats();
            peer.group().setAway(false);
            peer.groupRequests.open();
            injector.waits.until(
                    Timing.REBALANCE,
                    () -> peer.group().joins() > joins
                            || peer.group().isJoining()
                            || peer.group().heartbeats() > heartbeats + 1
                            || injector.traffic.of(peer.instance) != peer.activity
                            || peer.group().hasLeft());
        }
    }

    /** Lets the member finish what it has in hand, and take the input behind it, before a peer gets any. */
    private void finish(WorkState work, boolean isRequestLate) {
        GatedMember member = work.member;
        boolean mayWorkInRebalance =
                isRequestLate && membership == Membership.CLASSIC && sequence.work() == Work.IN_PROGRESS;
        if (mayWorkInRebalance) {
            member.activity.forgetInput();
            injector.workload.sendMore();
        }
        member.withhold(GatedMember.NO_INPUT);
        work.end();
        injector.waits.pause(Timing.REACTION.dividedBy(2));
        work.await(Timing.MOMENT, () -> member.activity.isQuietFor(Timing.REACTION.dividedBy(2)));
        if (mayWorkInRebalance && !member.activity.newInput().isEmpty()) {
            work.await(UNTIL_LATE_COMMIT, () -> false);
        }
        member.activity.abandonBatch();
        if (membership == Membership.SHARE) {
            // A peer that is away may hold locks.
            close();
        }
    }

    /** A peer that has left comes back only now, because the rebalance could make a stuck member go on. */
    @Override
    public void close() {
        members.forEach(member -> member.group().setAway(false));
        injector.traffic.healAll();
    }
}
