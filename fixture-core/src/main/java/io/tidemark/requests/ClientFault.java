package io.tidemark.requests;

import io.tidemark.broker.types.ApiStatus;

/**
 * A fault for an application at one of its requests. {@code ExactlyOnce} injects all but {@link #MOVE_COORDINATOR},
 * {@link #SLOW_SEND} and the faults of the input by default.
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
    /** A broker handles the request, but its connection breaks before the answer. Clients send most requests again. */
    LOSE_ANSWER("answer lost"),
    /** The request is not handled, and its answer is an error after which clients send it again. */
    RETRIABLE_ERROR("retriable error"),
    /** The members of the application lose their partitions before the request is handled, and join their group again. {@code ExactlyOnce} also lets members join, leave and be evicted while work is under way or fails. */
    REBALANCE("rebalance"),
    /** The group gets another coordinator before the request is handled. This needs several brokers. */
    MOVE_COORDINATOR("new coordinator"),
    /** A database or another service answers with an error, and does not do the work. */
    SERVICE_ERROR("service error"),
    /** The connection to a service breaks before the request arrives. */
    BROKEN_CONNECTION("broken connection"),
    /** Requests to a service fail for up to 10 seconds, which is longer than most bounded retries last. */
    SERVICE_OUTAGE("service outage"),
    /** A service does the work, but its connection breaks before the answer. */
    LOSE_SERVICE_ANSWER("service answer lost"),
    /** A send outside of a transaction fails with an error that the producer does not retry. */
    FAILED_SEND("failed send"),
    /** A send in a transaction fails, or the transaction times out just before its commit. */
    ABORTED_TRANSACTION("aborted transaction"),
    /** One request is slow while the others go on. If a commit overtakes it, the application is killed. */
    SLOW_REQUEST("slow request"),
    /** The application is stopped cleanly with records in hand, and started again. */
    ORDERLY_STOP("orderly stop"),
    /** A member joins the group while the application has records in hand. */
    NEW_MEMBER("new member"),
    /** The partitions of the application get other leaders. This needs two replicas in sync. */
    MOVE_LEADER("new leader"),
    /** The leader crashes before its followers have the records of a send. This needs two replicas in sync. */
    LEADER_CRASH("leader crash"),
    /** The upstream sends events twice. Only for {@code ExactlyOnce}. */
    DUPLICATE_INPUT("duplicate input"),
    /** An input record cannot be deserialized. Only for {@code ExactlyOnce}. */
    UNREADABLE_INPUT("unreadable input"),
    /** Each input topic gets another partition, which stays. Only for {@code ExactlyOnce}. */
    ADDED_PARTITIONS("added partitions"),
    /** The answer to a send comes after 12 seconds, which is longer than many applications wait for it. */
    SLOW_SEND("slow send"),
    /** Records of one key have equal timestamps, and then falling ones. Only for {@code ExactlyOnce}. */
    UNORDERED_TIMESTAMPS("unordered timestamps"),
    /** Input records without a value lie between the others, and need no output. Only for {@code ExactlyOnce}. */
    TOMBSTONES("tombstones"),

    /** The brokers answer sends or commits with a retriable error, until the client gives up. Only for {@code ExactlyOnce}. */
    BROKER_OUTAGE("broker outage");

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
