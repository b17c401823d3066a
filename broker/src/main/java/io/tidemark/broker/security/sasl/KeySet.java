package io.tidemark.broker.security.sasl;

import io.tidemark.broker.security.sasl.SignatureAlgorithm.Family;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The public keys of a token issuer, from a JSON Web Key Set (RFC 7517). Keys for other purposes than signatures, and of
 * types that sign no tokens, are left out.
 */
public record KeySet(List<Key> keys) {
    public static final KeySet EMPTY = new KeySet(List.of());

    public KeySet {
        keys = List.copyOf(keys);
    }

    /**
     * A key.
     *
     * @param id the key's id, or null if it has none
     * @param algorithm the only algorithm for which it may be used, or null for all
     */
    record Key(@Nullable String id, Family family, @Nullable String algorithm, PublicKey publicKey) {}

    /** @throws IllegalArgumentException if the text is no key set */
    public static KeySet parse(String text) {
        Object keys = Json.object(text).get("keys");
        if (!(keys instanceof List<?> list)) {
            throw new IllegalArgumentException("the document has no list [keys]");
        }
        List<Key> parsed = new ArrayList<>();
        for (Object element : list) {
            if (element instanceof Map<?, ?> key && !"enc".equals(key.get("use"))) {
                Key found = key(key);
                if (found != null) {
                    parsed.add(found);
                }
            }
        }
        return new KeySet(parsed);
    }

    private static @Nullable Key key(Map<?, ?> fields) {
        String id = fields.get("kid") instanceof String text ? text : null;
        String algorithm = fields.get("alg") instanceof String text ? text : null;
        try {
            if ("RSA".equals(fields.get("kty"))) {
                return new Key(id, Family.RSA, algorithm, rsa(fields));
            }
            return "EC".equals(fields.get("kty")) ? new Key(id, Family.EC, algorithm, ellipticCurve(fields)) : null;
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("key [" + id + "] is invalid: " + e.getMessage(), e);
        }
    }

    private static PublicKey rsa(Map<?, ?> fields) throws GeneralSecurityException {
        return KeyFactory.getInstance("RSA")
                .generatePublic(new RSAPublicKeySpec(number(fields, "n"), number(fields, "e")));
    }

    private static PublicKey ellipticCurve(Map<?, ?> fields) throws GeneralSecurityException {
        AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
        // The JDK knows the curve P-256 as secp256r1.
        curve.init(new ECGenParameterSpec(String.valueOf(fields.get("crv")).replace("P-", "secp") + "r1"));
        ECParameterSpec parameters = curve.getParameterSpec(ECParameterSpec.class);
        ECPoint point = new ECPoint(number(fields, "x"), number(fields, "y"));
        int bits = parameters.getCurve().getField().getFieldSize();
        if (point.getAffineX().max(point.getAffineY()).bitLength() > bits) {
            // The JDK would throw a bare RuntimeException.
            throw new GeneralSecurityException("x or y has more than the " + bits + " bits of its curve");
        }
        return KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(point, parameters));
    }

    private static BigInteger number(Map<?, ?> fields, String name) {
        if (!(fields.get(name) instanceof String text)) {
            throw new IllegalArgumentException("key [" + fields.get("kid") + "] has no field [" + name + "]");
        }
        return new BigInteger(1, Base64.getUrlDecoder().decode(text));
    }

    /** Returns the keys with which a token with this header may be signed. */
    List<Key> candidates(@Nullable String id, SignatureAlgorithm algorithm) {
        return keys.stream()
                .filter(key -> id == null || id.equals(key.id()))
                .filter(key -> key.family() == algorithm.family())
                .filter(key -> key.algorithm() == null || key.algorithm().equals(algorithm.name()))
                .toList();
    }
}
