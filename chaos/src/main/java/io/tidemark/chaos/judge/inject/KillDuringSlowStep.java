package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.observe.Toxic;
import io.tidemark.requests.ClientFault;
import java.util.stream.Stream;

/** All requests of a step are delayed while the other threads go on, and the instance is killed before they arrive. */
final class KillDuringSlowStep extends StepFault {
    private final boolean awaitsPeriodicCommit;

    KillDuringSlowStep(boolean awaitsPeriodicCommit) {
        super(
                ClientFault.KILL,
                awaitsPeriodicCommit ? "a kill at a periodic commit during a slow" : "a kill during a slow",
                Kill.NEEDS,
                Step::isOutput);
        this.awaitsPeriodicCommit = awaitsPeriodicCommit;
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        Cycle cycle = profile.cycle();
        if (awaitsPeriodicCommit) {
            return cycle.outputs().limit(cycle.commitsPeriodically() ? 1 : 0);
        }
        return Stream.of(
                        cycle.outputs().limit(1),
                        cycle.with(Role.SERVICE).limit(1),
                        cycle.outputs().filter(Step::isPlainSend))
                .flatMap(some -> some);
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange().hold();
        // Otherwise another instance could do the same work, and hide that this one drops it.
        nemesis.traffic.disturbAll(Toxic.at(hit.step(), Exchange::hold));
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        if (awaitsPeriodicCommit) {
            nemesis.waits.until(Timing.COMMIT_INTERVAL.plus(nemesis.workload.slowness()), hit::isOvertaken);
        } else {
            nemesis.letOthersWork(hit);
        }
        return Kill.atWork(
                hit,
                "while " + hit.request() + " was delayed" + (hit.isOvertaken() ? " and a commit had overtaken it" : ""),
                nemesis);
    }
}
