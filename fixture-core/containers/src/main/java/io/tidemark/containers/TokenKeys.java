package io.tidemark.containers;

import io.tidemark.broker.config.SecurityConfigs;
import io.tidemark.broker.text.UserText;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.NodeSpec;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Brings the keys for signed OAuth tokens into the containers of nodes. The OAuth server of a cluster listens on the
 * loopback address of the test's machine, which no container reaches, so its keys are copied to a file.
 */
final class TokenKeys {
    private static final String FILE = ".oauth-keys-of-node-";

    private TokenKeys() {}

    /** Returns the configuration with an address of the keys that a container reaches. */
    static NodeSpec copy(NodeSpec spec, ClusterStorage storage) {
        String url = spec.properties().get(SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL);
        if (url == null || !isOnThisMachine(URI.create(url))) {
            return spec;
        }
        URI file;
        try (InputStream keys = URI.create(url).toURL().openStream()) {
            byte[] text = UserText.read(keys).getBytes(StandardCharsets.UTF_8);
            file = new URI("file", "", storage.write(FILE + spec.nodeId() + ".json", text), null);
        } catch (IOException | URISyntaxException e) {
            throw new ClusterException(
                    "Cannot copy the keys for OAuth tokens at [" + url + "], which is "
                            + SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL,
                    e);
        }
        SortedMap<String, String> changed = new TreeMap<>(spec.properties());
        changed.put(SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL, file.toASCIIString());
        return new NodeSpec(spec.nodeId(), changed, spec.seed());
    }

    private static boolean isOnThisMachine(URI url) {
        try {
            return url.getHost() != null && InetAddress.getByName(url.getHost()).isLoopbackAddress();
        } catch (IOException e) {
            return false;
        }
    }
}
