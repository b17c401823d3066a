package io.tidemark.internal.nodes.backends;

import io.tidemark.containers.RequiresEngine;
import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@RequiresEngine
class ContainerSecurityContractIT extends SecurityContract {
    @Override
    protected BackendType backend() {
        return BackendType.CONTAINERS;
    }
}
