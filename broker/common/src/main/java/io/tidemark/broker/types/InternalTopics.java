package io.tidemark.broker.types;

/** The names of the topics that the brokers and controllers keep for themselves. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class InternalTopics {
    /** Groups and their committed offsets. */
    public static final String CONSUMER_OFFSETS = "__consumer_offsets";

    /** Transactional ids and the state of their transactions. */
    public static final String TRANSACTION_STATE = "__transaction_state";

    /** The delivery state of share groups (KIP-932). */
    public static final String SHARE_GROUP_STATE = "__share_group_state";

    /** The segments in remote storage (KIP-405). As in Kafka, clients see it as an ordinary topic. */
    public static final String REMOTE_LOG_METADATA = "__remote_log_metadata";

    /** The log of the metadata quorum. It is no topic to clients: it is not in the metadata, and cannot be created. */
    public static final String CLUSTER_METADATA = "__cluster_metadata";

    private InternalTopics() {}

    /** Whether clients are told that the topic is internal. */
    public static boolean contains(String name) {
        return name.equals(CONSUMER_OFFSETS) || name.equals(TRANSACTION_STATE) || name.equals(SHARE_GROUP_STATE);
    }
}
