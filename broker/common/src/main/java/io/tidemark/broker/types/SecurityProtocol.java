package io.tidemark.broker.types;

/** Whether the connections to a listener are encrypted, and whether clients authenticate by SASL. */
@org.jetbrains.annotations.ApiStatus.Internal
public enum SecurityProtocol {
    PLAINTEXT(0),
    SSL(1),
    SASL_PLAINTEXT(2),
    SASL_SSL(3);

    private final short id;

    SecurityProtocol(int id) {
        this.id = (short) id;
    }

    /** Returns Kafka's id, which is in registrations of nodes. */
    public short id() {
        return id;
    }

    /** Returns whether connections use TLS. */
    public boolean isEncrypted() {
        return this == SSL || this == SASL_SSL;
    }

    /** Returns whether clients log in by SASL. */
    public boolean hasLogin() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }

    /**
     * Returns the protocol with an id.
     *
     * @throws IllegalArgumentException if no protocol has this id
     */
    public static SecurityProtocol forId(short id) {
        return switch (id) {
            case 0 -> PLAINTEXT;
            case 1 -> SSL;
            case 2 -> SASL_PLAINTEXT;
            case 3 -> SASL_SSL;
            default ->
                throw new IllegalArgumentException(
                        "Security protocol [" + id + "] is unknown; expected an id from 0 to 3");
        };
    }
}
