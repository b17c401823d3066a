package io.tidemark.broker.transport;

/** The purposes of links between nodes, by which logs name them and faults select them. */
public final class LinkPurpose {
    /** Followers fetch from their leaders. */
    public static final String REPLICA_FETCHER = "replica-fetcher";

    /**
     * Transaction coordinators send transaction markers to partition leaders. A coordinator has such a link to its own
     * node too.
     */
    public static final String TRANSACTION_MARKERS = "transaction-markers";

    /** Brokers read and write {@code __remote_log_metadata}. A broker has such links to its own node too. */
    public static final String REMOTE_LOG_METADATA = "remote-log-metadata";

    private LinkPurpose() {}
}
