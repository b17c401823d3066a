package io.tidemark.chaos.judge.inject;

import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.chaos.gateway.Gateways;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.requests.ClientFault;

/** The coordinator aborts a transaction just before its commit, unless the application has set a long timeout. */
final class TransactionTimeout extends StepFault {
    TransactionTimeout() {
        super(
                ClientFault.ABORTED_TRANSACTION,
                "a transaction timeout before",
                AbortableError.NEEDS,
                step -> step.role() == Role.END);
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.gateway().pause();
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        String id = hit.message() instanceof EndTxnRequest end ? end.transactionalId() : "";
        Gateways gateways = nemesis.traffic.gateways();
        if (gateways.call(() -> gateways.transactions().isLong(id))) {
            throw new CannotInject("its transaction.timeout.ms is longer than any fault");
        }
        // A real timeout does the same to the producer, but would need the clock of the whole cluster.
        nemesis.attempt(() -> nemesis.chaos.transaction(id).fence());
        return "had its transaction aborted by the coordinator " + hit.point();
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return !seen.cycle().has(Role.COMMIT) ? Cure.LONGER_TIMEOUT : Cure.SEEK_WHEN_FENCED;
    }
}
