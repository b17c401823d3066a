package io.tidemark.requests;

import io.tidemark.broker.types.ApiStatus;

/**
 * A fault for an application at one of its requests.
 *
 * <pre>{@code
 * @KillEverywhere(client = "billing", faults = {ClientFault.KILL, ClientFault.LOSE_ANSWER})
 * void ordersAreBilled(Cluster cluster, TestedApplication application) {}
 * }</pre>
 */
@ApiStatus.Stable
public enum ClientFault {
    /** The application is killed and started again. */
    KILL("killed"),
    /** The request is handled, but its connection breaks before the answer. Clients send most requests again. */
    LOSE_ANSWER("answer lost"),
    /** The request is not handled, and its answer is an error after which clients send it again. */
    RETRIABLE_ERROR("retriable error"),
    /** The members of the application lose their partitions before the request is handled, and join their group again. */
    REBALANCE("rebalance"),
    /** The group gets another coordinator before the request is handled. This needs several brokers. */
    MOVE_COORDINATOR("new coordinator");

    private final String text;

    ClientFault(String text) {
        this.text = text;
    }

    /** Returns the fault in words, for example {@code answer lost}. */
    @Override
    public String toString() {
        return text;
    }
}
