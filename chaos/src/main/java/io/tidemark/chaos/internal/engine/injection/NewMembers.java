package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.injection.FaultName.Link;
import io.tidemark.chaos.internal.engine.injection.StepFault.Trait;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.traffic.GroupActivity;
import io.tidemark.chaos.internal.engine.traffic.RequestDisturbance;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.requests.ClientFault;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** The faults in which a member joins the group while the instance has records in hand. */
final class NewMembers {
    private NewMembers() {}

    private static StepFault of(FaultName name, Predicate<Step> isPossibleAt, Predicate<WorkCycle> isWorthATrial) {
        String needs = "needs a classic group, or another group with 2 instances";
        return new StepFault(ClientFault.NEW_MEMBER, name, needs, isPossibleAt, Trait.REBALANCES, Trait.OF_DEPLOYMENT)
                .at((profile, possible) -> {
                    boolean canJoin = profile.cycle().membership() == Membership.CLASSIC
                            || (profile.isInGroup() && profile.hasPeers());
                    return possible.limit(canJoin && isWorthATrial.test(profile.cycle()) ? 1 : 0);
                })
                .preparing(NewMembers::stopOne);
    }

    /** Stops one of several instances, so that it can join again. */
    private static void stopOne(ApplicationProfile profile, FaultInjector injector) {
        if (profile.hasPeers()) {
            injector.instances.leave(
                    Collections.min(profile.instances(), Comparator.comparing(injector.traffic::isJoining)));
        }
    }

    /** A member joins in the middle of a batch, while all requests of that step are delayed. */
    static StepFault duringStep() {
        FaultName name =
                new FaultName("a new member", "new member", Link.DURING, "a member joins the group during the %s");
        return of(name, Step::isOutput, cycle -> true)
                .beginning((hit, injector) -> {
                    hit.exchange().hold();
                    // Otherwise its requests to other brokers would finish a part of the batch.
                    hit.activity().disturb(RequestDisturbance.at(hit.step(), Exchange::hold));
                })
                .ending(NewMembers::joinDuringStep)
                .curing(NewMembers::cure);
    }

    private static String joinDuringStep(TriggeredRequest hit, FaultInjector injector) {
        String joined = letJoin(hit, injector);
        GroupActivity group = hit.activity().group();
        int heartbeats = group.heartbeats();
        boolean hasLearned =
                injector.waits.until(Timing.REBALANCE, () -> group.heartbeats() > heartbeats || group.isJoining());
        injector.waits.pause(Timing.REACTION);
        return joined + (hasLearned ? " during " : ", but only after ") + hit.request();
    }

    /** A rebalance comes right after a fetch, while an application that collects records has not begun to write them. */
    static StepFault afterFetch() {
        FaultName name =
                new FaultName("a new member", "new member", Link.AFTER, "a member joins the group after the %s");
        return of(name, Step::isFetch, NewMembers::mayCollect)
                .beginning((hit, injector) -> {
                    hit.exchange().hold();
                    hit.activity().disturb(RequestDisturbance.before(GroupActivity::isHeartbeat, Exchange::hold));
                })
                .ending(NewMembers::joinAfterFetch)
                .curing((seen, usual) ->
                        seen.damage() == Damage.REORDERED ? Cure.HANDLE_REVOCATION : cure(seen, usual));
    }

    static boolean mayCollect(WorkCycle cycle) {
        return cycle.has(WorkCycle.Trait.BUFFERS) || cycle.outputs().findAny().isEmpty();
    }

    private static String joinAfterFetch(TriggeredRequest hit, FaultInjector injector) {
        String joined = letJoin(hit, injector);
        injector.waits.until(
                Timing.REBALANCE,
                () -> hit.activity().disturbedRequests() > 0
                        || hit.activity().group().isJoining());
        injector.traffic.gateways().run(() -> hit.gateway().resume(hit.exchange()));
        injector.waits.pause(Timing.REACTION.dividedBy(3));
        return joined + " right after " + hit.request();
    }

    private static String letJoin(TriggeredRequest hit, FaultInjector injector) {
        List<Integer> peers = injector.instances.peersOf(hit.instance());
        if (peers.isEmpty()) {
            if (hit.activity().group().membership() != Membership.CLASSIC) {
                throw new CannotInject("with one instance, this fault needs a classic group. Run 2 instances");
            }
            hit.activity().group().askToRejoin();
            return "saw a member join and leave";
        }
        peers.forEach(injector.instances::start);
        injector.waits.until(
                Timing.REBALANCE,
                () -> peers.stream()
                        .allMatch(peer -> injector.traffic.of(peer).group().membership() != Membership.NONE));
        return "saw another instance leave and join";
    }

    private static Cure cure(Symptoms seen, Cure usual) {
        // With the right offsets in the transaction, only a record that was kept over the rebalance comes out twice.
        boolean keepsRecords = usual == Cure.NEXT_OFFSET && seen.cycle().has(WorkCycle.Trait.COMMITS_NEXT_OFFSET);
        return seen.isLoss() || keepsRecords ? Cure.HANDLE_REVOCATION : usual;
    }
}
