package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Cycle.Membership;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The instance is killed just before or just after a request. */
final class Kill extends StepFault {
    static final String NEEDS = "needs clients that connect to instance.bootstrapServers()";

    /** The time that the other instances get to take over before a killed one starts again. */
    private static final Duration TAKEOVER = Duration.ofSeconds(4);

    static final Kill AFTER =
            new Kill("a kill after", step -> step.isOutput() || step.changesKafka(), Trait.AT_RESPONSE);
    static final Kill BEFORE = new Kill("a kill before", step -> step.role() == Role.COMMIT && !step.isInTransaction());

    private Kill(String words, Predicate<Step> isPossibleAt, Trait... traits) {
        super(ClientFault.KILL, words, NEEDS, isPossibleAt, traits);
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        return super.steps(profile)
                .sorted(Comparator.comparing(Step::isInTransaction).thenComparing(step -> step.role() == Role.END));
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.gateway().cut();
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        return atWork(hit, hit.point(), nemesis);
    }

    static String atWork(Hit hit, String point, Nemesis nemesis) {
        // Before the others take over, so that one poll has both redelivered and new records.
        nemesis.workload.sendMore();
        nemesis.instances.kill(hit.instance(), point, () -> true);
        return "killed " + point + takeOver(hit, nemesis);
    }

    /** Lets the other instances take over. The first time, and if their requests are held too, they are killed as well. */
    static String takeOver(Hit hit, Nemesis nemesis) {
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
