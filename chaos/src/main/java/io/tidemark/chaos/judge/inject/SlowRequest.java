package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.requests.ClientFault;

/** One request is slow while the others go on. If a commit overtakes it, the instance is killed before it arrives. */
final class SlowRequest extends StepFault {
    SlowRequest() {
        super(
                ClientFault.SLOW_REQUEST,
                "one slow",
                "needs a send, or a request to a service",
                step -> step.isOutput() || step.isToService());
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        nemesis.workload.sendMore();
        nemesis.letOthersWork(hit);
        if (nemesis.traffic.cycle(hit.step().stage()).commitsPeriodically()) {
            nemesis.waits.until(
                    Timing.COMMIT_INTERVAL,
                    () -> hit.isOvertaken() || !hit.activity().group().isPolling());
        }
        return "had to wait for " + hit.request() + nemesis.crashIfOvertaken(hit);
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return Cure.LOWEST_OFFSET;
    }
}
