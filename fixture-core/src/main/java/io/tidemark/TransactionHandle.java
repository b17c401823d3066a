package io.tidemark;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeTransactionsResponse;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.lifecycle.transactions.TransactionRequests;
import io.tidemark.internal.observe.inspection.TransactionInspection;
import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.state.TransactionSnapshot;
import java.util.Optional;

/**
 * Gives access to the state of a transactional id. Each call requests the current state from the coordinator. The id
 * need not exist. Thread-safe.
 *
 * <pre>{@code
 * TransactionHandle payments = cluster.transaction("payments");
 * assertThat(payments).eventually().hasState("CompleteCommit");
 * }</pre>
 */
@ApiStatus.Stable
public final class TransactionHandle {
    private final Cluster cluster;
    private final TransactionRequests requests;
    private final String transactionalId;

    TransactionHandle(Cluster cluster, String transactionalId) {
        this.cluster = cluster;
        this.requests = new TransactionRequests(cluster.members());
        this.transactionalId = transactionalId;
    }

    public String transactionalId() {
        return transactionalId;
    }

    /**
     * Returns the id of the broker that coordinates the transactional id.
     *
     * @throws ClusterException if there is no coordinator within the start timeout
     */
    public int coordinator() {
        return requests.coordinator(transactionalId);
    }

    /**
     * Returns the current state of the transactional id. If its coordinator is just changing, this waits for the new
     * one.
     *
     * @throws IllegalStateException if the coordinator does not know the id
     */
    public TransactionSnapshot snapshot() {
        cluster.settling().awaitTransaction(transactionalId);
        TransactionRequests.Answer<DescribeTransactionsResponse> answer = requests.describe(transactionalId);
        DescribeTransactionsResponse.TransactionState described =
                answer.response().transactionStates().getFirst();
        if (described.errorCode() == ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.code()) {
            throw new IllegalStateException("The coordinator does not know transactional id [" + transactionalId
                    + "]: no producer has initialized it, or it has expired. "
                    + new KnownNames("transactional ids", cluster.transactionalIds()).insteadOf(transactionalId));
        }
        return TransactionInspection.snapshot(answer.brokerId(), described);
    }

    /**
     * Returns the current state like {@link #snapshot()}, but without waiting for an election: empty if no running
     * broker coordinates the id and knows it.
     */
    public Optional<TransactionSnapshot> snapshotIfPresent() {
        cluster.settling().awaitTransaction(transactionalId);
        return TransactionInspection.of(cluster.members(), transactionalId);
    }

    /** Returns the cluster of the transactional id. */
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public String toString() {
        return "transactional id " + transactionalId;
    }
}
