package io.tidemark.broker.security.sasl;

import java.util.Map;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.Use;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;

/** A new key that signs tokens with ES256, for the fixture's OAuth server. It is here because only this jar contains jose4j. */
public final class SigningKey {
    private final PublicJsonWebKey key;

    public SigningKey(String keyId) {
        try {
            key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        } catch (JoseException e) {
            throw new IllegalStateException("The JDK cannot create keys of type EC", e);
        }
        key.setKeyId(keyId);
        key.setUse(Use.SIGNATURE);
        key.setAlgorithm(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
    }

    /** Returns a token with these claims that is valid for {@link WebToken#LIFETIME_SECONDS}. */
    public String sign(Map<String, String> claims, long nowMs) {
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(key.getAlgorithm());
        token.setHeader("typ", "JWT");
        token.setKeyIdHeaderValue(key.getKeyId());
        token.setKey(key.getPrivateKey());
        return WebToken.write(token, claims, nowMs);
    }

    /** Returns the public key as a JSON Web Key Set (RFC 7517). */
    public String keySet() {
        return new JsonWebKeySet(key).toJson();
    }
}
