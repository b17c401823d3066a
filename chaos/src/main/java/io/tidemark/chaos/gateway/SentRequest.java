package io.tidemark.chaos.gateway;

import io.tidemark.broker.protocol.ApiKey;
import java.util.EnumSet;
import java.util.Set;

/**
 * A request that an instance of the application has sent.
 *
 * @param clientId the {@code client.id} of the sender; empty if it has none
 */
public record SentRequest(ApiKey apiKey, String clientId) {
    /** The requests with which an application writes output or commits offsets. */
    private static final Set<ApiKey> WRITES = EnumSet.of(
            ApiKey.PRODUCE,
            ApiKey.OFFSET_COMMIT,
            ApiKey.ADD_PARTITIONS_TO_TXN,
            ApiKey.ADD_OFFSETS_TO_TXN,
            ApiKey.TXN_OFFSET_COMMIT,
            ApiKey.END_TXN);

    /** The other requests that change records, topics, or who may write. */
    private static final Set<ApiKey> OTHER_CHANGES = EnumSet.of(
            ApiKey.INIT_PRODUCER_ID,
            ApiKey.CREATE_TOPICS,
            ApiKey.DELETE_TOPICS,
            ApiKey.DELETE_RECORDS,
            ApiKey.SHARE_ACKNOWLEDGE);

    /** Returns true if the request writes output or commits offsets. */
    public boolean isWrite() {
        return WRITES.contains(apiKey);
    }

    /**
     * Returns true if a kill before the request leaves another state than a kill after it. Requests that only read, or
     * keep a membership alive, make no difference.
     */
    public boolean isChange() {
        return isWrite() || OTHER_CHANGES.contains(apiKey);
    }
}
