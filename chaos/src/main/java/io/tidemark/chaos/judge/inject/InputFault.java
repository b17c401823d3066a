package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.requests.ClientFault;

/** A fault of the input, which not every application promises to survive. */
abstract class InputFault extends StepFault {
    InputFault(ClientFault kind, String words) {
        super(kind, words, "needs the input topic of ExactlyOnce");
    }

    @Override
    public boolean appliesTo(Step step) {
        return step.role() == Role.FETCH && step.stage() == 0;
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {}

    /** Stops all instances when they have done their work. They are started again after the fault. */
    static void stopAll(Hit hit, Nemesis nemesis) {
        nemesis.waits.until(nemesis.stretched(Timing.REBALANCE), nemesis.workload::isAllOut);
        nemesis.instances.peersOf(hit.instance()).forEach(nemesis.instances::leave);
        nemesis.instances.leave(hit.instance());
    }
}
