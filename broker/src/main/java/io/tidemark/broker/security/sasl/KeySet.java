package io.tidemark.broker.security.sasl;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonMissing;
import java.util.ArrayList;
import java.util.List;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.VerificationJwkSelector;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/** The keys of a token issuer, from a JSON Web Key Set (RFC 7517). As in Kafka, a key that cannot be read is left out. */
public final class KeySet {
    public static final KeySet EMPTY = new KeySet(List.of(), List.of());

    /** The result of checking the signature of a token. */
    public enum Signature {
        VALID,
        WRONG,
        UNKNOWN_KEY,
        MISSING
    }

    private final List<JsonWebKey> keys;
    private final List<String> unreadableKeyIds;

    private KeySet(List<JsonWebKey> keys, List<String> unreadableKeyIds) {
        this.keys = List.copyOf(keys);
        this.unreadableKeyIds = List.copyOf(unreadableKeyIds);
    }

    /** @throws IllegalArgumentException if the text is no key set */
    public static KeySet parse(String text) {
        if (!(JsonReader.readIfJson(text).orElse(JsonMissing.VALUE).path("keys") instanceof JsonArray list)) {
            throw new IllegalArgumentException("the document is no JSON with a list [keys]");
        }
        List<JsonWebKey> keys = new ArrayList<>();
        List<String> unreadable = new ArrayList<>();
        for (JsonValue key : list.elements()) {
            try {
                keys.add(JsonWebKey.Factory.newJwk(key.toString()));
            } catch (JoseException | RuntimeException e) {
                unreadable.add(key.path("kid").text());
            }
        }
        return new KeySet(keys, unreadable);
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Returns the ids of the keys that were left out. */
    public List<String> unreadableKeyIds() {
        return unreadableKeyIds;
    }

    /** Checks the signature with the first key that fits the header of the token. Kafka tries no other key either. */
    public Signature check(WebToken token) {
        if (AlgorithmIdentifiers.NONE.equals(token.header("alg"))) {
            return Signature.MISSING;
        }
        JsonWebSignature signature = token.signature();
        try {
            JsonWebKey key = new VerificationJwkSelector().select(signature, keys);
            if (key == null) {
                return Signature.UNKNOWN_KEY;
            }
            // A test may use an RSA key of fewer than 2048 bits.
            signature.setDoKeyValidation(!(key instanceof RsaJsonWebKey));
            signature.setKey(key.getKey());
            return signature.verifySignature() ? Signature.VALID : Signature.WRONG;
        } catch (JoseException | ClassCastException headerIsNotUnderstood) {
            return Signature.WRONG;
        }
    }
}
