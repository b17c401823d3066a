package io.tidemark.chaos;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;

/**
 * Injects faults for one transactional id. Thread-safe.
 *
 * <pre>{@code
 * chaos.transaction("payments").fence(); // its producer gets the error at its next request
 * }</pre>
 */
@ApiStatus.Stable
public final class ChaosTransaction {
    private final Chaos chaos;
    private final Cluster cluster;
    private final String transactionalId;

    ChaosTransaction(Chaos chaos, Cluster cluster, String transactionalId) {
        this.chaos = chaos;
        this.cluster = cluster;
        this.transactionalId = transactionalId;
    }

    /**
     * Makes the open transaction time out: advances the clock of every node past the transaction timeout, and the
     * coordinator aborts it.
     *
     * @throws IllegalStateException if no transaction is open
     */
    public ChaosTransaction expire() {
        return action("expire", () -> cluster.transactions().expire(transactionalId));
    }

    /**
     * Fences the producer and aborts its open transaction, as a second producer with the same transactional id does.
     */
    public ChaosTransaction fence() {
        return action("fence", () -> cluster.transactions().fence(transactionalId));
    }

    /** Moves the transaction coordinator to another broker. */
    public ChaosTransaction moveCoordinator() {
        return action("moveCoordinator", () -> cluster.transactions().moveCoordinator(transactionalId));
    }

    /** Kills the broker that is the transaction coordinator. */
    public ChaosTransaction killCoordinator() {
        chaos.kill(cluster.transaction(transactionalId).coordinator());
        return this;
    }

    private ChaosTransaction action(String kind, Runnable doIt) {
        chaos.activeFaults().action(kind, "transactional id " + transactionalId, doIt);
        return this;
    }
}
