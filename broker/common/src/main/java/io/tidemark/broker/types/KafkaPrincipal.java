package io.tidemark.broker.types;

import org.jspecify.annotations.Nullable;

/**
 * The identity of a client or node, to which ACLs and quotas refer.
 *
 * @param type the type; {@code User} for everyone who connects to a listener
 * @param name the name, for example of the SASL user or the subject of the TLS certificate
 * @param isTokenAuthenticated whether the client has logged in with a delegation token (KIP-48). Principals that differ
 *     only in this are equal
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record KafkaPrincipal(String type, String name, boolean isTokenAuthenticated) {
    /** The type of the principals of clients. */
    public static final String USER = "User";

    /** The principal of a connection without authentication. */
    public static final KafkaPrincipal ANONYMOUS = new KafkaPrincipal(USER, "ANONYMOUS");

    public KafkaPrincipal(String type, String name) {
        this(type, name, false);
    }

    /**
     * Parses the text of a principal, as in {@code User:billing}.
     *
     * @throws IllegalArgumentException if it has no type
     */
    public static KafkaPrincipal parse(String text) {
        int colon = text.indexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException("Principal is [" + text + "]; expected type:name, as in User:billing");
        }
        return new KafkaPrincipal(text.substring(0, colon), text.substring(colon + 1));
    }

    // equals and hashCode are written out because those that records generate are slow on first use in a cold JVM.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KafkaPrincipal that && type.equals(that.type) && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return 31 * type.hashCode() + name.hashCode();
    }

    /** Returns {@code type:name}, as in ACLs and configs. */
    @Override
    public String toString() {
        return type + ":" + name;
    }
}
