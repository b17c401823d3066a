package io.tidemark.nearmiss;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.requests.ObservedMessage;
import io.tidemark.state.TransactionSnapshot;
import java.time.Duration;
import java.time.Instant;

/** A transaction is committed shortly before its {@code transaction.timeout.ms}. */
final class SlowTransaction extends RiskWatch {
    private String expiredClientId = "";

    SlowTransaction(Cluster cluster) {
        super(cluster, ApiKey.END_TXN);
    }

    /** The start of the transaction is read from its coordinator before the request ends it. */
    @Override
    boolean holds() {
        return true;
    }

    @Override
    void onMessage(ObservedMessage message) {
        if (message.body() instanceof EndTxnRequest end && end.committed() && found == null) {
            cluster.transaction(end.transactionalId())
                    .snapshotIfPresent()
                    .filter(open -> open.state().equals("Ongoing"))
                    .ifPresent(open -> onCommit(message.clientId(), open));
        } else if (message.body() instanceof EndTxnResponse answer
                && trial != null
                && found != null
                && expiredClientId.equals(message.clientId())
                && answer.errorCode() != 0) {
            trial.onLoss().accept("the commit came after the rest of the timeout, and the transaction was aborted");
        }
    }

    private void onCommit(String clientId, TransactionSnapshot open) {
        Instant now = cluster.clock().now();
        long percent = 100
                * Duration.between(open.startTime().orElse(now), now).toMillis()
                / open.timeout().toMillis();
        if (percent < CLOSE_PERCENT) {
            return;
        }
        found = new NearMiss(
                Risk.SLOW_TRANSACTION,
                0,
                "A transaction of [" + open.transactionalId() + "] took " + percent
                        + " % of its transaction.timeout.ms of "
                        + open.timeout().toMillis() + ". Shorten it, or raise the timeout");
        if (trial != null) {
            cluster.transactions().expire(open.transactionalId());
            expiredClientId = clientId;
        }
    }
}
