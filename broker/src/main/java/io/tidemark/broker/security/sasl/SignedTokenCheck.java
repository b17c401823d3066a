package io.tidemark.broker.security.sasl;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.config.SecurityConfigs;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Accepts tokens that are signed with a key of their issuer's key set (KIP-768).
 *
 * @param source provides the keys
 * @param url the address of the keys
 * @param audiences one of them must be in the claim {@code aud}; none is required if the list is empty
 * @param issuer must be the claim {@code iss}, unless it is null
 * @param principalClaim the claim with the user's name
 * @param clockSkewMs by how much the clocks of issuer and node may differ
 */
record SignedTokenCheck(
        KeySets.KeySource source,
        String url,
        List<String> audiences,
        @Nullable String issuer,
        String principalClaim,
        long clockSkewMs)
        implements TokenCheck {
    private static final long MS_PER_SECOND = 1000;

    /** @throws InvalidConfigException if the configs of the listener do not say which tokens to accept */
    static SignedTokenCheck of(ListenerSecurity listener, ConfigValues values, KeySets keySets) {
        String url = values.stringOrNull(SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL);
        if (url == null) {
            throw new InvalidConfigException("Listener [" + listener + "] checks the signatures of tokens, and has no"
                    + " keys for that; set " + SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL
                    + " to the address of a JSON Web Key Set, as in https://issuer/keys or file:/folder/keys.json");
        }
        List<String> audiences = values.isPresent(SecurityConfigs.SASL_OAUTHBEARER_EXPECTED_AUDIENCE)
                ? values.listValue(SecurityConfigs.SASL_OAUTHBEARER_EXPECTED_AUDIENCE)
                : List.of();
        String issuer = values.stringOrNull(SecurityConfigs.SASL_OAUTHBEARER_EXPECTED_ISSUER);
        require(
                listener,
                !audiences.isEmpty() || values.booleanValue(SecurityConfigs.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE),
                SecurityConfigs.SASL_OAUTHBEARER_EXPECTED_AUDIENCE,
                SecurityConfigs.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE);
        require(
                listener,
                issuer != null || values.booleanValue(SecurityConfigs.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER),
                SecurityConfigs.SASL_OAUTHBEARER_EXPECTED_ISSUER,
                SecurityConfigs.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER);
        return new SignedTokenCheck(
                keySets.open(url, values),
                url,
                audiences,
                issuer,
                values.stringValue(SecurityConfigs.SASL_OAUTHBEARER_SUB_CLAIM_NAME),
                values.intValue(SecurityConfigs.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS) * MS_PER_SECOND);
    }

    private static void require(ListenerSecurity listener, boolean isValid, String expected, String waiver) {
        if (!isValid) {
            throw new InvalidConfigException("Listener [" + listener + "] would accept tokens for other services; set "
                    + expected + ", or " + waiver + "=true if that is intended");
        }
    }

    @Override
    public SaslExchange.Login check(WebToken token, long nowMs) {
        checkSignature(token);
        long expiresAtMs = token.timeMs("exp", Long.MIN_VALUE);
        long issuedAtMs = token.timeMs("iat", Long.MIN_VALUE);
        long validFromMs = token.timeMs("nbf", Long.MIN_VALUE);
        if (expiresAtMs == Long.MIN_VALUE || issuedAtMs == Long.MIN_VALUE) {
            throw new IllegalArgumentException("the token has no claim exp or iat");
        }
        if (expiresAtMs < Math.max(issuedAtMs, validFromMs)) {
            throw new IllegalArgumentException("the token expires before it becomes valid");
        }
        if (nowMs - clockSkewMs >= expiresAtMs) {
            throw new IllegalArgumentException("the token has expired");
        }
        if (nowMs + clockSkewMs < validFromMs) {
            throw new IllegalArgumentException("the token is not valid yet");
        }
        if (issuer != null && !issuer.equals(token.text("iss"))) {
            throw new IllegalArgumentException("the token is not from issuer " + issuer);
        }
        if (!audiences.isEmpty() && new TreeSet<>(audiencesOf(token)).stream().noneMatch(audiences::contains)) {
            throw new IllegalArgumentException("the token is not for one of the audiences " + audiences);
        }
        String user = token.text(principalClaim).trim();
        if (user.isEmpty()) {
            throw new IllegalArgumentException("the token has no claim " + principalClaim);
        }
        return new SaslExchange.Login(user, expiresAtMs);
    }

    private static List<String> audiencesOf(WebToken token) {
        String single = token.text("aud");
        return single.isEmpty() ? token.texts("aud") : List.of(single);
    }

    private void checkSignature(WebToken token) {
        SignatureAlgorithm algorithm = SignatureAlgorithm.find(token.header().get("alg"));
        if (algorithm == null) {
            throw new IllegalArgumentException("the token has no signature by a private key, but \"alg\":\""
                    + token.header().get("alg") + "\"");
        }
        String keyId = token.header().get("kid") instanceof String text ? text : null;
        List<KeySet.Key> keys = source.keys().candidates(keyId, algorithm);
        if (keys.isEmpty()) {
            source.refresh();
            throw new IllegalArgumentException(
                    "the token is signed with key [" + keyId + "], which is not in the key set " + url);
        }
        byte[] signed = token.signedText().getBytes(StandardCharsets.US_ASCII);
        if (keys.stream().noneMatch(key -> algorithm.verifies(key.publicKey(), signed, token.signature()))) {
            throw new IllegalArgumentException("the signature of the token is wrong");
        }
    }
}
