package io.tidemark.broker.acl;

import io.tidemark.broker.types.ApiStatus;

/** An operation that an ACL allows or denies, with Kafka's codes. */
@ApiStatus.Stable
public enum AclOperation {
    UNKNOWN(0),
    /** In filters only: any operation. */
    ANY(1),
    /** In ACLs only: all operations. */
    ALL(2),
    READ(3),
    WRITE(4),
    CREATE(5),
    DELETE(6),
    ALTER(7),
    DESCRIBE(8),
    CLUSTER_ACTION(9),
    DESCRIBE_CONFIGS(10),
    ALTER_CONFIGS(11),
    IDEMPOTENT_WRITE(12),
    CREATE_TOKENS(13),
    DESCRIBE_TOKENS(14),
    TWO_PHASE_COMMIT(15);

    private final byte code;

    AclOperation(int code) {
        this.code = (byte) code;
    }

    public byte code() {
        return code;
    }

    /** Returns the operation with this code, or UNKNOWN. */
    public static AclOperation forCode(byte code) {
        return code >= 0 && code < values().length ? values()[code] : UNKNOWN;
    }

    /**
     * Returns true if an ACL that allows this operation also allows the other one. Clients that may read, write, delete
     * or alter a resource may describe it, and those that may alter its configs may describe them.
     */
    boolean implies(AclOperation other) {
        if (this == other || this == ALL) {
            return true;
        }
        return switch (other) {
            case DESCRIBE -> this == READ || this == WRITE || this == DELETE || this == ALTER;
            case DESCRIBE_CONFIGS -> this == ALTER_CONFIGS;
            default -> false;
        };
    }
}
