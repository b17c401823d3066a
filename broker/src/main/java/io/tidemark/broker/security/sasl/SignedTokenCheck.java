package io.tidemark.broker.security.sasl;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.config.SecurityConfigs;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.AudValidator;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.jwt.consumer.JwtContext;
import org.jspecify.annotations.Nullable;

/**
 * Accepts tokens that are signed with a key of their issuer's key set (KIP-768).
 *
 * @param source provides the keys
 * @param url the address of the keys
 * @param audiences one of them must be in the claim {@code aud}; none is required if the list is empty
 * @param issuer must be the claim {@code iss}, unless it is null
 * @param principalClaim the claim with the user's name
 * @param scopeClaim the claim with the scopes, which a token need not have
 * @param clockSkewSeconds by how much the clocks of issuer and node may differ
 */
record SignedTokenCheck(
        KeySets.KeySource source,
        String url,
        List<String> audiences,
        @Nullable String issuer,
        String principalClaim,
        String scopeClaim,
        int clockSkewSeconds)
        implements TokenCheck {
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
                values.stringValue(SecurityConfigs.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME),
                values.intValue(SecurityConfigs.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS));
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
        checkClaims(token, nowMs);
        checkScopes(token);
        if (token.timeMs("iat", 0) < 0) {
            throw new IllegalArgumentException("the token has a negative claim iat");
        }
        String user = token.text(principalClaim).trim();
        if (user.isEmpty()) {
            throw new IllegalArgumentException("the token has no claim " + principalClaim);
        }
        return new SaslExchange.Login(user, token.timeMs("exp", 0));
    }

    private void checkSignature(WebToken token) {
        switch (source.keys().check(token)) {
            case VALID -> {}
            case WRONG -> throw new IllegalArgumentException("the signature of the token is wrong");
            case MISSING -> throw new IllegalArgumentException("the token has no signature, but \"alg\":\"none\"");
            case UNKNOWN_KEY -> {
                source.refresh();
                throw new IllegalArgumentException("the token is signed with key [" + token.header("kid")
                        + "], which is not in the key set " + url);
            }
        }
    }

    private void checkClaims(WebToken token, long nowMs) {
        JwtConsumerBuilder rules = new JwtConsumerBuilder()
                .setEvaluationTime(NumericDate.fromMilliseconds(nowMs))
                .setAllowedClockSkewInSeconds(clockSkewSeconds)
                .setRequireExpirationTime()
                .setRequireIssuedAt()
                .setExpectedIssuer(issuer != null, issuer)
                .setSkipDefaultAudienceValidation()
                .setDisableRequireSignature();
        if (!audiences.isEmpty()) {
            rules.registerValidator(new AudValidator(new TreeSet<>(audiences), true));
        }
        try {
            rules.build().processContext(new JwtContext(token.claims(), List.of()));
        } catch (InvalidJwtException e) {
            // The message of jose4j has all claims, so the cause is left out.
            throw new IllegalArgumentException(
                    "the token " + problem(e.getErrorDetails().getFirst().getErrorCode()));
        }
    }

    /** Refuses blank and repeated scopes. Like Kafka, it takes a text for one scope, and ignores a claim of another type. */
    private void checkScopes(WebToken token) {
        Object claim = token.claims().getClaimValue(scopeClaim);
        List<?> scopes = claim instanceof List<?> list ? list : claim instanceof String ? List.of(claim) : List.of();
        Set<String> seen = new TreeSet<>();
        for (Object scope : scopes) {
            if (!(scope instanceof String text) || text.trim().isEmpty() || !seen.add(text.trim())) {
                throw new IllegalArgumentException(
                        "the token has a scope in its claim " + scopeClaim + " that is blank, repeated or no text");
            }
        }
    }

    private String problem(int errorCode) {
        return switch (errorCode) {
            case ErrorCodes.EXPIRATION_MISSING, ErrorCodes.ISSUED_AT_MISSING -> "has no claim exp or iat";
            case ErrorCodes.EXPIRED -> "has expired";
            case ErrorCodes.NOT_YET_VALID -> "is not valid yet";
            case ErrorCodes.ISSUER_MISSING, ErrorCodes.ISSUER_INVALID -> "is not from issuer " + issuer;
            case ErrorCodes.AUDIENCE_MISSING, ErrorCodes.AUDIENCE_INVALID ->
                "is not for one of the audiences " + audiences;
            default -> "has a malformed claim, or expires before it becomes valid";
        };
    }
}
