package io.tidemark.internal.nodes.backends;

import io.tidemark.containers.RequiresEngine;
import io.tidemark.settings.BackendType;

@RequiresEngine
class ContainerContractIT extends BackendContract {
    @Override
    NodeRunner backend() {
        return BackendType.CONTAINERS.create().unwrap(NodeRunner.class);
    }
}
