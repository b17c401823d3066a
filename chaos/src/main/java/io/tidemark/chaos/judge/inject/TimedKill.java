package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.stream.Stream;

/** A process whose writes no gateway sees is killed by the clock. */
final class TimedKill extends StepFault {
    private final int fifths;

    /** @param fifths the part of the time for a batch after which it is killed */
    TimedKill(int fifths) {
        super(ClientFault.KILL, "a kill at " + fifths + "/5 of the work after", Kill.NEEDS, Step::isFetch);
        this.fifths = fifths;
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        return profile.hasHiddenWrites() ? super.steps(profile) : Stream.empty();
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {}

    @Override
    String end(Hit hit, Nemesis nemesis) {
        Duration delay = nemesis.workload.latency().multipliedBy(fifths).dividedBy(5);
        nemesis.waits.pause(delay);
        String point = delay.toMillis() + " ms after FETCH";
        nemesis.instances.kill(
                hit.instance(),
                point,
                () -> nemesis.traffic.hasUncommittedWork(hit.instance()) || !nemesis.workload.isAllOut());
        nemesis.workload.sendMore();
        return "killed " + point + Kill.takeOver(hit, nemesis);
    }
}
