package io.tidemark.internal.content.security;

import io.tidemark.broker.security.sasl.SigningKey;
import io.tidemark.broker.security.sasl.WebToken;
import java.util.HashMap;
import java.util.Map;

/** Chooses the claims of the tokens of one OAuth server, and signs them with a key of its own. */
record TokenIssuer(String name, SigningKey key) {
    /** The claim {@code aud} of all tokens. */
    static final String AUDIENCE = "kafka";

    static final long LIFETIME_SECONDS = WebToken.LIFETIME_SECONDS;

    static TokenIssuer create(String name) {
        return new TokenIssuer(name, new SigningKey("tidemark"));
    }

    /** @param scope the requested scopes, separated by spaces */
    String issue(String user, String scope, long nowMs) {
        Map<String, String> claims = new HashMap<>(Map.of("iss", name, "aud", AUDIENCE, "sub", user));
        if (!scope.isEmpty()) {
            claims.put("scope", scope);
        }
        return key.sign(claims, nowMs);
    }

    /** Returns the public key as a JSON Web Key Set (RFC 7517). */
    String keySet() {
        return key.keySet();
    }
}
