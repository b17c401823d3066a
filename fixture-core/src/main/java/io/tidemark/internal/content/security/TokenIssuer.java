package io.tidemark.internal.content.security;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;

/** Creates and signs JSON Web Tokens with a key of its own (RFC 7519, algorithm ES256). */
final class TokenIssuer {
    /** The claim {@code aud} of all tokens. */
    static final String AUDIENCE = "kafka";

    static final long LIFETIME_SECONDS = 3600;

    private static final String KEY_ID = "tidemark";
    private static final int COORDINATE_BYTES = 32;

    private final String name;
    private final KeyPair keys;

    private TokenIssuer(String name, KeyPair keys) {
        this.name = name;
        this.keys = keys;
    }

    static TokenIssuer create(String name) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return new TokenIssuer(name, generator.generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK cannot create keys of type EC", e);
        }
    }

    String name() {
        return name;
    }

    /** @param scope the requested scopes, separated by spaces */
    String issue(String user, String scope, long nowMs) {
        long nowSeconds = nowMs / 1000;
        String claims = "{\"iss\":" + quoted(name) + ",\"aud\":" + quoted(AUDIENCE) + ",\"sub\":" + quoted(user)
                + (scope.isEmpty() ? "" : ",\"scope\":" + quoted(scope)) + ",\"iat\":" + nowSeconds + ",\"exp\":"
                + (nowSeconds + LIFETIME_SECONDS) + "}";
        String text = encoded("{\"alg\":\"ES256\",\"typ\":\"JWT\",\"kid\":\"" + KEY_ID + "\"}") + "." + encoded(claims);
        try {
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initSign(keys.getPrivate());
            signature.update(text.getBytes(StandardCharsets.US_ASCII));
            return text + "." + encoded(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK cannot sign with keys of type EC", e);
        }
    }

    /** Returns the public key as a JSON Web Key Set (RFC 7517). */
    String keySet() {
        ECPublicKey key = (ECPublicKey) keys.getPublic();
        return "{\"keys\":[{\"kty\":\"EC\",\"crv\":\"P-256\",\"use\":\"sig\",\"alg\":\"ES256\",\"kid\":\"" + KEY_ID
                + "\",\"x\":\"" + coordinate(key.getW().getAffineX()) + "\",\"y\":\""
                + coordinate(key.getW().getAffineY()) + "\"}]}";
    }

    private static String coordinate(BigInteger number) {
        byte[] shortest = number.toByteArray();
        byte[] padded = new byte[COORDINATE_BYTES];
        int length = Math.min(shortest.length, COORDINATE_BYTES);
        System.arraycopy(shortest, shortest.length - length, padded, COORDINATE_BYTES - length, length);
        return encoded(padded);
    }

    private static String encoded(String text) {
        return encoded(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.chars().forEach(sign -> {
            if (sign == '"' || sign == '\\' || sign < ' ') {
                quoted.append(String.format("\\u%04x", sign));
            } else {
                quoted.append((char) sign);
            }
        });
        return quoted.append('"').toString();
    }
}
