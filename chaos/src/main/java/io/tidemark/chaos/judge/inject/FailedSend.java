package io.tidemark.chaos.judge.inject;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.requests.ClientFault;

/** A send outside of a transaction fails with an error that the producer does not retry. */
final class FailedSend extends StepFault {
    static final String NEEDS = "needs a send outside of a transaction";

    FailedSend() {
        super(ClientFault.FAILED_SEND, "a failed", NEEDS, Step::isPlainSend);
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange().refuse(ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        // The producer delivers the batches behind the failed one, and no application can prevent that.
        nemesis.workload.allowReplayOrder();
        return "got an error that is not retried for " + hit.request();
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return seen.cycle().has(Cycle.Trait.WEAK_ACKS) ? Cure.ACKS_AND_RESULTS : Cure.CHECK_SENDS;
    }
}
