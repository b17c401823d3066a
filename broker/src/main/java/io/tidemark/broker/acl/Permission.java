package io.tidemark.broker.acl;

/** Whether an ACL allows or denies, with Kafka's codes. */
@org.jetbrains.annotations.ApiStatus.Internal
public enum Permission {
    UNKNOWN,
    /** In filters only: both. */
    ANY,
    DENY,
    ALLOW;

    public byte code() {
        return (byte) ordinal();
    }

    /** Returns the permission with this code, or UNKNOWN. */
    public static Permission forCode(byte code) {
        return code >= 0 && code < values().length ? values()[code] : UNKNOWN;
    }
}
