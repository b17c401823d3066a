package io.tidemark.chaos;

import io.tidemark.Cluster;
import io.tidemark.backend.Capability;
import io.tidemark.internal.nodes.backends.existing.ExistingClusterBackend;
import io.tidemark.settings.BackendType;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** Uses a cluster that another test has started. The test may inspect it, and must be refused everything else by name. */
@Tag("backends")
class RunningBackendIT extends AnyBackend {
    private Cluster server;

    @Override
    BackendType backend() {
        return BackendType.RUNNING;
    }

    @Override
    Set<Capability> capabilities() {
        return new ExistingClusterBackend(server.bootstrapServers()).capabilities();
    }

    @Override
    Cluster.Builder configured(Cluster.Builder builder) {
        if (server == null) {
            server = Cluster.builder()
                    .brokers(3)
                    .controllers(3)
                    .combined(true)
                    .backend(BackendType.IN_JVM)
                    .start();
        }
        return builder.bootstrapServers(server.bootstrapServers());
    }

    @Override
    @AfterAll
    void close() {
        super.close();
        server.close();
    }
}
