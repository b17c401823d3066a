package io.tidemark.registry;

import io.tidemark.Cluster;
import io.tidemark.broker.security.sasl.KeySet;
import io.tidemark.broker.security.sasl.WebToken;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;

/** Checks the tokens of the cluster's OAuth server. */
record SignedTokens(KeySet keys) {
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
                return new SignedTokens(KeySet.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
            }
        } catch (IOException e) {
            throw new IllegalStateException("The schema registry cannot read the key of the server at " + tokenUrl, e);
        }
    }

    boolean isValid(String text) {
        try {
            WebToken token = WebToken.parse(text);
            return keys.check(token) == KeySet.Signature.VALID && token.timeMs("exp", 0) > System.currentTimeMillis();
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
