package io.tidemark.chaos.internal.strikes;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.Map;

/** The errors with which brokers refuse writes and commits during an outage. After each of them, a client may try again. */
public final class RetriableErrors {
    /** A request that is not listed works during an outage, so consumers stay in their groups and get records. */
    public static final Map<ApiKey, ErrorCode> BY_REQUEST = Map.of(
            ApiKey.PRODUCE, ErrorCode.NOT_ENOUGH_REPLICAS,
            // After COORDINATOR_NOT_AVAILABLE, a consumer would look for another coordinator and interrupt its
            // heartbeats.
            ApiKey.OFFSET_COMMIT, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ApiKey.ADD_PARTITIONS_TO_TXN, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ApiKey.ADD_OFFSETS_TO_TXN, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ApiKey.TXN_OFFSET_COMMIT, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ApiKey.END_TXN, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ApiKey.SHARE_ACKNOWLEDGE, ErrorCode.REQUEST_TIMED_OUT);

    private RetriableErrors() {}
}
