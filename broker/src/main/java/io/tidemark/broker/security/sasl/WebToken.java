package io.tidemark.broker.security.sasl;

import io.tidemark.broker.text.JsonReader;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/** A JSON Web Token (RFC 7519) whose signature and claims are not checked yet. No public signature shows jose4j, which is relocated. */
public final class WebToken {
    /** Kafka's default for unsecured tokens. */
    public static final long LIFETIME_SECONDS = 3600;

    private final JsonWebSignature signature;
    private final JwtClaims claims;

    private WebToken(JsonWebSignature signature, JwtClaims claims) {
        this.signature = signature;
        this.claims = claims;
    }

    /** @throws IllegalArgumentException if the text is no token. The message does not contain it */
    public static WebToken parse(String text) {
        try {
            JsonWebSignature signature = new JsonWebSignature();
            signature.setCompactSerialization(text);
            // The parser of jose4j has no limit of depth, and printing a deeply nested claim would overflow the stack.
            JsonReader.readLeniently(signature.getHeaders().getFullHeaderAsJsonString());
            JsonReader.readLeniently(signature.getUnverifiedPayload());
            return new WebToken(signature, JwtClaims.parse(signature.getUnverifiedPayload()));
        } catch (JoseException | InvalidJwtException | ParseException | RuntimeException e) {
            // The messages of jose4j quote the token, so the cause is left out.
            throw new IllegalArgumentException(
                    "the token is malformed; expected a header and claims in JSON, and a signature");
        }
    }

    /** Returns the text of a token without a signature (KIP-255). */
    public static String unsecured(String user, long nowMs) {
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmConstraints(AlgorithmConstraints.ALLOW_ONLY_NONE);
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.NONE);
        return write(token, Map.of("sub", user), nowMs);
    }

    /** Returns the text of a token with these claims, and with those of its lifetime. */
    static String write(JsonWebSignature token, Map<String, String> given, long nowMs) {
        JwtClaims claims = new JwtClaims();
        given.forEach(claims::setClaim);
        claims.setIssuedAt(NumericDate.fromMilliseconds(nowMs));
        claims.setExpirationTime(NumericDate.fromSeconds(nowMs / 1000 + LIFETIME_SECONDS));
        token.setPayload(claims.toJson());
        try {
            return token.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException(
                    "Cannot write a token with algorithm " + token.getAlgorithmHeaderValue(), e);
        }
    }

    JsonWebSignature signature() {
        return signature;
    }

    JwtClaims claims() {
        return claims;
    }

    /** Returns a field of the header, or null if it is no text. */
    @Nullable
    String header(String field) {
        return signature.getObjectHeader(field) instanceof String text ? text : null;
    }

    /** Returns a claim that is text, or an empty text if there is none. */
    String text(String claim) {
        return claims.getClaimValue(claim) instanceof String text ? text : "";
    }

    /** Returns a time in milliseconds, from a claim in seconds. A time beyond the year 292 million becomes the last. */
    public long timeMs(String claim, long otherwise) {
        return claims.getClaimValue(claim) instanceof Number seconds
                ? Math.round(seconds.doubleValue() * 1000)
                : otherwise;
    }

    /** Returns the texts of a claim that is a list or a text with spaces. */
    List<String> texts(String claim) {
        Object value = claims.getClaimValue(claim);
        if (value instanceof List<?> list) {
            return list.stream().map(String::valueOf).toList();
        }
        return value instanceof String text ? Arrays.asList(text.trim().split("\\s+")) : Collections.emptyList();
    }
}
