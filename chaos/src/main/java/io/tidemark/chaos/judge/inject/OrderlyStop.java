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

/** The instance is told to stop while it has records in hand, as in a deployment. */
final class OrderlyStop extends StepFault {
    OrderlyStop() {
        super(
                ClientFault.ORDERLY_STOP,
                "an orderly stop during",
                Kill.NEEDS,
                step -> step.isOutput() || step.isFetch());
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        Cycle cycle = profile.cycle();
        return Stream.concat(cycle.outputs(), cycle.has(Cycle.Trait.BUFFERS) ? cycle.with(Role.FETCH) : cycle.atWork());
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        if (hit.step().isOutput()) {
            hit.exchange().hold();
            hit.activity().disturb(Toxic.at(hit.step(), Exchange::hold));
        }
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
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

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return Cure.FINISH_AT_STOP;
    }
}
