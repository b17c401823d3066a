package io.tidemark.chaos.judge.inject;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.requests.ClientFault;
import java.util.stream.Stream;

/** A broker refuses a request with an error after which clients send it again. Later requests may be on their way. */
final class RetriableError extends StepFault {
    RetriableError() {
        super(ClientFault.RETRIABLE_ERROR, "a retriable error of", FailedSend.NEEDS, Step::changesKafka);
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        return super.steps(profile).filter(Step::isPlainSend);
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange().hold();
        hit.exchange()
                .refuse(
                        hit.step().role() == Role.PRODUCE
                                ? ErrorCode.NOT_ENOUGH_REPLICAS
                                : ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        nemesis.workload.sendMore();
        nemesis.waits.pause(Timing.REACTION.plus(nemesis.workload.latency()));
        return "got a retriable error for " + hit.request();
    }

    @Override
    Cure choose(Symptoms seen) {
        return seen.cycle().has(Cycle.Trait.NO_IDEMPOTENCE) ? Cure.IDEMPOTENCE : super.choose(seen);
    }
}
