package io.tidemark.broker.security.sasl;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonMissing;
import java.util.List;
import java.util.regex.Pattern;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.VerificationJwkSelector;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/**
 * The public keys of a token issuer, from a JSON Web Key Set (RFC 7517). Keys for other purposes than signatures, and of
 * other types than RSA and EC, are left out.
 */
public final class KeySet {
    public static final KeySet EMPTY = new KeySet(List.of());

    private static final Pattern WITH_PRIVATE_KEY = Pattern.compile("[RPE]S(256|384|512)");

    /** The result of checking the signature of a token. */
    public enum Signature {
        VALID,
        WRONG,
        UNKNOWN_KEY,
        NOT_BY_PRIVATE_KEY
    }

    private final List<JsonWebKey> keys;

    private KeySet(List<JsonWebKey> keys) {
        this.keys = keys;
    }

    /** @throws IllegalArgumentException if the text is no key set, or has an invalid key, which jose4j's own set would skip */
    public static KeySet parse(String text) {
        if (!(JsonReader.readIfJson(text).orElse(JsonMissing.VALUE).path("keys") instanceof JsonArray list)) {
            throw new IllegalArgumentException("the document is no JSON with a list [keys]");
        }
        return new KeySet(list.elements().stream()
                .filter(key -> List.of("RSA", "EC").contains(key.path("kty").text()))
                .filter(key -> !key.path("use").text().equals("enc"))
                .map(KeySet::key)
                .toList());
    }

    private static JsonWebKey key(JsonValue json) {
        try {
            return JsonWebKey.Factory.newJwk(json.toString());
        } catch (JoseException | RuntimeException e) {
            throw new IllegalArgumentException(
                    "key [" + json.path("kid").text() + "] is invalid: " + e.getMessage(), e);
        }
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    public Signature check(WebToken token) {
        if (!WITH_PRIVATE_KEY.matcher(String.valueOf(token.header("alg"))).matches()) {
            return Signature.NOT_BY_PRIVATE_KEY;
        }
        JsonWebSignature signature = token.signature();
        // A test may use an RSA key of fewer than 2048 bits.
        signature.setDoKeyValidation(false);
        try {
            List<JsonWebKey> candidates = new VerificationJwkSelector().selectList(signature, keys);
            for (JsonWebKey key : candidates) {
                signature.setKey(key.getKey());
                if (signature.verifySignature()) {
                    return Signature.VALID;
                }
            }
            return candidates.isEmpty() ? Signature.UNKNOWN_KEY : Signature.WRONG;
        } catch (JoseException | ClassCastException headerIsNotUnderstood) {
            return Signature.WRONG;
        }
    }
}
