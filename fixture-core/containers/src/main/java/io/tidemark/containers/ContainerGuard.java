package io.tidemark.containers;

import io.tidemark.internal.nodes.backends.process.CleanupGuard;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.TransportConfig;

/**
 * Removes the containers and the volume of a cluster if the JVM of the test is killed, also without Testcontainers' Ryuk. A container
 * whose program is paused cannot end by itself. An engine that is reached with TLS is not guarded.
 */
final class ContainerGuard {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerGuard.class);
    private static final String LABEL = "io.tidemark.cluster";

    private final String id = UUID.randomUUID().toString();
    private final @Nullable CleanupGuard guard;

    /** Begins to guard, before anything is created. */
    ContainerGuard() {
        TransportConfig engine = DockerClientFactory.instance().getTransportConfig();
        URI address = engine.getDockerHost();
        guard = engine.getSslConfig() == null && RemoveContainers.canReach(address)
                ? CleanupGuard.start(
                        RemoveContainers.class,
                        address.toString(),
                        LABEL + "=" + id,
                        DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL + "=" + DockerClientFactory.SESSION_ID)
                : null;
    }

    /** Returns the labels by which the containers and the volume are found. */
    Map<String, String> labels() {
        return Map.of(LABEL, id);
    }

    /** Ends the guard after everything was removed. */
    void close() {
        if (guard != null) {
            try {
                guard.close();
            } catch (IOException e) {
                LOG.debug("The guard of the containers had already ended", e);
            }
        }
    }
}
