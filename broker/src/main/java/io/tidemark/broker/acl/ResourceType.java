package io.tidemark.broker.acl;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.ApiStatus;

/** The type of a resource that ACLs protect, with Kafka's codes. */
@ApiStatus.Stable
public enum ResourceType {
    UNKNOWN(0, ErrorCode.CLUSTER_AUTHORIZATION_FAILED),
    /** In filters only: any type. */
    ANY(1, ErrorCode.CLUSTER_AUTHORIZATION_FAILED),
    TOPIC(2, ErrorCode.TOPIC_AUTHORIZATION_FAILED),
    GROUP(3, ErrorCode.GROUP_AUTHORIZATION_FAILED),
    CLUSTER(4, ErrorCode.CLUSTER_AUTHORIZATION_FAILED),
    TRANSACTIONAL_ID(5, ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED),
    DELEGATION_TOKEN(6, ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED),
    USER(7, ErrorCode.CLUSTER_AUTHORIZATION_FAILED);

    /** The name of the only resource of type CLUSTER. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    private final byte code;
    private final ErrorCode refusal;

    ResourceType(int code, ErrorCode refusal) {
        this.code = (byte) code;
        this.refusal = refusal;
    }

    public byte code() {
        return code;
    }

    /** Returns the error for a client that may not use a resource of this type. */
    public ErrorCode refusal() {
        return refusal;
    }

    /** Returns the type with this code, or UNKNOWN. */
    public static ResourceType forCode(byte code) {
        return code >= 0 && code < values().length ? values()[code] : UNKNOWN;
    }
}
