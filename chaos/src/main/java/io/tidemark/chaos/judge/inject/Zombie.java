package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Cycle.Membership;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.report.Damage;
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
        return new StepFault(ClientFault.REBALANCE, "a zombie before", NEEDS, any -> true, StepFault.Trait.REBALANCES)
                .at((profile, possible) -> steps(profile))
                .beginning((hit, nemesis) -> hit.gateway().pause())
                .ending(Zombie::expire)
                .curing(Zombie::cure);
    }

    private static Stream<Step> steps(Profile profile) {
        Cycle cycle = profile.cycle();
        if (!profile.isInGroup()) {
            return Stream.empty();
        }
        List<Step> writes = profile.hasPeers()
                ? cycle.suspects().stream().filter(Step::isOutput).toList()
                : List.of();
        // In an unknown protocol, the first request may be the check for a duplicate, and a later one the write.
        Stream<Step> outputs = writes.stream()
                .filter(step -> step.equals(writes.get(0))
                        || (profile.hasFurtherTrials()
                                && step.isToService()
                                && cycle.opaque().contains(step)));
        return cycle.has(Role.COMMIT) ? Stream.concat(cycle.with(Role.COMMIT), outputs) : cycle.atWork();
    }

    private static String expire(Hit hit, Nemesis nemesis) {
        List<Integer> peers = nemesis.instances.peersOf(hit.instance());
        peers.forEach(peer -> nemesis.traffic.of(peer).forgetInput());
        if (hit.activity().group().membership() == Membership.SHARE) {
            expireLocks(hit, nemesis);
        }
        nemesis.waits.until(Timing.REBALANCE, nemesis.traffic.gateways().call(hit.gateway()::expireMembers)::isDone);
        nemesis.traffic.groups().onExpired(hit.activity().group());
        String done = "came back as a zombie " + hit.point()
                + (hit.step().role() == Role.COMMIT ? ", too late to commit" : "")
                + (peers.isEmpty() ? "" : awaitTakeover(hit, peers, nemesis));
        nemesis.traffic.healAll();
        // The output may be complete before the zombie has finished its batch.
        nemesis.waits.pause(Timing.REACTION);
        nemesis.waits.until(Timing.MOMENT, () -> hit.activity().isQuietFor(Timing.REACTION));
        hit.activity().abandonBatch();
        return done;
    }

    private static String awaitTakeover(Hit hit, List<Integer> peers, Nemesis nemesis) {
        Set<String> partitions = hit.activity().newInput();
        nemesis.workload.sendMore();
        // The output may stay incomplete: the zombie can hold a lock in a database, or an open transaction.
        boolean isTakenOver = nemesis.waits.until(nemesis.stretched(Timing.REBALANCE), () -> {
            Duration quiet = nemesis.workload.isAllOut()
                    ? Timing.REACTION
                    : Timing.MOMENT.multipliedBy(2).plus(nemesis.workload.slowness());
            return peers.stream()
                    .map(nemesis.traffic::of)
                    .anyMatch(peer -> (partitions.isEmpty() || !Collections.disjoint(peer.newInput(), partitions))
                            && peer.isQuietFor(quiet));
        });
        return isTakenOver ? ", when another instance had taken over" : ", but no other instance had taken over";
    }

    private static void expireLocks(Hit hit, Nemesis nemesis) {
        try {
            nemesis.groupsOf(hit).forEach(group -> nemesis.chaos.group(group).expireLocks());
        } catch (UnsupportedOperationException | IllegalArgumentException e) {
            LOG.debug("The locks of instance {} last until they time out: {}", hit.instance(), e.getMessage());
        }
    }

    private static Cure cure(Symptoms seen, Cure usual) {
        if (seen.damage() != Damage.DUPLICATED && seen.damage() != Damage.WRONG_VALUE) {
            return usual;
        }
        if (seen.topic().isEmpty() && !seen.isOfRequest()) {
            return Cure.FENCED_WRITES;
        }
        return seen.cycle().has(Cycle.Trait.NO_GENERATION) ? Cure.GROUP_METADATA : usual;
    }
}
