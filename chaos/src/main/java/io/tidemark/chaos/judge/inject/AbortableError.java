package io.tidemark.chaos.judge.inject;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.requests.ClientFault;

/** A send in a transaction fails, so that the application must abort. */
final class AbortableError extends StepFault {
    static final String NEEDS = "needs a Kafka transaction";

    /** The first version of Produce whose clients know TRANSACTION_ABORTABLE (KIP-890). */
    private static final short ABORTABLE_PRODUCE = 11;

    AbortableError() {
        super(
                ClientFault.ABORTED_TRANSACTION,
                "an aborted transaction at",
                NEEDS,
                step -> step.isSend() && step.isInTransaction());
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange()
                .refuse(
                        hit.exchange().version() >= ABORTABLE_PRODUCE
                                ? ErrorCode.TRANSACTION_ABORTABLE
                                : ErrorCode.INVALID_TXN_STATE);
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        return "had to abort its transaction after an error of " + hit.request();
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return Cure.SEEK_AFTER_ABORT;
    }
}
