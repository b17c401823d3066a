package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.injection.FaultName.Link;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The instance stands still, loses its session, and continues when others have done its work. */
final class Zombie {
    private static final Logger LOG = LoggerFactory.getLogger(Zombie.class);

    static final String NEEDS = "needs a consumer group";

    private Zombie() {}

    static StepFault fault() {
        FaultName name = new FaultName(
                "a zombie", "zombie", Link.BEFORE, "the application is paused before its %s, and loses its partitions");
        return new StepFault(ClientFault.REBALANCE, name, NEEDS, any -> true, StepFault.Trait.REBALANCES)
                .at((profile, possible) -> steps(profile))
                .beginning((hit, injector) -> hit.gateway().pause())
                .ending(Zombie::expire)
                .curing(Zombie::cure);
    }

    private static Stream<Step> steps(ApplicationProfile profile) {
        WorkCycle cycle = profile.cycle();
        if (!profile.isInGroup()) {
            return Stream.empty();
        }
        List<Step> writes = profile.hasPeers()
                ? cycle.suspects().stream().filter(Step::isOutput).toList()
                : List.of();
        // In an unknown protocol, the first request may be the check for a duplicate, and a later one the write.
        Stream<Step> outputs = writes.stream()
                .filter(step -> step.equals(writes.getFirst())
                        || (step.isToService() && cycle.opaque().contains(step)));
        return cycle.has(Role.COMMIT) ? Stream.concat(cycle.with(Role.COMMIT), outputs) : cycle.atWork();
    }

    private static String expire(TriggeredRequest hit, FaultInjector injector) {
        List<Integer> peers = injector.instances.peersOf(hit.instance());
        peers.forEach(peer -> injector.traffic.of(peer).forgetInput());
        evict(hit, injector);
        String done = "came back as a zombie " + hit.point()
                + (hit.step().role() == Role.COMMIT ? ", too late to commit" : "")
                + (peers.isEmpty() ? "" : awaitTakeover(hit, peers, injector));
        injector.traffic.healAll();
        // The output may be complete before the zombie has finished its batch.
        injector.waits.pause(Timing.REACTION);
        injector.waits.until(Timing.MOMENT, () -> hit.activity().isQuietFor(Timing.REACTION));
        hit.activity().abandonBatch();
        return done;
    }

    /** Removes the members of an instance from their groups, as a session timeout does. */
    static void evict(TriggeredRequest hit, FaultInjector injector) {
        if (hit.activity().group().membership() == Membership.SHARE) {
            expireLocks(hit, injector);
        }
        injector.waits.until(Timing.REBALANCE, injector.traffic.gateways().call(hit.gateway()::expireMembers)::isDone);
        injector.traffic.groups().onExpired(hit.activity().group());
    }

    private static String awaitTakeover(TriggeredRequest hit, List<Integer> peers, FaultInjector injector) {
        Set<String> partitions = hit.activity().newInput();
        injector.workload.sendMore();
        // The output may stay incomplete: the zombie can hold a lock in a database, or an open transaction.
        boolean isTakenOver = injector.waits.until(injector.stretched(Timing.REBALANCE), () -> {
            Duration quiet = injector.workload.isAllOut()
                    ? Timing.REACTION
                    : Timing.MOMENT.multipliedBy(2).plus(injector.workload.slowness());
            return peers.stream()
                    .map(injector.traffic::of)
                    .anyMatch(peer -> (partitions.isEmpty() || !Collections.disjoint(peer.newInput(), partitions))
                            && peer.isQuietFor(quiet));
        });
        return isTakenOver ? ", when another instance had taken over" : ", but no other instance had taken over";
    }

    static void expireLocks(TriggeredRequest hit, FaultInjector injector) {
        try {
            injector.groupsOf(hit).forEach(group -> injector.chaos.group(group).expireLocks());
        } catch (UnsupportedOperationException | IllegalArgumentException e) {
            LOG.debug("The locks of instance {} last until they time out: {}", hit.instance(), e.getMessage());
        }
    }

    private static Cure cure(Symptoms seen, Cure usual) {
        if (usual == Cure.READ_COMMITTED_LATER
                || (seen.damage() != Damage.DUPLICATED && seen.damage() != Damage.WRONG_VALUE)) {
            return usual;
        }
        if (seen.topic().isEmpty() && !seen.isOfRequest()) {
            return Cure.FENCED_WRITES;
        }
        return seen.cycle().has(WorkCycle.Trait.NO_GENERATION) ? Cure.GROUP_METADATA : usual;
    }
}
