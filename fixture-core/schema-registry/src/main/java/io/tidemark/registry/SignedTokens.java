package io.tidemark.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.Cluster;
import io.tidemark.registry.internal.format.Json;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.time.Instant;
import java.util.Base64;

/** Checks the tokens of the cluster's OAuth server, which signs with one key and the algorithm ES256. */
record SignedTokens(PublicKey key) {
    private static final int TIMEOUT_MS = 10_000;

    /** @throws IllegalArgumentException if the cluster has no OAuth server */
    static SignedTokens of(Cluster cluster) {
        String tokenUrl = cluster.clientConfig().get("sasl.oauthbearer.token.endpoint.url");
        if (tokenUrl == null) {
            throw new IllegalArgumentException("The schema registry cannot check signed tokens, because " + cluster
                    + " has no OAuth server; give the cluster the security OAUTHBEARER_SIGNED too");
        }
        try {
            URLConnection connection =
                    URI.create(tokenUrl).resolve("keys").toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MS);
            connection.setReadTimeout(TIMEOUT_MS);
            connection.setRequestProperty("Connection", "close");
            try (InputStream in = connection.getInputStream()) {
                return new SignedTokens(key(json(in.readAllBytes()).at("/keys/0")));
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("The schema registry cannot read the key of the server at " + tokenUrl, e);
        }
    }

    private static PublicKey key(JsonNode json) throws GeneralSecurityException {
        AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
        curve.init(new ECGenParameterSpec("secp256r1"));
        ECPoint point = new ECPoint(
                new BigInteger(1, decode(json.path("x").asText())),
                new BigInteger(1, decode(json.path("y").asText())));
        return KeyFactory.getInstance("EC")
                .generatePublic(new ECPublicKeySpec(point, curve.getParameterSpec(ECParameterSpec.class)));
    }

    boolean isValid(String token) {
        String[] parts = token.split("\\.", -1);
        if (parts.length != 3) {
            return false;
        }
        try {
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initVerify(key);
            signature.update((parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII));
            return signature.verify(decode(parts[2]))
                    && json(decode(parts[1])).path("exp").asLong()
                            > Instant.now().getEpochSecond();
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }

    private static byte[] decode(String text) {
        return Base64.getUrlDecoder().decode(text);
    }

    private static JsonNode json(byte[] bytes) {
        return Json.parse(new String(bytes, StandardCharsets.UTF_8));
    }
}
