package io.tidemark.broker.acl;

/** How the resource name of an ACL or filter is compared, with Kafka's codes (KIP-290). */
@org.jetbrains.annotations.ApiStatus.Internal
public enum PatternType {
    UNKNOWN,
    /** In filters only: ACLs of every pattern type. */
    ANY,
    /** In filters only: the ACLs that apply to the resource with the filter's name. */
    MATCH,
    /** The resource with exactly this name, or every resource if the name is {@code *}. */
    LITERAL,
    /** Every resource whose name begins with this name. */
    PREFIXED;

    public byte code() {
        return (byte) ordinal();
    }

    /** Returns the type with this code, or UNKNOWN. */
    public static PatternType forCode(byte code) {
        return code >= 0 && code < values().length ? values()[code] : UNKNOWN;
    }
}
