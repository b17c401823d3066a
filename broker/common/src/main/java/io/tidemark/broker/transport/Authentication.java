package io.tidemark.broker.transport;

import java.util.Map;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * What a client has presented on its link, for a principal builder.
 *
 * @param tls null without TLS
 * @param mechanism the SASL mechanism; null without a completed login
 * @param token null unless the mechanism is OAUTHBEARER
 */
public record Authentication(
        @Nullable SSLSession tls,
        @Nullable String mechanism,
        @Nullable BearerToken token) {
    public static final Authentication NONE = new Authentication(null, null, null);

    /** A JSON Web Token that the node has accepted. */
    public record BearerToken(String value, Map<String, @Nullable Object> claims, long expiresAtMs) {
        @Override
        public String toString() {
            return "a token that expires at " + expiresAtMs;
        }
    }
}
