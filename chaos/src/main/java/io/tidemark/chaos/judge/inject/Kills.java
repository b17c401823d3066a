package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.judge.inject.StepFault.Trait;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Cycle.Membership;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.observe.Toxic;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The faults that end an instance. */
final class Kills {
    private static final String NEEDS = "needs clients that connect to instance.bootstrapServers()";

    /** The time that the other instances get to take over before a killed one starts again. */
    private static final Duration TAKEOVER = Duration.ofSeconds(4);

    static final StepFault AFTER =
            atRequest("a kill after", step -> step.isOutput() || step.changesKafka(), Trait.AT_RESPONSE);
    static final StepFault BEFORE =
            atRequest("a kill before", step -> step.role() == Role.COMMIT && !step.isInTransaction());

    private Kills() {}

    /** The instance is killed just before or just after a request. */
    private static StepFault atRequest(String words, Predicate<Step> isPossibleAt, Trait... traits) {
        return new StepFault(ClientFault.KILL, words, NEEDS, isPossibleAt, traits)
                .at((profile, possible) -> possible.sorted(
                        Comparator.comparing(Step::isInTransaction).thenComparing(step -> step.role() == Role.END)))
                .beginning((hit, nemesis) -> hit.gateway().cut())
                .ending((hit, nemesis) -> atWork(hit, hit.point(), nemesis));
    }

    /** All requests of a step are delayed while the other threads go on, and the instance is killed before they arrive. */
    static StepFault duringSlowStep(boolean awaitsPeriodicCommit) {
        String words = awaitsPeriodicCommit ? "a kill at a periodic commit during a slow" : "a kill during a slow";
        return new StepFault(ClientFault.KILL, words, NEEDS, Step::isOutput)
                .at((profile, outputs) -> awaitsPeriodicCommit
                        ? outputs.limit(profile.cycle().commitsPeriodically() ? 1 : 0)
                        : firstOfEachKind(profile.cycle()))
                .beginning((hit, nemesis) -> {
                    hit.exchange().hold();
                    // Otherwise another instance could do the same work, and hide that this one drops it.
                    nemesis.traffic.disturbAll(Toxic.at(hit.step(), Exchange::hold));
                })
                .ending((hit, nemesis) -> {
                    if (awaitsPeriodicCommit) {
                        nemesis.waits.until(Timing.COMMIT_INTERVAL.plus(nemesis.workload.slowness()), hit::isOvertaken);
                    } else {
                        nemesis.letOthersWork(hit);
                    }
                    String overtaken = hit.isOvertaken() ? " and a commit had overtaken it" : "";
                    return atWork(hit, "while " + hit.request() + " was delayed" + overtaken, nemesis);
                });
    }

    private static Stream<Step> firstOfEachKind(Cycle cycle) {
        Stream<Step> first =
                Stream.concat(cycle.outputs().limit(1), cycle.with(Role.SERVICE).limit(1));
        return Stream.concat(first, cycle.outputs().filter(Step::isPlainSend));
    }

    /**
     * A process whose writes no gateway sees is killed by the clock.
     *
     * @param fifths the part of the time for a batch after which it is killed
     */
    static StepFault timed(int fifths) {
        return new StepFault(ClientFault.KILL, "a kill at " + fifths + "/5 of the work after", NEEDS, Step::isFetch)
                .at((profile, possible) -> possible.filter(step -> profile.hasHiddenWrites()))
                .beginning((hit, nemesis) -> {})
                .ending((hit, nemesis) -> {
                    Duration delay =
                            nemesis.workload.latency().multipliedBy(fifths).dividedBy(5);
                    nemesis.waits.pause(delay);
                    String point = delay.toMillis() + " ms after FETCH";
                    nemesis.instances.kill(
                            hit.instance(),
                            point,
                            () -> nemesis.traffic.hasUncommittedWork(hit.instance()) || !nemesis.workload.isAllOut());
                    nemesis.workload.sendMore();
                    return "killed " + point + takeOver(hit, nemesis);
                });
    }

    /** The instance is told to stop while it has records in hand, as in a deployment. */
    static StepFault orderlyStop() {
        return new StepFault(
                        ClientFault.ORDERLY_STOP,
                        "an orderly stop during",
                        NEEDS,
                        step -> step.isOutput() || step.isFetch())
                .at((profile, possible) -> {
                    Cycle cycle = profile.cycle();
                    return Stream.concat(
                            cycle.outputs(), cycle.has(Cycle.Trait.BUFFERS) ? cycle.with(Role.FETCH) : cycle.atWork());
                })
                .beginning((hit, nemesis) -> {
                    if (hit.step().isOutput()) {
                        hit.exchange().hold();
                        hit.activity().disturb(Toxic.at(hit.step(), Exchange::hold));
                    }
                })
                .ending(Kills::stop)
                .curingLoss(seen -> Cure.FINISH_AT_STOP);
    }

    private static String stop(Hit hit, Nemesis nemesis) {
        if (!hit.step().isOutput()) {
            nemesis.waits.pause(Timing.REACTION.dividedBy(4));
        }
        nemesis.traffic.gateways().schedule(Timing.MOMENT, () -> {
            hit.activity().heal();
            hit.gateway().resume();
        });
        nemesis.instances.leave(hit.instance());
        return "was shut down cleanly during " + hit.request();
    }

    private static String atWork(Hit hit, String point, Nemesis nemesis) {
        // Before the others take over, so that one poll has both redelivered and new records.
        nemesis.workload.sendMore();
        nemesis.instances.kill(hit.instance(), point, () -> true);
        return "killed " + point + takeOver(hit, nemesis);
    }

    /** Lets the other instances take over. The first time, and if their requests are held too, they are killed as well. */
    private static String takeOver(Hit hit, Nemesis nemesis) {
        List<Integer> peers = nemesis.instances.peersOf(hit.instance());
        if (peers.isEmpty()) {
            return "";
        }
        int held =
                peers.stream().mapToInt(peer -> nemesis.traffic.of(peer).heal()).sum();
        boolean killsAll = nemesis.killedWhole.add(hit.step().stage()) || held > 0;
        if (killsAll) {
            peers.forEach(peer -> nemesis.instances.kill(peer, "", () -> false));
            nemesis.instances.start(hit.instance());
        }
        if (nemesis.traffic.cycle(hit.step().stage()).membership() != Membership.NONE) {
            nemesis.waits.until(TAKEOVER, nemesis.workload::isAllOut);
        }
        return killsAll ? ", and all other instances were killed at the same time" : "";
    }
}
