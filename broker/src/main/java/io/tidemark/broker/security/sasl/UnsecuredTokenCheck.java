package io.tidemark.broker.security.sasl;

import io.tidemark.broker.config.InvalidConfigException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Accepts tokens without a signature, as Kafka's clients create for tests (KIP-255). Options of the login module set the
 * required claims.
 *
 * @param principalClaim the claim with the user's name
 * @param scopeClaim the claim with the scopes
 * @param requiredScopes the scopes that a token must have
 * @param clockSkewMs by how much the clocks of client and node may differ
 */
record UnsecuredTokenCheck(String principalClaim, String scopeClaim, List<String> requiredScopes, long clockSkewMs)
        implements TokenCheck {
    private static final String OPTION = "unsecuredValidator";

    /** Creates the check with the options of Kafka's {@code OAuthBearerLoginModule}. */
    static UnsecuredTokenCheck of(String configName, SortedMap<String, String> options) {
        String scopes = options.getOrDefault(OPTION + "RequiredScope", "").trim();
        String skew = options.getOrDefault(OPTION + "AllowableClockSkewMs", "0");
        try {
            return new UnsecuredTokenCheck(
                    options.getOrDefault(OPTION + "PrincipalClaimName", "sub"),
                    options.getOrDefault(OPTION + "ScopeClaimName", "scope"),
                    scopes.isEmpty() ? Collections.emptyList() : Arrays.asList(scopes.split("\\s+")),
                    Long.parseLong(skew));
        } catch (NumberFormatException e) {
            throw new InvalidConfigException("Config " + configName + " has option " + OPTION + "AllowableClockSkewMs ["
                    + skew + "]; expected a number of milliseconds");
        }
    }

    @Override
    public SaslExchange.Login check(WebToken token, long nowMs) {
        if (!"none".equals(token.header("alg"))
                || !token.signature().getEncodedSignature().isEmpty()) {
            throw new IllegalArgumentException(
                    "the token is signed; this listener accepts only unsecured tokens, with \"alg\":\"none\"");
        }
        String user = token.text(principalClaim);
        long expiresAtMs = token.timeMs("exp", Long.MIN_VALUE);
        if (user.isEmpty() || expiresAtMs == Long.MIN_VALUE) {
            throw new IllegalArgumentException("the token has no claim " + (user.isEmpty() ? principalClaim : "exp"));
        }
        if (nowMs - clockSkewMs >= expiresAtMs) {
            throw new IllegalArgumentException("the token has expired");
        }
        if (token.timeMs("iat", nowMs) > nowMs + clockSkewMs) {
            throw new IllegalArgumentException("the token was issued in the future; the clocks differ");
        }
        if (!new TreeSet<>(token.texts(scopeClaim)).containsAll(requiredScopes)) {
            throw new IllegalArgumentException("the token lacks one of the scopes " + requiredScopes);
        }
        return new SaslExchange.Login(user, expiresAtMs);
    }
}
